// Tests the escaping of text for terminals, and the wrapping of words.
#include "libs/base/printable.hpp"

#include <doctest/doctest.h>

#include "libs/base/word_wrap.hpp"

namespace kubeloop {
namespace {

TEST_CASE("printable text keeps letters of all scripts, and shows what a terminal would act on") {
  CHECK(printable("Zoë 日本語 ✓ 😀 a\\nb") == "Zoë 日本語 ✓ 😀 a\\nb");
  CHECK(printable("\x1b[31mred\a\x7f") == "\\x1b[31mred\\x07\\x7f");
  CHECK(printable(std::string_view("a\0b", 3)) == "a\\x00b");
  CHECK(printable("over\rwritten") == "over\\rwritten");
  CHECK(printable("\u009b2J") == "\\u009b2J");
  const std::string right_to_left = {'\xe2', '\x80', '\xae'};
  CHECK(printable(right_to_left + "gpj.exe") == "\\u202egpj.exe");
}

TEST_CASE("bytes that are not UTF-8 are shown as numbers") {
  CHECK(printable("\x9b") == "\\x9b");
  CHECK(printable("\xe2\x82") == "\\xe2\\x82");
  CHECK(printable("\xc0\x9b") == "\\xc0\\x9b");           // ESC in an overlong form
  CHECK(printable("\xe0\x80\x9b") == "\\xe0\\x80\\x9b");  // likewise
  CHECK(printable("\xed\xa0\x80") == "\\xed\\xa0\\x80");  // a surrogate
}

TEST_CASE("only a line escapes line breaks and tabs, and escaping twice changes nothing") {
  CHECK(printable("a\n\tb\r\nc") == "a\n\tb\nc");
  CHECK(printable_line("a\n\tb\r\nc") == "a\\n\\tb\\r\\nc");
  const std::string once = printable_line("\x1b\xff\n");
  CHECK(printable_line(once) == once);
}

TEST_CASE("words are wrapped at the width, and a longer one stays whole") {
  CHECK(wrap_words("> ", "one two  three", 4, 9) == "> one two\n    three\n");
  CHECK(wrap_words("", "a abcdefghijkl b", 0, 5) == "a\nabcdefghijkl\nb\n");
  CHECK(wrap_words("x", "", 2, 5) == "x\n");
}

}  // namespace
}  // namespace kubeloop
