// Escapes a text character by character, as strconv.Quote does.
#include "libs/base/go_quoted.hpp"

#include <fmt/format.h>

#include <cstdint>

#include "libs/base/utf8.hpp"

namespace kubeloop {
namespace {

// False for control characters, spaces other than ' ', and invisible formatting characters.
bool is_printable_for_go(std::uint32_t c) {
  if (c < 0x20 || (c >= 0x7f && c <= 0xa0) || c == 0xad) return false;
  if ((c >= 0x2000 && c <= 0x200f) || (c >= 0x2028 && c <= 0x202f) || (c >= 0x205f && c <= 0x206f)) return false;
  return c != 0x3000 && c != 0xfeff && c != 0x1680 && !(c >= 0xe000 && c <= 0xf8ff) && !(c >= 0xfff0 && c <= 0xfffb) &&
         c < 0xe0000;
}

std::string go_escape(std::uint32_t c) {
  switch (c) {
    case '\a':
      return "\\a";
    case '\b':
      return "\\b";
    case '\f':
      return "\\f";
    case '\n':
      return "\\n";
    case '\r':
      return "\\r";
    case '\t':
      return "\\t";
    case '\v':
      return "\\v";
    default:
      break;
  }
  if (c < 0x80) return fmt::format("\\x{:02x}", c);
  return c < 0x10000 ? fmt::format("\\u{:04x}", c) : fmt::format("\\U{:08x}", c);
}

}  // namespace

std::string go_quoted(std::string_view text) {
  std::string out = "\"";
  while (!text.empty()) {
    auto [code, length] = decode_utf8(text);
    const std::uint32_t c = code;
    if (length == 0) {
      out += fmt::format("\\x{:02x}", static_cast<unsigned char>(text.front()));
      length = 1;
    } else if (c == '"' || c == '\\') {
      out += '\\';
      out += static_cast<char>(c);
    } else if (is_printable_for_go(c)) {
      out += text.substr(0, length);
    } else {
      out += go_escape(c);
    }
    text.remove_prefix(length);
  }
  return out + '"';
}

}  // namespace kubeloop
