// Decodes, counts and encodes UTF-8.
#include "libs/cel/text/characters.hpp"

#include "libs/base/utf8.hpp"

namespace kubeloop::cel {
namespace {

bool is_unicode_space(char32_t c) {
  if (c < 0x80) return c == ' ' || (c >= '\t' && c <= '\r');
  if (c >= 0x2000 && c <= 0x200a) return true;
  return std::u32string_view(U"\u0085\u00a0\u1680\u2028\u2029\u202f\u205f\u3000").contains(c);
}

}  // namespace

Character first_character(std::string_view text) {
  const Character character = decode_utf8(text);
  return character.length > 0 ? character : Character{kReplacementCharacter, 1};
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
