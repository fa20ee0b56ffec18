// Tests the UTF-8 functions against iconv.
#include "libs/base/utf8.hpp"

#include <doctest/doctest.h>
#include <iconv.h>

namespace kubeloop {
namespace {

TEST_CASE("UTF-8 is decoded as by iconv, and encoded back to the same bytes") {
  iconv_t converter = iconv_open("UTF-32LE", "UTF-8");
  for (int start = 0; start <= 0xffff; ++start) {
    for (const char* rest : {"", "a", "\x80", "\x80z", "\x80\x80", "\xbf\xbf"}) {
      std::string text = std::string{static_cast<char>(start >> 8), static_cast<char>(start)} + rest;
      char32_t expected = 0;
      char* in = text.data();
      char* out = reinterpret_cast<char*>(&expected);
      std::size_t unread = text.size(), room = sizeof expected;
      iconv(converter, &in, &unread, &out, &room);
      const auto [code, length] = decode_utf8(text);
      CAPTURE(start);
      REQUIRE(length == text.size() - unread);
      REQUIRE(unsigned{code} == unsigned{expected});
      std::string encoded;
      if (length > 0) append_utf8(encoded, code);
      REQUIRE(encoded == text.substr(0, length));
    }
  }
  iconv_close(converter);
}

TEST_CASE("UTF-8 is validated, counted and cut by characters") {
  CHECK(is_valid_utf8("a€"));
  CHECK_FALSE(is_valid_utf8("a\xe2\x82"));
  CHECK(utf8_length("a€") == 2);
  CHECK(utf8_prefix("a€", 3).size() == 1);
  CHECK(utf8_prefix("a€", 4).size() == 4);
}

}  // namespace
}  // namespace kubeloop
