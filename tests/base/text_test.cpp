// Tests the small functions for text.
#include "libs/base/text.hpp"

#include <doctest/doctest.h>

namespace kubeloop {
namespace {

TEST_CASE("a separator is written only before a part that is there") {
  auto path = [](std::string_view name) { return concatenated({"pods", before_any("/", name), name}); };
  CHECK(path("web") == "pods/web");
  CHECK(path({}) == "pods");
  CHECK(concatenated({}).empty());
}

}  // namespace
}  // namespace kubeloop
