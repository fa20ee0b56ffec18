// Finds the candidates for shell completion, from the same definitions as the options (declared in options.hpp).
#include "kubeloop/options.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "simulator/launcher/cluster_directory.hpp"
#include "simulator/launcher/cluster_up.hpp"
#include "simulator/scenario/lint/lint.hpp"

namespace kubeloop::cli {
namespace {

const std::vector<std::string>& code_names() {
  static const std::vector<std::string> kNames = [] {
    std::vector<std::string> names;
    for (const auto& code : simulator::lint_codes()) names.emplace_back(code.code);
    return names;
  }();
  return kNames;
}

// The values that completion suggests after an option; null when it knows none.
const std::vector<std::string>* values_of(const std::string& option, const std::vector<std::string>& clusters) {
  static const std::vector<std::string> kComponents(std::begin(simulator::kDaemons), std::end(simulator::kDaemons));
  static const std::vector<std::string> kShells{"bash", "fish", "zsh"};
  static const std::vector<std::string> kStores{"memory", "sqlite"};
  static const std::vector<std::string> kTimes{"real", "virtual"};
  static const std::vector<std::string> kReports{"html=", "json=", "junit=", "mermaid=", "text"};
  static const std::vector<std::string> kOutputs{"json", "text"};
  if (option == "--name" || option == "--on") return &clusters;
  if (option == "COMPONENT") return &kComponents;
  if (option == "SHELL") return &kShells;
  if (option == "--store") return &kStores;
  if (option == "--time") return &kTimes;
  if (option == "--report") return &kReports;
  if (option == "--output" || option == "-o") return &kOutputs;
  if (option == "--explain") return &code_names();
  return nullptr;
}

bool takes_files(const std::string& option) {
  return option == "--kubeconfig" || option == "--data" || option == "FILE" || option == "FOLDER" ||
         option == "--labs" || option.ends_with("-config") || option == "--build" || option == "--against" ||
         option == "--out";
}

class Finder {
 public:
  Finder(const std::string& prefix, const std::vector<std::string>& clusters) : prefix_(prefix), clusters_(clusters) {}

  void offer(const std::string& word) {
    if (word.starts_with(prefix_) && word != prefix_) found_.words.push_back(word);
  }
  void offer_values(const std::string& option) {
    if (option == "ID") std::ranges::for_each(lab_ids(), [&](const auto& id) { offer(id); });
    if (takes_files(option)) found_.are_files = true;
    if (const auto* values = values_of(option, clusters_)) std::ranges::for_each(*values, [&](auto& v) { offer(v); });
  }
  void offer_options(const std::vector<OptionShape>& options) {
    for (const auto& option : options) {
      for (const auto& word : option.words) {
        if (word.starts_with("--")) offer(word);
      }
    }
  }
  void offer_positionals(const std::vector<OptionShape>& options) {
    for (const auto& option : options) {
      if (option.is_positional) offer_values(option.name);
    }
  }
  Candidates take() {
    std::ranges::sort(found_.words);
    return std::move(found_);
  }

 private:
  const std::string& prefix_;
  const std::vector<std::string>& clusters_;
  Candidates found_;
};

// True when `word` is an option and the next word is its value.
bool wants_value(const std::vector<OptionShape>& options, const std::string& word) {
  return std::ranges::any_of(
      options, [&](const auto& option) { return option.takes_value && std::ranges::count(option.words, word) > 0; });
}

}  // namespace

Candidates find_candidates(const std::vector<std::string>& words, const std::vector<std::string>& clusters) {
  CommandLine line("");
  Commands commands;
  define_commands(line, commands);
  std::string last = words.empty() ? "" : words.back();
  Finder finder(last, clusters);
  if (words.size() <= 1) {
    for (const auto& name : line.command_names()) finder.offer(name);
    if (last.starts_with('-')) finder.offer_options(line.options_of(""));
    return finder.take();
  }
  const auto verbs = line.command_names(words.front());
  if (words.size() == 2 && !words.front().empty())
    std::ranges::for_each(verbs, [&](const auto& verb) { finder.offer(verb); });
  auto options = line.options_of(verbs.empty() || words.size() == 2 ? words[0] : words[0] + " " + words[1]);
  const std::string& before = words[words.size() - 2];
  if (words.size() > 2 && wants_value(options, before)) {
    finder.offer_values(before);
  } else if (last.starts_with('-')) {
    finder.offer_options(options);
  } else {
    finder.offer_positionals(options);
  }
  return finder.take();
}

int print_candidates(const std::vector<std::string>& words) {
  auto candidates = find_candidates(words, simulator::cluster_names());
  for (const auto& word : candidates.words) fmt::print("{}\n", word);
  if (candidates.are_files) fmt::print(":files\n");
  return 0;
}

}  // namespace kubeloop::cli
