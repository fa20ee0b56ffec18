// Notes the words of the command line, and keeps one mask up to date with the noted texts.
#include "kubeloop/results/confidential_values.hpp"

#include <algorithm>
#include <mutex>
#include <unordered_set>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "kubeloop/built_in_files.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

namespace kubeloop::cli {
namespace {

// Their values are words for another program.
constexpr std::string_view kPassingOptions[] = {"--helm-option", "--kustomize-option"};
// Of our formats, and not in the manual's prose.
constexpr std::string_view kWordsOfFormats = "sequenceDiagram participant mermaid";

// The value of the option at `index`, which may be the next word; then `index` moves to it.
std::string take_option_value(const std::vector<std::string>& arguments, std::size_t& index) {
  const std::size_t equals = arguments[index].find('=');
  if (equals != std::string::npos) return arguments[index].substr(equals + 1);
  return index + 1 < arguments.size() ? arguments[++index] : "";
}

bool is_option_word(std::string_view word, std::string_view option) {
  return word.substr(0, word.find('=')) == option;
}

bool is_passing_option(std::string_view word) {
  return std::ranges::any_of(kPassingOptions, [word](std::string_view name) { return is_option_word(word, name); });
}

// The manual serves as the dictionary of the words that reports have anyway: "warning", "scheduler", "NodePort".
// Its examples are left out, because they have passwords.
std::string prose_of_manual() {
  std::string prose;
  for (const BuiltInFile& page : manual_files()) {
    if (!page.path.ends_with(".md")) continue;
    bool is_example = false;
    for (const auto line : split(page.text, '\n')) {
      if (trim(line).starts_with("```")) is_example = !is_example;
      if (!is_example) prose.append(line).push_back(' ');
    }
  }
  return concatenated({prose, kWordsOfFormats, " ", simulator::kAssumedSecretValue});
}

struct OutputMask {
  ValueMask mask;
  bool knows_own_words = false;
  bool knows_own_phrases = false;

  // The manual's words are much quicker to index than its sentences, which only a value of several words needs.
  void hide(const std::string& value) {
    mask.hide(value);
    if (value.contains(' ') && !std::exchange(knows_own_phrases, true)) mask.declare_public(prose_of_manual());
    if (knows_own_phrases || std::exchange(knows_own_words, true)) return;
    const std::string prose = prose_of_manual();
    const auto all = split(prose, ' ');
    for (const auto word : std::unordered_set(all.begin(), all.end())) mask.declare_public(word);
  }
};

// The second mask hides the credentials that the first has let through as parts of settings.
struct OutputMasks {
  std::mutex mutex;
  OutputMask all, credentials;
  std::size_t known_texts = 0;

  void add(const NotedText& noted) {
    const bool is_confidential = noted.kind == NotedAs::kCredential || noted.kind == NotedAs::kValue;
    is_confidential ? all.hide(noted.text) : all.mask.declare_public(noted.text);
    if (noted.kind == NotedAs::kCredential) credentials.hide(noted.text);
    if (noted.kind == NotedAs::kName) credentials.mask.declare_public(noted.text);
    ++known_texts;
  }
};

}  // namespace

void note_confidential_arguments(const std::vector<std::string>& arguments) {
  set_noting_texts(true);
  simulator::note_command(arguments);
  for (std::size_t index = 0; index < arguments.size(); ++index) {
    if (!is_passing_option(arguments[index])) continue;
    const std::string word = take_option_value(arguments, index);
    if (!word.starts_with("--") || word.contains('=')) simulator::note_parameter(word);
  }
}

void note_public_arguments(const std::vector<std::string>& arguments) {
  for (std::size_t index = 0; index < arguments.size() && arguments[index] != "--"; ++index) {
    const std::string& word = arguments[index];
    const bool is_command_or_url = word.contains(" -") || word.contains("://");
    if (is_passing_option(word) || is_option_word(word, "--set")) {
      take_option_value(arguments, index);
    } else if (!is_command_or_url) {
      note_public(word);
    }
  }
}

std::string without_confidential_values(std::string_view output, Syntax syntax) {
  static auto* const masks = new OutputMasks();  // never destroyed, because output is masked until the process ends
  const std::scoped_lock lock(masks->mutex);
  for (const NotedText& noted : noted_texts_from(masks->known_texts)) masks->add(noted);
  return masks->credentials.mask.apply(masks->all.mask.apply(output, syntax), syntax);
}

}  // namespace kubeloop::cli
