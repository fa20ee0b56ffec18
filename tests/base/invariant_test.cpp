// Tests the check for our own invariants, in a child process.
#include "libs/base/invariant.hpp"

#include <doctest/doctest.h>

#include "tests/support/aborts.hpp"

namespace kubeloop {

TEST_CASE("a broken invariant ends the process with the rule, the place and the seed") {
  const std::string message = tests::abort_message([] {
    note_seed(42);
    must_hold(true, "this one holds");
    must_hold(false, "revisions only grow");
  });
  CHECK(tests::contains(message, R"("revisions only grow" is broken at .*invariant_test.cpp:\d+; seed 42\n$)"));
}

}  // namespace kubeloop
