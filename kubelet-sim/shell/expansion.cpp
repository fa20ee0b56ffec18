// Expands the words of a shell command: replaces braces, variables and substitutions, splits the values into arguments,
// and matches wildcards with file names. Quoted signs carry backslashes meanwhile, so quotes still count.
#include "kubelet-sim/shell/expansion.hpp"

#include <algorithm>
#include <charconv>

#include "kubelet-sim/shell/arithmetic.hpp"
#include "kubelet-sim/shell/patterns.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// "{1..5}" and "a{b,c}", as bash has them. Appends the word itself if it is neither.
void add_braces(Shell& shell, const std::string& word, Words& out, int depth = 0) {
  shell.use_memory(sizeof word + word.size());
  if (depth > kMaxNesting) shell.process().run_out_of_memory();
  auto open = word.find('{'), close = word.find('}', open);
  if (open == std::string::npos || close == std::string::npos || word.contains('\\')) return out.push_back(word);
  std::string head = word.substr(0, open), inner = word.substr(open + 1, close - open - 1),
              tail = word.substr(close + 1);
  auto add = [&](std::string_view middle) { add_braces(shell, head + std::string(middle) + tail, out, depth + 1); };
  if (auto dots = inner.find(".."); dots != std::string::npos) {
    int from = 0, to = 0;
    const char* end = inner.data() + inner.size();
    bool is_range = std::from_chars(inner.data(), inner.data() + dots, from).ptr == inner.data() + dots &&
                    std::from_chars(inner.data() + dots + 2, end, to).ptr == end && dots > 0;
    if (!is_range) return out.push_back(word);
    for (int i = from; i != to; i += to > from ? 1 : -1) add(std::to_string(i));
    add(std::to_string(to));
  } else {
    if (!inner.contains(',')) return out.push_back(word);
    for (auto part : split(inner, ',')) add(part);
  }
}

// The length of the part at the beginning or the end of `value` that the pattern matches; npos: none.
std::size_t matching_part(Shell& shell, std::string_view value, const std::string& pattern, bool is_at_end,
                          bool is_longest) {
  shell.scan(10 + pattern.size());
  if (!has_wildcards(pattern)) {
    const std::string text = without_escapes(pattern);
    return (is_at_end ? value.ends_with(text) : value.starts_with(text)) ? text.size() : std::string::npos;
  }
  const bool has_plain_end = !std::string_view("*?]").contains(pattern.back());
  std::size_t size = value.size();
  for (std::size_t i = 0; i <= size; ++i) {
    std::size_t length = is_longest ? size - i : i;
    std::string_view part = std::string_view(value).substr(is_at_end ? size - length : 0, length);
    shell.scan(1);
    if (has_plain_end && !part.ends_with(pattern.back())) continue;
    if (matches_pattern(pattern, part, &shell.process())) return length;
  }
  return std::string::npos;
}

std::string without_part(Shell& shell, const std::string& value, const std::string& pattern, bool is_at_end,
                         bool is_longest) {
  std::size_t length = matching_part(shell, value, pattern, is_at_end, is_longest);
  if (length == std::string::npos) return value;
  return is_at_end ? value.substr(0, value.size() - length) : value.substr(length);
}

// ${X/pattern/text} and ${X//pattern/text}.
std::string replaced(Shell& shell, const std::string& value, const std::string& change, bool is_everywhere) {
  auto slash = change.find('/');
  std::string pattern = change.substr(0, slash), text = slash == std::string::npos ? "" : change.substr(slash + 1);
  std::string result;
  std::size_t at = 0;
  while (at < value.size()) {
    std::size_t length = matching_part(shell, std::string_view(value).substr(at), pattern, false, true);
    if (length == 0 || length == std::string::npos) {
      result += value[at++];
      continue;
    }
    shell.use_memory(text.size());
    result += without_escapes(text);
    at += length;
    if (!is_everywhere) break;
  }
  return result + value.substr(std::min(at, value.size()));
}

}  // namespace

Words Expander::fields(const std::vector<ShellWord>& words) {
  // Between [[ and ]], each word stays one.
  is_splitting_ = words.empty() || words[0].empty() || words[0][0].text != "[[";
  for (const auto& word : words) {
    if (!shell_.is_live()) break;
    add(word, false);
    if (has_current_ || !is_splitting_) end_field();
  }
  return std::move(done_);
}

std::string Expander::text(const ShellWord& word) {
  add(word, false);
  return without_escapes(current_);
}

std::string Expander::pattern(const ShellWord& word) {
  is_pattern_ = true;
  add(word, false);
  return std::move(current_);
}

void Expander::end_field() {
  std::string pattern = std::exchange(current_, "");
  has_current_ = false;
  Words all;
  if (shell_.kind() == ShellKind::kBash && is_splitting_ && pattern.contains('{')) {
    add_braces(shell_, pattern, all);
  } else {
    all.push_back(std::move(pattern));
  }
  for (const auto& one : all) {
    shell_.use_memory(sizeof(std::string) + one.size());
    if (is_splitting_ && !shell_.scope().has_no_globs && one.size() <= kMaxPathBytes && has_wildcards(one)) {
      add_files(one);
    } else {
      done_.push_back(one.contains('\\') ? without_escapes(one) : one);
    }
  }
}

// `is_argument`: this is the word in ${X:-word}, which is split like a value.
void Expander::add(const ShellWord& word, bool is_argument) {
  for (const auto& part : word) {
    if (!shell_.is_live()) return;
    shell_.scan(10 + part.text.size());
    if (part.kind == WordPart::Kind::kVariable) {
      add_variable(part);
    } else if (part.kind == WordPart::Kind::kCommand) {
      std::string output = part.command ? shell_.output_of(part.command) : "";
      add_value(output, part.is_quoted);
    } else if (part.kind == WordPart::Kind::kArithmetic) {
      std::int64_t number = number_of(Expander(shell_).text(part.argument));
      add_value(std::to_string(number), part.is_quoted);
    } else if (part.is_quoted || is_argument) {
      add_value(part.text, part.is_quoted);
    } else {
      current_ += part.text;
      has_current_ = true;
    }
  }
}

void Expander::add_value(std::string_view value, bool is_quoted) {
  if (is_quoted) {
    current_ += with_escaped_signs(value);
    has_current_ = true;
    return;
  }
  std::string separators =
      shell_.scope().variables.contains("IFS") ? shell_.variable("IFS").substr(0, kMaxSeparators) : " \t\n";
  if (!is_splitting_ && !value.contains('\\')) return void(current_ += value);
  bool is_after_space = false;  // a space ended a field, so that a separator after it ends none
  for (char c : value) {
    shell_.scan(1);
    if (!is_splitting_ || !separators.contains(c)) {
      if (c == '\\' && !is_pattern_) current_ += c;
      current_ += c;
      has_current_ = true;
      is_after_space = false;
    } else if (is_space(c)) {
      if (has_current_) {
        end_field();
        is_after_space = true;
      }
    } else if (!std::exchange(is_after_space, false)) {
      end_field();
    }
  }
}

// $@ and $*.
void Expander::add_parameters(const WordPart& part) {
  const Words& parameters = shell_.scope().parameters;
  bool is_joined = !is_splitting_ || (part.is_quoted && part.text == "*");
  std::string separators =
      shell_.scope().variables.contains("IFS") ? shell_.variable("IFS").substr(0, kMaxSeparators) : " ";
  for (std::size_t i = 1; i < parameters.size(); ++i) {
    if (i > 1 && is_joined) add_value(part.text == "*" ? separators.substr(0, 1) : " ", true);
    if (i > 1 && !is_joined && has_current_) end_field();
    shell_.use_memory(1 + parameters[i].size());
    add_value(parameters[i], part.is_quoted || is_joined);
  }
}

void Expander::add_variable(const WordPart& part) {
  const std::string& change = part.change;
  bool is_all = part.text == "@" || part.text == "*";
  bool is_set = is_all ? shell_.scope().parameters.size() > 1 : shell_.has_variable(part.text);
  if (change == "bad") return shell_.abort("Bad substitution");
  std::string value = is_all ? "" : shell_.variable(part.text);
  bool has_value = is_set && (!change.starts_with(':') || is_all || !value.empty());
  bool is_default = change.ends_with('-') || change.ends_with('=') || change.ends_with('?');
  if (change.ends_with('+')) return has_value ? add(part.argument, true) : add_value("", part.is_quoted);
  if (!has_value && is_default) {
    if (change.ends_with('-')) return add(part.argument, true);
    std::string text = Expander(shell_).text(part.argument);
    if (change.ends_with('?')) {
      if (text.empty()) text = change == "?" ? "parameter not set" : "parameter not set or null";
      return shell_.abort(part.text + ": " + text);
    }
    shell_.assign(part.text, text);
    return add_value(text, part.is_quoted);
  }
  if (!is_set && !is_all && shell_.scope().stops_at_unset) return shell_.abort(part.text + ": parameter not set");
  if (change == "length") {
    std::size_t length = is_all ? shell_.scope().parameters.size() - 1 : value.size();
    return add_value(std::to_string(length), part.is_quoted);
  }
  if (is_all) return add_parameters(part);
  shell_.use_memory(value.size());
  add_value(change.empty() || is_default ? value : changed(part, value), part.is_quoted);
}

std::string Expander::changed(const WordPart& part, const std::string& value) {
  const std::string& change = part.change;
  std::string pattern = Expander(shell_).pattern(part.argument);
  if (change[0] == '#' || change[0] == '%')
    return without_part(shell_, value, pattern, change[0] == '%', change.size() == 2);
  if (change[0] == '/') return replaced(shell_, value, pattern, change.size() == 2);
  if (change == ":") return substring(value, without_escapes(pattern));
  std::string result = value;
  std::size_t count = change.size() == 2 ? result.size() : std::min<std::size_t>(result.size(), 1);
  std::transform(result.begin(), result.begin() + static_cast<std::ptrdiff_t>(count), result.begin(), [&](char c) {
    auto sign = static_cast<unsigned char>(c);
    return static_cast<char>(change[0] == '^' ? std::toupper(sign) : std::tolower(sign));
  });
  return result;
}

// ${X:from:length}; negative numbers count from the end.
std::string Expander::substring(const std::string& value, const std::string& range) {
  auto colon = range.find(':');
  auto size = static_cast<std::int64_t>(value.size());
  std::int64_t from = number_of(range.substr(0, colon));
  if (from < 0) from += size;
  if (from < 0 || from > size) return "";
  std::int64_t length = colon == std::string::npos ? size - from : number_of(range.substr(colon + 1));
  if (length < 0) length = size + length - from;
  return value.substr(static_cast<std::size_t>(from), static_cast<std::size_t>(std::max<std::int64_t>(length, 0)));
}

std::int64_t Expander::number_of(const std::string& expression) {
  return shell_.calculated(expression);
}

// Appends the files and folders whose paths match, or the pattern itself if there are none.
void Expander::add_files(const std::string& pattern) {
  Words found = {pattern.starts_with('/') ? "/" : ""};
  auto parts = split(pattern, '/');
  for (std::size_t i = 0; i < parts.size() && !found.empty(); ++i) {
    if (parts[i].empty()) continue;
    Words next;
    for (const auto& folder : found) {
      bool is_last = i + 1 == parts.size();
      if (!has_wildcards(parts[i])) {
        std::string path = folder + without_escapes(parts[i]);
        if (shell_.has_file(path)) next.push_back(is_last ? path : path + "/");
        continue;
      }
      for (const auto& name : shell_.names_in(folder.empty() ? "." : folder)) {
        if (name.starts_with('.') && parts[i][0] != '.') continue;
        if (!matches_pattern(parts[i], name, &shell_.process()) || (!is_last && !shell_.has_folder(folder + name)))
          continue;
        shell_.use_memory(sizeof name + folder.size() + name.size());
        next.push_back(folder + name + (is_last ? "" : "/"));
      }
    }
    found = std::move(next);
  }
  std::ranges::sort(found);
  if (found.empty()) found.push_back(without_escapes(pattern));
  std::ranges::move(found, std::back_inserter(done_));
}

}  // namespace kubeloop::kubelet_sim
