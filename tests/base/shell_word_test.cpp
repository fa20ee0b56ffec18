// Tests the quoting of words for the host's shell.
#include "libs/base/shell_word.hpp"

#include <doctest/doctest.h>

namespace kubeloop {
namespace {

TEST_CASE("words are quoted for the shell when necessary") {
  CHECK(shell_word("scenarios/web.yaml") == "scenarios/web.yaml");
  CHECK(shell_word("image=nginx:1.27@x,+y") == "image=nginx:1.27@x,+y");
  CHECK(shell_word("") == "''");
  CHECK(shell_word("a b") == "'a b'");
  CHECK(shell_word("it's") == "'it'\\''s'");
  CHECK(shell_word("$HOME;`x`*") == "'$HOME;`x`*'");
  CHECK(shell_word("~/a") == "'~/a'");
  CHECK(shell_word("a\nb") == "'a\nb'");
}

}  // namespace
}  // namespace kubeloop
