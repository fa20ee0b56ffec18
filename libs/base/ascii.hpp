// Classes of ASCII characters, and the first steps of a parser that reads a text from its front. Pure.
#pragma once
#include <cstddef>
#include <string_view>

#include "libs/base/text.hpp"

namespace kubeloop {

constexpr bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// -1 for a character that is no hexadecimal digit.
constexpr int hex_value(char c) {
  if (is_digit(c)) return c - '0';
  if (c >= 'a' && c <= 'f') return c - 'a' + 10;
  if (c >= 'A' && c <= 'F') return c - 'A' + 10;
  return -1;
}

constexpr bool is_hex_digit(char c) {
  return hex_value(c) >= 0;
}

// How many characters at the start of the text are of that class.
constexpr std::size_t leading(std::string_view text, bool (*is_of_class)(char)) {
  std::size_t count = 0;
  while (count < text.size() && is_of_class(text[count])) ++count;
  return count;
}

// Also true for an empty text.
constexpr bool has_only(std::string_view text, bool (*is_of_class)(char)) {
  return leading(text, is_of_class) == text.size();
}

// Removes `prefix` if the text begins with it, and says whether it did.
constexpr bool skip(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

}  // namespace kubeloop
