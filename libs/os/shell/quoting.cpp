// Quotes texts as bash does for ${X@Q}, `declare -p` and `printf %q`.
#include "libs/os/shell/quoting.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace kubeloop::kubelet_sim {
namespace {

bool is_unprintable_for_bash(char c) {
  return static_cast<unsigned char>(c) < ' ' || static_cast<unsigned char>(c) > '~';
}

std::string in_dollar_quotes(std::string_view text) {
  constexpr std::string_view kValues = "\a\b\f\n\r\t\v\x1b\\'", kLetters = "abfnrtvE\\'";
  std::string result = "$'";
  for (const char c : text) {
    if (const auto known = kValues.find(c); known != std::string_view::npos) {
      result += {'\\', kLetters[known]};
    } else if (is_unprintable_for_bash(c)) {
      result += fmt::format("\\{:03o}", static_cast<unsigned char>(c));
    } else {
      result += c;
    }
  }
  return result + "'";
}

std::string with_backslashes_before(std::string_view text, std::string_view signs) {
  std::string result;
  for (const char c : text) {
    if (signs.contains(c)) result += '\\';
    result += c;
  }
  return result;
}

}  // namespace

std::string in_single_quotes(std::string_view text) {
  if (std::ranges::any_of(text, is_unprintable_for_bash)) return in_dollar_quotes(text);
  std::string result = "'";
  for (const char& c : text) result += c == '\'' ? "'\\''" : std::string_view(&c, 1);
  return result + "'";
}

std::string in_double_quotes(std::string_view text) {
  if (std::ranges::any_of(text, is_unprintable_for_bash)) return in_dollar_quotes(text);
  return '"' + with_backslashes_before(text, "\"$`\\") + '"';
}

std::string with_backslashes(std::string_view text) {
  if (text.empty()) return "''";
  if (std::ranges::any_of(text, is_unprintable_for_bash)) return in_dollar_quotes(text);
  return (text[0] == '#' || text[0] == '~' ? "\\" : "") + with_backslashes_before(text, " !\"$&'()*,;<>?[\\]^`{|}");
}

std::string with_case(std::string text, bool is_upper) {
  const char from = is_upper ? 'a' : 'A', to = is_upper ? 'A' : 'a';
  for (char& c : text) {
    if (c >= from && c <= from + ('z' - 'a')) c = static_cast<char>(c - from + to);
  }
  return text;
}

}  // namespace kubeloop::kubelet_sim
