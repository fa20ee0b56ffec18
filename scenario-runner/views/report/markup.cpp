// Escapes text for XML and HTML, and converts UTF-8 to code points and back. Declared in formats.hpp.
#include "libs/base/utf8.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {
namespace {

constexpr char32_t kReplacement = 0xfffd;

// The code point at `at` and its length in bytes; (U+FFFD, 1) when it is not valid UTF-8.
std::pair<char32_t, std::size_t> decode(std::string_view text, std::size_t at) {
  const auto [point, length] = decode_utf8(text.substr(at));
  if (length == 0) return {kReplacement, 1};
  return {point, length};
}

}  // namespace

std::u32string code_points(std::string_view utf8) {
  std::u32string out;
  for (std::size_t at = 0; at < utf8.size();) {
    auto [point, length] = decode(utf8, at);
    out += point;
    at += length;
  }
  return out;
}

std::string escape_markup(std::string_view text) {
  std::string out;
  for (char32_t point : code_points(text)) {
    if (point == '&') {
      out += "&amp;";
    } else if (point == '<') {
      out += "&lt;";
    } else if (point == '>') {
      out += "&gt;";
    } else if (point == '"') {
      out += "&quot;";
    } else if (point == '\'') {
      out += "&#39;";
    } else if (point == '\n' || point == '\r' || point == '\t') {
      out += "&#" + std::to_string(static_cast<unsigned>(point)) + ";";
    } else {
      bool is_control = point < 0x20 || (point >= 0x7f && point < 0xa0);
      append_utf8(out, is_control || point == 0xfffe || point == 0xffff ? kReplacement : point);
    }
  }
  return out;
}

}  // namespace kubeloop::simulator
