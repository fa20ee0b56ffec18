// Commands that print what their arguments say: echo, printf, seq, envsubst and the like.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/quoting.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Makes a %s of each %q and %(FORMAT)T, which only bash knows, and changes their arguments accordingly.
void resolve_bash_directives(Shell& shell, std::string& format, Words& arguments) {
  Words uses;  // for each argument of a round: "q", the format of a time in its brackets, or ""
  std::string plain;
  shell.use_memory(sizeof format *
                   static_cast<std::size_t>(std::ranges::count(format, '%') + std::ranges::count(format, '*')));
  for (std::size_t at = 0; at < format.size(); ++at) {
    plain += format[at];
    if (format[at] != '%') continue;
    for (++at; at < format.size() && std::string_view("-+ #0123456789.*").contains(format[at]); plain += format[at++]) {
      if (format[at] == '*') uses.emplace_back();
    }
    at = std::min(format.find_first_not_of("'lh", at), format.size());  // these mean nothing here
    if (at == format.size()) break;
    const std::size_t end = format[at] == '(' ? format.find(")T", at) : at;
    if (end == std::string::npos) return;
    const bool is_own = format[at] == 'q' || end > at;
    if (format[at] != '%') uses.push_back(is_own ? format.substr(at, end + 1 - at) : "");
    plain += is_own ? 's' : format[at];
    at = end > at ? end + 1 : at;
  }
  format = std::move(plain);
  if (uses.empty()) return;
  for (std::size_t i = 0; i < arguments.size() || i < uses.size(); ++i) {
    const std::string& use = uses[i % uses.size()];
    if (use.empty()) continue;
    if (i >= arguments.size()) arguments.resize(i + 1);
    const std::int64_t seconds =
        arguments[i].empty() ? -1 : std::min<std::int64_t>(whole_number(arguments[i]), UINT32_MAX);
    const WallTime time = seconds < 0 ? shell.process().wall() : WallTime(std::chrono::seconds(seconds));
    arguments[i] = use == "q" ? with_backslashes(arguments[i])
                              : format_date(time, use.substr(1, std::min(use.size() - 2, kMaxPathBytes)));
    shell.use_memory(10 * use.size() + arguments[i].size());
  }
}

}  // namespace

int play_echo(Shell& shell, const Words& line) {
  bool is_dash = shell.kind() == ShellKind::kDash, has_end = true, has_escapes = is_dash;
  std::size_t first = 1;
  for (; first < line.size(); ++first) {
    const std::string& word = line[first];
    bool is_option =
        word.size() > 1 && word[0] == '-' && word.find_first_not_of(is_dash ? "n" : "neE", 1) == std::string::npos;
    if (!is_option || (is_dash && (first > 1 || word != "-n"))) break;
    has_end = has_end && !word.contains('n');
    has_escapes = is_dash || (has_escapes || word.contains('e'));
  }
  std::string text;
  for (std::size_t i = first; i < line.size(); ++i) text += (i == first ? "" : " ") + line[i];
  if (has_escapes) {
    auto unescaped = with_escapes(text, false, !is_dash);
    text = std::move(unescaped.text);
    has_end = has_end && !unescaped.has_stop;
  }
  shell.print(text + (has_end ? "\n" : ""));
  return 0;
}

int play_printf(Shell& shell, const Words& line) {
  const bool is_assigned = shell.is_bash() && line.size() > 2 && line[1] == "-v";
  std::size_t first = is_assigned ? 3 : 1;
  if (first < line.size() && line[first] == "--") ++first;
  if (line.size() <= first) return shell.fail("printf: usage: printf format [arg ...]", 2);
  std::string format = line[first];
  Words arguments(line.begin() + static_cast<std::ptrdiff_t>(first) + 1, line.end());
  if (shell.is_bash()) resolve_bash_directives(shell, format, arguments);
  auto result = format_text(format, arguments, false, shell.kind() != ShellKind::kDash);
  if (is_assigned) {
    shell.use_memory(result.text.size());
    if (!VariableAccess(shell).set_named("printf", line[2], std::move(result.text))) return 2;
  } else {
    shell.print(result.text);
  }
  return result.error.empty() ? 0 : shell.fail("printf: " + result.error);
}

int play_seq(Shell& shell, const Words& line) {
  Words words = line;  // "-1" is a number, not an option
  for (auto& word : words) {
    if (word.starts_with('-') && (is_digit(word[1]) || word[1] == '.')) word.insert(0, " ");
  }
  const CommandLine options(shell, words);
  const Words& numbers = options.operands;
  const std::string separator = options.value('s', "\n"), format = options.value('f');
  const bool has_width = options.has('w');
  std::size_t digits = 0;
  std::vector<double> values;
  for (const auto& number : numbers) {
    char* end = nullptr;
    values.push_back(std::strtod(number.c_str(), &end));
    if (*end != '\0' || number.empty()) {
      return shell.fail(fmt::format("seq: invalid floating point argument: '{}'", number));
    }
    if (auto dot = number.find('.'); dot != std::string::npos)
      digits = std::clamp<std::size_t>(number.size() - dot - 1, digits, 20);
  }
  if (values.empty()) return shell.fail("seq: missing operand");
  double from = values.size() > 1 ? values[0] : 1, step = values.size() > 2 ? values[1] : 1, to = values.back();
  if (step == 0) return shell.fail("seq: invalid Zero increment value: '0'");
  std::string text;
  std::size_t width =
      has_width ? std::max(fmt::format("{:.{}f}", from, digits).size(), fmt::format("{:.{}f}", to, digits).size()) : 0;
  const double count = std::floor((to - from) / step + 1e-9);
  for (double i = 0; i <= count; ++i) {
    const double value = from + i * step;
    const std::string number = digits == 0 && width == 0 && std::abs(value) < 1e18
                                   ? std::to_string(static_cast<std::int64_t>(value))
                                   : fmt::format("{:0{}.{}f}", value, width, digits);
    text += format.empty() ? number : format_text(format, {number}).text;
    text += i < count ? separator : "\n";
    shell.scan(20 + number.size());
    if (text.size() >= kPipeBytes / 16) shell.print(std::exchange(text, ""));
  }
  shell.print(text);
  return 0;
}

int play_yes(Shell& shell, const Words& line) {
  constexpr int kShown = 10'000;
  const Words words = CommandLine(shell, line).operands;
  std::string row = words.empty() ? "y" : fmt::format("{}", fmt::join(words, " ")), text;
  for (int i = 0; i < kShown && text.size() < 1 << 16; ++i) text += row + "\n";
  for (;;) shell.print(text);
}

int play_basename(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  if (options.operands.empty()) return shell.fail("basename: missing operand");
  std::string end = options.has('s') ? options.value('s') : options.operands.size() == 2 ? options.operands[1] : "";
  bool is_all = options.has('a') || options.has('s');
  for (std::size_t i = 0; i < (is_all ? options.operands.size() : 1); ++i) {
    std::string path = options.operands[i];
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    std::string name(path == "/" ? "/" : base_name(path));
    if (name.size() > end.size() && name.ends_with(end)) name.resize(name.size() - end.size());
    shell.print(name + "\n");
  }
  return 0;
}

int play_dirname(Shell& shell, const Words& line) {
  const Words paths = CommandLine(shell, line).operands;
  if (paths.empty()) return shell.fail("dirname: missing operand");
  for (std::string path : paths) {
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    auto slash = path.rfind('/');
    path = slash == std::string::npos ? "." : path.substr(0, std::max<std::size_t>(slash, 1));
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    shell.print(path + "\n");
  }
  return 0;
}

// With an argument, it replaces only the variables that this names.
int play_envsubst(Shell& shell, const Words& line) {
  const Words operands = CommandLine(shell, line).operands;
  std::string wanted = operands.empty() ? "" : " " + operands[0] + " ";
  std::ranges::replace_if(wanted, std::not_fn(is_name_character), ' ');
  while (const auto row = shell.read_line()) {
    std::size_t printed = 0;
    for (auto at = row->find('$'); at != row->npos; at = row->find('$', at + 1)) {
      shell.scan(10 + wanted.size());
      const std::size_t braces = (*row)[at + 1] == '{', begin = at + 1 + braces;
      std::size_t end = begin;
      while (is_name_character((*row)[end])) ++end;
      const std::string name = row->substr(begin, end - begin);
      if (name.empty() || is_digit(name[0]) || (braces && (*row)[end] != '}')) continue;
      if (!wanted.empty() && !wanted.contains(" " + name + " ")) continue;
      const auto found = shell.scope().variables.find(name);
      shell.print(row->substr(printed, at - printed));
      if (found != shell.scope().variables.end() && found->second.is_exported) shell.print(found->second.value);
      printed = end + braces;
    }
    shell.print(row->substr(printed));
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
