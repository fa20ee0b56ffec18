// Characters in UTF-8, as Go sees them: a byte that is not part of a valid sequence is one character. Also the classes
// of ASCII that several parsers need. Pure.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::cel {

inline constexpr char32_t kReplacementCharacter = 0xfffd;

using Character = Utf8Character;

// Expects a text that is not empty. An invalid byte gives kReplacementCharacter with length 1.
Character first_character(std::string_view text);
std::size_t count_characters(std::string_view text);
// The byte at which the character with that index begins; the size of the text for its end, npos beyond that.
std::size_t byte_offset(std::string_view text, std::size_t index);
// Without Unicode's white space at both ends.
std::string_view trimmed(std::string_view text);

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

}  // namespace kubeloop::cel
