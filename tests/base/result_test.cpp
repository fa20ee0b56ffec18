// Tests that Status behaves as a value, although it is a pointer.
#include "libs/base/result.hpp"

#include <doctest/doctest.h>

namespace kubeloop {

static_assert(sizeof(Status) == sizeof(void*));

TEST_CASE("a copy of a Status is independent of the original") {
  Status original(404, "NotFound", "no pod");
  original.causes().push_back({.field = "spec"});
  Status assigned;
  assigned = original;
  const Result<int> passed_on = failure(original);
  original.message() += " web";
  original.causes().clear();
  CHECK(original.message() == "no pod web");
  for (const Status& copy : {assigned, passed_on.error()}) {
    CHECK(copy.code() == 404);
    CHECK(copy.message() == "no pod");
    CHECK(copy.causes().size() == 1);
  }
}

TEST_CASE("changing a default Status changes no other") {
  const Status untouched;
  Status changed = untouched;
  changed.message() = "broken";
  CHECK(changed.code() == 500);
  CHECK(changed.message() == "broken");
  CHECK(untouched.code() == 500);
  CHECK(untouched.message().empty());
}

}  // namespace kubeloop
