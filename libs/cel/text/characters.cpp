// Decodes, counts and encodes UTF-8.
#include "libs/cel/text/characters.hpp"

#include <cstdint>
#include <cstring>

namespace kubeloop::cel {
namespace {

bool is_unicode_space(char32_t c) {
  if (c < 0x80) return c == ' ' || (c >= '\t' && c <= '\r');
  if (c >= 0x2000 && c <= 0x200a) return true;
  return std::u32string_view(U"\u0085\u00a0\u1680\u2028\u2029\u202f\u205f\u3000").contains(c);
}

// How many bytes at the start are ASCII.
std::size_t ascii_prefix(std::string_view text) {
  std::size_t at = 0;
  for (std::uint64_t word = 0; at + sizeof word <= text.size(); at += sizeof word) {
    std::memcpy(&word, text.data() + at, sizeof word);
    if ((word & 0x8080808080808080) != 0) break;
  }
  while (at < text.size() && static_cast<unsigned char>(text[at]) < 0x80) ++at;
  return at;
}

}  // namespace

Character first_character(std::string_view text) {
  constexpr Character kInvalid{kReplacementCharacter, 1};
  constexpr char32_t kLeastOfLength[] = {0, 0, 0x80, 0x800, 0x10000};
  const auto first = static_cast<unsigned char>(text[0]);
  if (first < 0x80) return {first, 1};
  if (first < 0xc2 || first > 0xf4) return kInvalid;
  std::size_t length = 2;
  if (first >= 0xe0) length = first >= 0xf0 ? 4 : 3;
  if (text.size() < length) return kInvalid;
  char32_t code = first & (0x7fu >> length);
  for (std::size_t i = 1; i < length; ++i) {
    const auto next = static_cast<unsigned char>(text[i]);
    if ((next & 0xc0) != 0x80) return kInvalid;
    code = code << 6 | (next & 0x3fu);
  }
  if (code < kLeastOfLength[length] || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return kInvalid;
  return {code, length};
}

std::size_t count_characters(std::string_view text) {
  std::size_t count = ascii_prefix(text);
  for (text.remove_prefix(count); !text.empty(); text.remove_prefix(first_character(text).length)) ++count;
  return count;
}

std::size_t byte_offset(std::string_view text, std::size_t index) {
  std::size_t at = ascii_prefix(text.substr(0, index));
  for (index -= at; index > 0; --index) {
    if (at == text.size()) return std::string_view::npos;
    at += first_character(text.substr(at)).length;
  }
  return at;
}

bool is_valid_utf8(std::string_view text) {
  text.remove_prefix(ascii_prefix(text));
  while (!text.empty()) {
    const Character character = first_character(text);
    if (character.code == kReplacementCharacter && character.length == 1) return false;
    text.remove_prefix(character.length);
  }
  return true;
}

void append_character(std::string& text, char32_t code) {
  if (code < 0x80) {
    text += static_cast<char>(code);
    return;
  }
  int following = 1;
  if (code >= 0x800) following = code >= 0x10000 ? 3 : 2;
  text += static_cast<char>(0xff80u >> following | code >> 6 * following);
  while (following-- > 0) text += static_cast<char>(0x80 | (code >> 6 * following & 0x3f));
}

std::string_view trimmed(std::string_view text) {
  std::size_t begin = text.size();
  std::size_t end = text.size();
  for (std::size_t at = 0; at < text.size();) {
    const Character character = first_character(text.substr(at));
    if (!is_unicode_space(character.code)) {
      begin = std::min(begin, at);
      end = at + character.length;
    }
    at += character.length;
  }
  return text.substr(begin, end - begin);
}

}  // namespace kubeloop::cel
