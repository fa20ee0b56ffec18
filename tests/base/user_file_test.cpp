// Tests the reader of users' files: encodings, line ends, pipes, and the messages for what it cannot read.
#include "libs/base/user_file.hpp"

#include <doctest/doctest.h>
#include <unistd.h>

#include <array>

#include "tests/support/command.hpp"

namespace kubeloop {
namespace {

template <class Unit>
std::string bytes_of_units(std::basic_string_view<Unit> text, bool is_big_endian) {
  std::string bytes;
  for (const Unit unit : text) {
    for (std::size_t i = 0; i < sizeof unit; ++i) {
      bytes += static_cast<char>(unit >> 8 * (is_big_endian ? sizeof unit - 1 - i : i) & 0xff);
    }
  }
  return bytes;
}

std::string decoded_or_error(const std::string& bytes) {
  const auto text = decode_user_text(bytes, "f");
  return text ? *text : text.error().message();
}

TEST_CASE("text is the same in every encoding and with every kind of line end") {
  const std::string text = "a: é€😀\nb: 2\n";
  const std::u16string_view wide = u"\ufeffa: é€😀\r\nb: 2\r\n";
  const std::u32string_view wider = U"\ufeffa: é€😀\r\nb: 2\r\n";
  for (const bool is_big_endian : {false, true}) {
    for (const std::size_t skipped_mark : {0, 1}) {
      CHECK(decoded_or_error(bytes_of_units(wide.substr(skipped_mark), is_big_endian)) == text);
      CHECK(decoded_or_error(bytes_of_units(wider.substr(skipped_mark), is_big_endian)) == text);
    }
  }
  for (const char* saved : {"\ufeffa: é€😀\r\nb: 2\r\n", "a: é€😀\rb: 2\r", "a: é€😀\r\r\nb: 2\r\r\n",
                            "\ufeff\ufeffa: é€😀\n\ufeffb: 2\n", "a: é€😀\r\nb: 2\r\n\x1a"}) {
    CHECK(decoded_or_error(saved) == text);
  }
  CHECK(decoded_or_error("").empty());
}

TEST_CASE("what is not text is refused with its line and the cause") {
  const std::string wide = bytes_of_units<char16_t>(u"\ufeffa\nb", false);
  CHECK(
      decoded_or_error(wide.substr(0, wide.size() - 1)).starts_with("f:2: the file begins as UTF-16, but is cut off"));
  CHECK(decoded_or_error("a: 1\n" + wide).starts_with("f:2: a zero byte: the file is not text"));
  const std::u16string lone_surrogate = {u'a', u'\n', 0xd800, u'b'};
  CHECK(decoded_or_error(bytes_of_units<char16_t>(lone_surrogate, true)).starts_with("f:2: the file begins as UTF-16"));
  CHECK(decoded_or_error("\x1f\x8b\x08").contains("gzip"));
  CHECK(decoded_or_error("PK\3\4").contains("zip"));
  CHECK(decoded_or_error("{\\rtf1 a}").contains("rich text"));
  CHECK(check_utf8("é€😀", "f").has_value());
  CHECK(check_utf8("a\ncaf\xe9\n", "f").error().message() == "f:2: the byte 0xe9 is not UTF-8; save the file as UTF-8");
}

TEST_CASE("a pipe gives its text to every reader that may take pipes") {
  std::array<int, 2> ends{};
  REQUIRE(pipe(ends.data()) == 0);
  REQUIRE(write(ends[1], "a\r\n", 3) == 3);
  close(ends[1]);
  const std::string path = "/dev/fd/" + std::to_string(ends[0]);
  CHECK(read_user_file(path, {.pipes = Pipes::kRefuse}).error().message() == path + ": is not a regular file");
  CHECK(read_user_file(path).value() == "a\n");
  CHECK(read_user_file(path).value() == "a\n");
  CHECK(path_beside(path, "web.yaml") == "web.yaml");
  CHECK(path_beside("suite/a.yaml", "web.yaml") == "suite/web.yaml");
  close(ends[0]);
}

TEST_CASE("folders, devices and large files are refused") {
  const tests::TemporaryFolder folder;
  CHECK(read_user_file(folder.path()).error().message().ends_with(": is a directory, not a file"));
  CHECK(read_user_file("/dev/zero").error().message() == "/dev/zero: is not a regular file");
  CHECK(read_user_file(folder.path() + "/none").error().code() == 404);
  tests::write_text(folder.path() + "/large", std::string((1u << 20) + 1, 'x'));
  CHECK(read_user_file(folder.path() + "/large", {.max_bytes = 1u << 20}).error().message().ends_with("than 1 MiB"));
}

}  // namespace
}  // namespace kubeloop
