// Fills lines greedily. fmt knows which characters are wide, and the C library which have no width.
#include "libs/base/text_width.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <clocale>
#include <cwchar>
#include <utility>

#include "libs/base/utf8.hpp"

namespace kubeloop {
namespace {

// The first character of a text that is not empty.
struct MeasuredCharacter {
  explicit MeasuredCharacter(std::string_view text)
      : bytes(text.substr(0, std::max<std::size_t>(1, decode_utf8(text).length))),
        // A wide character needs no padding to fill two columns.
        is_wide(bytes.size() > 1 && fmt::formatted_size("{:2}", bytes) == bytes.size()) {}

  std::string_view bytes;
  bool is_wide;
};

// Whether it is a combining mark or a joiner.
bool has_no_width(std::string_view character) {
  if (character.size() == 1) return false;
  static const auto kUnicode = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  const auto before = ::uselocale(kUnicode);
  const bool is_so = ::wcwidth(static_cast<wchar_t>(decode_utf8(character).code)) == 0;
  ::uselocale(before);
  return is_so;
}

// Chinese and Japanese lines may end after any character, but punctuation stays with the text that it belongs to.
bool may_break_between(const MeasuredCharacter& before, const MeasuredCharacter& after) {
  constexpr std::string_view kOpening = "（「『《〈【";
  constexpr std::string_view kClosing = "）」』》〉】，。、；：！？";
  return before.is_wide && after.is_wide && !kOpening.contains(before.bytes) && !kClosing.contains(after.bytes);
}

// The bytes up to the first place where a line may end. That is not within a code span of at most `span_room` bytes.
std::size_t unbroken_length(std::string_view text, std::size_t span_room) {
  std::size_t at = 0;
  while (at < text.size() && text[at] != ' ') {
    const std::size_t closing = text[at] == '`' ? text.substr(0, span_room).find('`', at + 1) : std::string_view::npos;
    if (closing != std::string_view::npos) at = closing;
    const MeasuredCharacter character(text.substr(at));
    at += character.bytes.size();
    if (at < text.size() && may_break_between(character, MeasuredCharacter(text.substr(at)))) break;
  }
  return at;
}

}  // namespace

std::size_t text_width(std::string_view text) {
  std::size_t width = 0;
  bool is_in_color_code = false;
  while (!text.empty()) {
    const MeasuredCharacter character(text);
    if (text.front() == '\033') is_in_color_code = true;
    if (!is_in_color_code && !has_no_width(character.bytes)) width += character.is_wide ? 2 : 1;
    if (text.front() == 'm') is_in_color_code = false;
    text.remove_prefix(character.bytes.size());
  }
  return width;
}

std::vector<std::string> break_into_lines(std::string start, std::string_view text, const LineBreaking& breaking) {
  const std::size_t span_room = breaking.keeps_code_spans ? breaking.width - breaking.indent : 0;
  std::size_t used = text_width(start);
  std::vector<std::string> lines = {std::move(start)};
  bool has_word = false;
  for (auto gap = text.find_first_not_of(' '); gap != std::string_view::npos; gap = text.find_first_not_of(' ')) {
    const std::string_view word = text.substr(gap, unbroken_length(text.substr(gap), span_room));
    text.remove_prefix(gap + word.size());
    if (has_word && used > breaking.indent && used + gap + text_width(word) > breaking.width) {
      lines.emplace_back();
      used = 0;
      gap = breaking.indent;
    }
    lines.back().append(gap, ' ').append(word);
    used += gap + text_width(word);
    has_word = true;
  }
  return lines;
}

}  // namespace kubeloop
