// Escapes what a terminal would act on instead of showing it.
#include "libs/base/printable.hpp"

#include <fmt/format.h>

#include <cstddef>

#include "libs/base/utf8.hpp"

namespace kubeloop {
namespace {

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
    const auto [code, bytes] = decode_utf8(text);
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
