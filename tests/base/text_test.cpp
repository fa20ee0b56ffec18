// Tests the small functions for text.
#include "libs/base/text.hpp"

#include <doctest/doctest.h>

#include <cerrno>
#include <cstdlib>

namespace kubeloop {
namespace {

TEST_CASE("aligned rows pad every cell but the last") {
  CHECK(aligned_rows({{"NAME", "UP", "AGE"}, {"a", "yes", "1s"}, {}}) == "NAME   UP    AGE\na      yes   1s\n\n");
}

TEST_CASE("trim removes only the given characters, and only at the ends") {
  CHECK(std::string(trim("\t a b\v\r\n")) == "a b\v");
  CHECK(std::string(trim("\fa\v", kGoSpaces)) == "a");
  CHECK(trim("  ").empty());
}

TEST_CASE("numbers are parsed as by strtoll, apart from leading spaces and plus signs") {
  for (const std::string sign : {"", "-", "+", "+-", "++", " "}) {
    for (const char* rest : {"", "0", "010", "7x", "7 ", "1.5", "9223372036854775807", "9223372036854775808"}) {
      const std::string text = sign + rest;
      CAPTURE(text);
      char* end = nullptr;
      errno = 0;
      const std::int64_t value = std::strtoll(text.c_str(), &end, 10);
      const bool has_number = errno == 0 && end != text.c_str() && sign != " ";
      const auto whole = has_number && *end == 0 ? std::optional(value) : std::nullopt;
      CHECK(parse_go_integer(text) == whole);
      CHECK(parse_number<std::int64_t>(text) == (sign == "+" ? std::nullopt : whole));
      CHECK(leading_number<std::int64_t>(text, 42) == (has_number && sign != "+" ? value : 42));
    }
  }
}

TEST_CASE("a separator is written only before a part that is there") {
  auto path = [](std::string_view name) { return concatenated({"pods", before_any("/", name), name}); };
  CHECK(path("web") == "pods/web");
  CHECK(path({}) == "pods");
  CHECK(concatenated({}).empty());
}

}  // namespace
}  // namespace kubeloop
