// Makes UTF-8 of a user's file. Its first character names the encoding, as YAML 1.2 lays down in section 5.2, and
// Boost.Locale converts it.
#include "libs/base/user_text.hpp"

#include <fmt/format.h>
#include <boost/endian/conversion.hpp>
#include <boost/locale/utf.hpp>

#include <algorithm>
#include <iterator>

#include "libs/base/user_file.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view kUtf8Mark = "\xef\xbb\xbf";

std::unexpected<Status> not_text(std::string_view name, std::string_view before, std::string_view why) {
  return failure(400, kNotText, fmt::format("{}:{}: {}", name, 1 + std::ranges::count(before, '\n'), why));
}

template <class Unit>
Result<std::string> from_wide_encoding(std::string_view bytes, boost::endian::order order, std::string_view name) {
  namespace utf = boost::locale::utf;
  std::basic_string<Unit> units(bytes.size() / sizeof(Unit), 0);
  bytes.copy(reinterpret_cast<char*>(units.data()), units.size() * sizeof(Unit));
  for (Unit& unit : units) unit = boost::endian::conditional_reverse(unit, order, boost::endian::order::native);
  std::string text;
  text.reserve(units.size());
  bool is_valid = true;
  for (auto at = units.begin(); is_valid && at != units.end();) {
    const utf::code_point character = utf::utf_traits<Unit>::decode(at, units.end());
    is_valid = utf::is_valid_codepoint(character);
    if (is_valid) utf::utf_traits<char>::encode(character, std::back_inserter(text));
  }
  if (is_valid && bytes.size() % sizeof(Unit) == 0) return text;
  return not_text(
      name, text,
      fmt::format("the file begins as UTF-{}, but is cut off or damaged here; save it as UTF-8", 8 * sizeof(Unit)));
}

// The first character is a byte order mark, or ASCII, for which "a" stands here.
Result<std::string> from_any_encoding(std::string bytes, std::string_view name) {
  using enum boost::endian::order;
  std::string start = bytes.substr(0, 4);
  std::ranges::replace_if(start, [](char c) { return "\t\n\r"sv.contains(c) || (c >= ' ' && c <= '~'); }, 'a');
  if (start == "\xff\xfe\0\0"sv || start == "a\0\0\0"sv) return from_wide_encoding<char32_t>(bytes, little, name);
  if (start == "\0\0\xfe\xff"sv || start == "\0\0\0a"sv) return from_wide_encoding<char32_t>(bytes, big, name);
  start.resize(2, 'a');
  if (start == "\xff\xfe" || start == "a\0"sv) return from_wide_encoding<char16_t>(bytes, little, name);
  if (start == "\xfe\xff" || start == "\0a"sv) return from_wide_encoding<char16_t>(bytes, big, name);
  return bytes;
}

// What to tell the user about a file that was saved in a format other than plain text; "" if it is none of these.
std::string_view describe_foreign_format(std::string_view bytes) {
  if (bytes.starts_with("\x1f\x8b")) return "this is compressed with gzip; unpack it";
  if (bytes.starts_with("PK\3\4")) return "this is a zip archive or an office document; unpack it, or save it as text";
  if (bytes.starts_with("{\\rtf")) return "this is rich text (RTF); save it as plain text";
  return "";
}

// A byte order mark may begin any line, because files get joined with cat.
void normalize_lines(std::string& text) {
  if (!text.contains('\r') && !text.contains(kUtf8Mark)) return;
  std::size_t size = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool begins_line = size == 0 || text[size - 1] == '\n';
    if (begins_line && text.compare(at, kUtf8Mark.size(), kUtf8Mark) == 0) {
      at += kUtf8Mark.size() - 1;
    } else if (text[at] == '\r') {
      if (text.compare(at, 3, "\r\r\n") == 0) ++at;  // CRLF that was converted a second time
      if (text.compare(at, 2, "\r\n") == 0) ++at;
      text[size++] = '\n';
    } else {
      text[size++] = text[at];
    }
  }
  text.resize(size);
}

}  // namespace

Result<std::string> decode_text_with_zeros(std::string bytes, std::string_view name) {
  if (const auto format = describe_foreign_format(bytes); !format.empty()) return not_text(name, "", format);
  auto text = from_any_encoding(std::move(bytes), name);
  if (!text) return text;
  if (text->ends_with('\x1a')) text->pop_back();  // `copy` on Windows ends files with Ctrl-Z
  normalize_lines(*text);
  return text;
}

std::unexpected<Status> zero_byte_in_text(std::string_view text, std::size_t offset, std::string_view name) {
  return not_text(name, text.substr(0, offset),
                  "a zero byte: the file is not text, is damaged, or was joined from files in different encodings");
}

Result<std::string> decode_user_text(std::string bytes, std::string_view name) {
  auto text = decode_text_with_zeros(std::move(bytes), name);
  if (text && text->contains('\0')) return zero_byte_in_text(*text, text->find('\0'), name);
  return text;
}

Result<void> check_utf8(std::string_view text, std::string_view name) {
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = decode_utf8(text.substr(at)).length;
    if (length == 0) {
      return not_text(
          name, text.substr(0, at),
          fmt::format("the byte {:#04x} is not UTF-8; save the file as UTF-8", static_cast<unsigned char>(text[at])));
    }
    at += length;
  }
  return {};
}

}  // namespace kubeloop
