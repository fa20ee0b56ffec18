// Escapes what a terminal would act on instead of showing it.
#include "libs/base/printable.hpp"

#include <fmt/format.h>

#include <cstddef>

namespace kubeloop {
namespace {

struct LeadingCharacter {
  char32_t code = 0;
  std::size_t bytes = 0;  // 0: the text does not begin with UTF-8
};

LeadingCharacter leading_character(std::string_view text) {
  const auto first = static_cast<unsigned char>(text.front());
  if (first < 0x80) return {first, 1};
  if (first < 0xc2 || first > 0xf4) return {};
  std::size_t bytes = 2;
  if (first >= 0xe0) bytes = first >= 0xf0 ? 4 : 3;
  if (text.size() < bytes) return {};
  char32_t code = first & (0x7fU >> bytes);
  for (const unsigned char byte : text.substr(1, bytes - 1)) {
    if ((byte & 0xc0U) != 0x80) return {};
    code = (code << 6U) | (byte & 0x3fU);
  }
  const bool is_overlong = (bytes == 3 && code < 0x800) || (bytes == 4 && code < 0x10000);
  const bool is_surrogate = code >= 0xd800 && code <= 0xdfff;
  if (is_overlong || is_surrogate || code > 0x10ffff) return {};
  return {code, bytes};
}

bool steers_terminal(char32_t code) {
  const bool is_control = code < 0x20 || (code >= 0x7f && code <= 0x9f);
  const bool changes_line_or_direction = (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
  return is_control || changes_line_or_direction;
}

std::string escape_of_character(char32_t code) {
  if (code == '\n') return "\\n";
  if (code == '\t') return "\\t";
  if (code == '\r') return "\\r";
  const auto number = static_cast<unsigned>(code);
  return code < 0x80 ? fmt::format("\\x{:02x}", number) : fmt::format("\\u{:04x}", number);
}

std::string escaped_except(std::string_view text, std::u32string_view kept) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    if (text.starts_with("\r\n") && kept.contains('\n')) text.remove_prefix(1);
    const auto [code, bytes] = leading_character(text);
    if (bytes == 0) {
      out += fmt::format("\\x{:02x}", static_cast<unsigned char>(text.front()));
      text.remove_prefix(1);
      continue;
    }
    if (steers_terminal(code) && !kept.contains(code)) {
      out += escape_of_character(code);
    } else {
      out += text.substr(0, bytes);
    }
    text.remove_prefix(bytes);
  }
  return out;
}

}  // namespace

std::string printable(std::string_view text) {
  return escaped_except(text, U"\n\t");
}

std::string printable_line(std::string_view text) {
  return escaped_except(text, U"");
}

}  // namespace kubeloop
