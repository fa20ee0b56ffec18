// Joins the lines of each instruction, finds its flags and here-documents, and groups the instructions into stages.
#include "features/toolbox/docker/dockerfile.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/codec/json.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

constexpr std::string_view kInstructionNames =
    " add arg cmd copy entrypoint env expose from healthcheck label maintainer onbuild run shell stopsignal user"
    " volume workdir ";
constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
constexpr std::size_t kMaxWordBytes = 64 << 10;
constexpr int kMaxWordDepth = 20;

std::unexpected<Status> syntax_error(std::string why) {
  return failure(422, "Invalid", std::move(why));
}

std::unexpected<Status> error_in_line(std::size_t line, std::string_view why) {
  return syntax_error(fmt::format("line {} of the Dockerfile: {}", line, why));
}

Instruction split_instruction(std::string_view written, std::size_t line) {
  const std::string_view name = written.substr(0, written.find_first_of(" \t"));
  Instruction instruction{line, to_lower(name), std::string(written)};
  std::string_view rest = trim(written.substr(name.size()));
  for (const std::string& flag : quoted_words(rest)) {
    if (!flag.starts_with("--")) break;
    const auto equals = std::min(flag.find('='), flag.size());
    instruction.flags.emplace_back(flag.substr(2, equals - 2), flag.substr(std::min(equals + 1, flag.size())));
    rest = trim(rest.substr(flag.size()));
  }
  instruction.text = rest;
  const nlohmann::json list = api::parse_json(rest.starts_with('[') ? rest : "0").value_or(nullptr);
  if (list.is_array() && std::ranges::all_of(list, &nlohmann::json::is_string))
    instruction.list = list.get<std::vector<std::string>>();
  return instruction;
}

// Reads them from `lines`, and moves `next` behind them.
Result<void> add_here_documents(Instruction& instruction, const std::vector<std::string_view>& lines,
                                std::size_t& next) {
  if (instruction.list || (instruction.name != "run" && instruction.name != "copy" && instruction.name != "add"))
    return {};
  for (const std::string& word : quoted_words(instruction.text)) {
    const std::string end(trim(word.substr(std::min<std::size_t>(2, word.size())), "-\"'"));
    if (!word.starts_with("<<") || end.empty() || end.contains('<')) continue;
    HereDocument& document = instruction.here_documents.emplace_back(HereDocument{end});
    while (true) {
      if (next == lines.size()) return error_in_line(instruction.line, "the here-document does not end");
      std::string_view line = lines[next++];
      while (word[2] == '-' && line.starts_with('\t')) line.remove_prefix(1);
      if (trim(line, "\r") == end) break;
      document.text.append(line).append("\n");
    }
  }
  return {};
}

Result<void> add_instruction(Dockerfile& file, Instruction instruction) {
  const auto invalid = [&](const std::string& why) { return error_in_line(instruction.line, why); };
  const std::string name = instruction.written.substr(0, instruction.name.size());
  if (name.empty() || !kInstructionNames.contains(" " + instruction.name + " "))
    return invalid("unknown instruction: " + name);
  if (instruction.text.empty()) return invalid(name + " needs an argument");
  const auto words = quoted_words(instruction.text);
  if (instruction.name == "from") {
    if (words.size() != 1 && (words.size() != 3 || to_lower(words[1]) != "as"))
      return invalid("FROM takes an image, and optionally AS NAME");
    file.stages.push_back({std::move(instruction), words[0], words.size() == 3 ? to_lower(words[2]) : ""});
    return {};
  }
  if (file.stages.empty() && instruction.name != "arg") return invalid(name + " comes before FROM");
  if (instruction.name == "user" && words.size() != 1) return invalid("USER takes one argument");
  (file.stages.empty() ? file.arguments : file.stages.back().steps).push_back(std::move(instruction));
  return {};
}

class WordExpander {
 public:
  WordExpander(std::string_view word, const Variables& variables) : rest_(word), variables_(variables) {}

  // Up to the character `end`, or with 0 all the rest.
  std::string expand(char end, int depth) {
    std::string text;
    if (depth > kMaxWordDepth) error = "too many levels of quotes and variables";
    while (!rest_.empty() && error.empty()) {
      const char c = take();
      if (c == end) return text;
      if (c == '$') {
        text += variable(depth);
      } else if (c == '\\' && (end != '"' || rest_.find_first_of("\"$\\") == 0)) {
        if (!rest_.empty()) text += take();
      } else if (c == '"') {
        text += expand(c, depth + 1);
      } else if (c == '\'' && end != '"') {
        while (!rest_.empty() && rest_[0] != c) text += take();
        if (!skip(c)) error = "the closing ' is missing";
      } else {
        text += c;
      }
      if (text.size() > kMaxWordBytes) error = fmt::format("a word is longer than {} KiB", kMaxWordBytes >> 10);
    }
    if (end != 0 && error.empty()) error = fmt::format("the closing {} is missing", end);
    return text;
  }

  std::string error;

 private:
  char take() { return std::exchange(rest_, rest_.substr(1))[0]; }
  bool skip(char c) { return rest_.starts_with(c) && take() == c; }

  std::string variable(int depth) {
    const bool has_braces = skip('{');
    std::string name;
    while (!rest_.empty() && (std::isalnum(static_cast<unsigned char>(rest_[0])) != 0 || rest_[0] == '_')) {
      if (!name.empty() && is_digit(name[0]) && !is_digit(rest_[0])) break;
      name += take();
    }
    if (name.empty() && !has_braces) return "$";
    const auto found = variables_.find(name);
    std::string value = found == variables_.end() ? "" : found->second;
    if (!has_braces || (!name.empty() && skip('}'))) return value;
    const bool is_set = skip(':') ? !value.empty() : found != variables_.end();
    if (name.empty() || rest_.find_first_of("-+?") != 0) {
      error = "this form of ${" + name + "...} is invalid or not simulated";
      return "";
    }
    const char sign = take();
    std::string word = expand('}', depth + 1);
    if (sign == '?' && !is_set) error = name + ": " + (word.empty() ? "is not allowed to be unset" : word);
    return is_set == (sign == '+') ? word : value;
  }

  std::string_view rest_;
  const Variables& variables_;
};

}  // namespace

std::optional<std::string> Instruction::flag(std::string_view wanted) const {
  const auto last = std::find_if(flags.rbegin(), flags.rend(), [&](const auto& one) { return one.first == wanted; });
  return last == flags.rend() ? std::nullopt : std::optional(last->second);
}

Result<Dockerfile> parse_dockerfile(std::string_view text) {
  const auto lines = split(text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0), '\n');
  for (std::size_t i = 0; i < lines.size() && lines[i].starts_with('#') && lines[i].contains('='); ++i) {
    if (to_lower(trim(lines[i].substr(0, lines[i].find('=')), "# \t")) == "escape" && !lines[i].contains('\\'))
      return error_in_line(i + 1, "another escape character than the backslash is not simulated");
  }
  Dockerfile file;
  for (std::size_t next = 0; next < lines.size();) {
    std::string written;
    std::size_t first = 0;
    for (bool continues = true; continues && next < lines.size();) {
      const std::string_view whole = lines[next++];
      if (trim(whole).empty() || trim(whole).starts_with('#')) continue;
      if (first == 0) first = next;
      const std::size_t last = whole.find_last_not_of(" \t\r");
      continues = whole[last] == '\\';
      written += whole.substr(0, continues ? last : last + 1);
    }
    if (first == 0) break;
    Instruction instruction = split_instruction(trim(written), first);
    if (const auto read = add_here_documents(instruction, lines, next); !read) return failure(read.error());
    if (const auto added = add_instruction(file, std::move(instruction)); !added) return failure(added.error());
  }
  return file;
}

std::vector<std::string> quoted_words(std::string_view text) {
  std::vector<std::string> words(1);
  char quote = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (quote == 0 && is_space(c)) {
      if (!words.back().empty()) words.emplace_back();
      continue;
    }
    words.back() += c;
    if (c == '\\' && quote != '\'' && at + 1 < text.size()) words.back() += text[++at];
    if (quote != 0 ? c == quote : c == '"' || c == '\'') quote = quote == 0 ? c : '\0';
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

Result<std::string> expand_word(std::string_view word, const Variables& variables) {
  WordExpander expander(word, variables);
  std::string text = expander.expand(0, 0);
  if (!expander.error.empty()) return syntax_error(expander.error);
  return text;
}

}  // namespace kubeloop::kubelet_sim::docker
