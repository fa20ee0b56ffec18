// Decides the conditions of [[ ... ]], and fills BASH_REMATCH.
#include "libs/os/shell/conditions.hpp"

#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/expansion.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::size_t count_of_regex_groups(std::string_view expression) {
  std::size_t count = 0;
  for (std::size_t at = 0; at < expression.size();) {
    const char c = expression[at++];
    if (c == '\\') ++at;
    if (c == '[') is_in_set(expression, at, '\0', true);
    if (c == '(') ++count;
  }
  return count;
}

int status_of_regex_match(Shell& shell, const std::string& text, const std::string& pattern) {
  const auto expression = RegularExpression::parse(pattern, true, shell.has_option("nocasematch"), &shell.process());
  if (!expression) return 2;
  auto ranges = expression->find(text);
  const std::size_t count = ranges.empty() ? 0 : 1 + count_of_regex_groups(pattern);
  while (ranges.size() < count) {
    const auto more = expression->find(text, 0, ranges.size() - 1);
    if (more.empty()) break;
    ranges.insert(ranges.end(), more.begin() + 1, more.end());
  }
  ranges.resize(count);
  Words groups;
  for (const auto& [from, to] : ranges) {
    groups.push_back(from == std::string::npos ? "" : text.substr(from, to - from));
    shell.use_memory(groups.back().size());
  }
  VariableAccess(shell).set_words("BASH_REMATCH", std::move(groups));
  return count > 0 ? 0 : 1;
}

int status_of_comparison(Shell& shell, const ShellNode& test) {
  const std::string& sign = test.name;
  std::string left = Expander(shell).text(test.words[0]);
  if (test.words.size() == 1) return shell.is_live() ? play_test(shell, {"test", sign == "-a" ? "-e" : sign, left}) : 1;
  if (sign == "=~") return status_of_regex_match(shell, left, Expander(shell).regular_expression(test.words[1]));
  if (sign.ends_with('=')) {
    const PatternMatcher matcher{&shell.process(), true, shell.has_option("nocasematch")};
    return matcher.matches(Expander(shell).pattern(test.words[1]), left) == (sign != "!=") ? 0 : 1;
  }
  std::string right = Expander(shell).text(test.words[1]);
  if (sign.starts_with('-') && sign != "-nt" && sign != "-ot" && sign != "-ef") {
    left = std::to_string(shell.calculated(left));
    right = std::to_string(shell.calculated(right));
  }
  return shell.is_live() ? play_test(shell, {"test", left, sign, right}) : 1;
}

}  // namespace

int status_of_test(Shell& shell, const ShellNode& test) {
  shell.scan(20);
  if (test.name == "!") return status_of_test(shell, *test.parts[0]) == 0 ? 1 : 0;
  if (test.parts.empty()) return status_of_comparison(shell, test);
  int status = 0;
  for (const auto& part : test.parts) {
    status = status_of_test(shell, *part);
    if ((status == 0) == (test.name == "||") || !shell.is_live()) break;
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
