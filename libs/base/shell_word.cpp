// Puts a word in single quotes, within which only the quote itself needs an escape.
#include "libs/base/shell_word.hpp"

#include "libs/base/ascii.hpp"

namespace kubeloop {

std::string shell_word(std::string_view word) {
  const auto is_plain = [](char c) { return is_letter(c) || is_digit(c) || std::string_view("/._-+=:,@").contains(c); };
  if (!word.empty() && has_only(word, is_plain)) return std::string(word);
  std::string quoted = "'";
  for (const char& c : word) quoted += c == '\'' ? "'\\''" : std::string_view(&c, 1);
  return quoted + "'";
}

}  // namespace kubeloop
