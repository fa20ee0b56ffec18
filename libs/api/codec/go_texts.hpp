// Texts as Go's standard library makes them, for messages and cells that must be those of Kubernetes. Pure.
#pragma once
#include <fmt/format.h>

#include <cctype>
#include <string>
#include <string_view>

namespace kubeloop::api {

// JSON text as Go's encoder writes it: with escapes for what is special in HTML.
inline std::string html_escaped_json(std::string_view json) {
  std::string out;
  for (const char c : json) {
    if (c == '<' || c == '>' || c == '&') {
      out += fmt::format("\\u{:04x}", static_cast<int>(c));
    } else {
      out += c;
    }
  }
  return out;
}

// As Go's package time quotes: every byte beyond ASCII as \xNN.
inline std::string ascii_quoted(std::string_view text) {
  std::string out = "\"";
  for (unsigned char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    if (c < ' ' || c >= 0x80) {
      out += fmt::format("\\x{:02x}", c);
    } else {
      out += static_cast<char>(c);
    }
  }
  return out + '"';
}

// The position that Go's decoder reports for a text that is not base64: that of the first invalid character, or the
// beginning of an incomplete group of four.
inline std::size_t first_bad_base64(std::string_view text) {
  std::size_t group = 0;
  int in_group = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto c = static_cast<unsigned char>(text[i]);
    if (c == '\n' || c == '\r') continue;
    const bool is_padding = c == '=' && in_group >= 2;
    if (c >= 0x80 || (!std::isalnum(c) && c != '+' && c != '/' && !is_padding)) return i;
    if (is_padding && in_group == 2) return i + 1 == text.size() ? text.size() : text[i + 1] == '=' ? i + 2 : i;
    if (is_padding) return i + 1;
    if (in_group == 0) group = i;
    in_group = (in_group + 1) % 4;
  }
  return group;
}

}  // namespace kubeloop::api
