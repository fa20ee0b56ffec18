// Tests the width of text, and how lines are filled with it.
#include "libs/base/text_width.hpp"

#include <doctest/doctest.h>

#include "libs/base/word_wrap.hpp"

namespace kubeloop {
namespace {

TEST_CASE("the width of text is counted in columns") {
  CHECK(text_width("Größe") == 5);
  CHECK(text_width("节点😀") == 6);
  CHECK(text_width("\033[31m✗\033[0m") == 1);
  CHECK(text_width("caf\xe9") == 4);
}

TEST_CASE("a combining mark has no width") {
  CHECK(text_width("e\u0301") == 1);
  CHECK(text_width("\u0e19\u0e49\u0e33") == 2);
}

TEST_CASE("every script fills the width") {
  CHECK(wrap_words("", "один два три", 0, 8) == "один два\nтри\n");
  CHECK(wrap_words("- ", "节点没有足够的内存", 2, 10) == "- 节点没有\n  足够的内\n  存\n");
}

TEST_CASE("Chinese punctuation stays with its text") {
  CHECK(wrap_words("", "节点没有。内存", 0, 8) == "节点没\n有。内存\n");
  CHECK(wrap_words("", "节点没（内存）", 0, 8) == "节点没\n（内存）\n");
}

}  // namespace
}  // namespace kubeloop
