// Recognises the encoding of a user's file, and makes UTF-8 of it. Declared in user_file.hpp. Source of the rules for
// recognising it: YAML 1.2, section 5.2.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "libs/base/user_file.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view kUtf8Mark = "\xef\xbb\xbf";

struct WideEncoding {
  std::size_t unit_bytes = 2;
  bool is_big_endian = false;
};

std::unexpected<Status> not_text(std::string_view name, std::string_view before, std::string_view why) {
  return failure(400, kNotText, fmt::format("{}:{}: {}", name, 1 + std::ranges::count(before, '\n'), why));
}

// Without a byte order mark, the zeros of the first character tell, if that is ASCII.
std::optional<WideEncoding> wide_encoding_of(std::string_view bytes) {
  std::string start(bytes.substr(0, 4));
  for (char& c : start) {
    if (c == '\t' || c == '\n' || c == '\r' || (c >= ' ' && c <= '~')) c = 'a';
  }
  if (start == "\xff\xfe\0\0"sv || start == "a\0\0\0"sv) return WideEncoding{.unit_bytes = 4, .is_big_endian = false};
  if (start == "\0\0\xfe\xff"sv || start == "\0\0\0a"sv) return WideEncoding{.unit_bytes = 4, .is_big_endian = true};
  if (start.starts_with("\xff\xfe") || start.starts_with("a\0"sv)) return WideEncoding{.is_big_endian = false};
  if (start.starts_with("\xfe\xff") || start.starts_with("\0a"sv)) return WideEncoding{.is_big_endian = true};
  return std::nullopt;
}

// 0 when the bytes end within the unit.
char32_t take_code_unit(std::string_view& bytes, WideEncoding encoding) {
  if (bytes.size() < encoding.unit_bytes) return 0;
  char32_t unit = 0;
  for (std::size_t i = 0; i < encoding.unit_bytes; ++i) {
    unit = unit << 8 | static_cast<unsigned char>(bytes[encoding.is_big_endian ? i : encoding.unit_bytes - 1 - i]);
  }
  bytes.remove_prefix(encoding.unit_bytes);
  return unit;
}

Result<std::string> from_wide_encoding(std::string_view bytes, WideEncoding encoding, std::string_view name) {
  std::string text;
  text.reserve(bytes.size() / encoding.unit_bytes);
  while (!bytes.empty()) {
    char32_t character = take_code_unit(bytes, encoding);
    if (character >= 0xd800 && character < 0xdc00) {
      const char32_t low = take_code_unit(bytes, encoding);
      if (low >= 0xdc00 && low < 0xe000) character = 0x10000 + ((character - 0xd800) << 10) + (low - 0xdc00);
    }
    if (character == 0 || character > 0x10ffff || (character >= 0xd800 && character < 0xe000)) {
      return not_text(name, text,
                      fmt::format("the file begins as UTF-{}, but is cut off or damaged here; save it as UTF-8",
                                  8 * encoding.unit_bytes));
    }
    append_utf8(text, character);
  }
  return text;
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

Result<std::string> decode_user_text(std::string bytes, std::string_view name) {
  if (const auto format = describe_foreign_format(bytes); !format.empty()) return not_text(name, "", format);
  if (const auto encoding = wide_encoding_of(bytes)) {
    auto text = from_wide_encoding(bytes, *encoding, name);
    if (!text) return text;
    bytes = std::move(*text);
  }
  if (const auto zero = bytes.find('\0'); zero != std::string::npos) {
    return not_text(name, std::string_view(bytes).substr(0, zero),
                    "this is not text, or a part of it is UTF-16; save it as UTF-8");
  }
  if (bytes.ends_with('\x1a')) bytes.pop_back();  // `copy` on Windows ends files with Ctrl-Z
  normalize_lines(bytes);
  return bytes;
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
