// The union and the difference of sets of fields, against those of plain sets of paths.
#include "libs/api/apply/field_set.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <set>
#include <string>

#include "libs/base/rng.hpp"

namespace kubeloop::api {
namespace {

FieldSet drawn_field_set(Rng& rng, int depth) {
  FieldSet set;
  for (int key = 0; depth > 0 && key < 6; ++key) {
    if (rng.below(2) == 0) continue;
    FieldSet part = drawn_field_set(rng, depth - 1);
    part.has_itself = rng.below(2) == 0;
    set.put(fmt::format("f:{}", key), part);
  }
  return set;
}

std::set<std::string> set_of_paths(const FieldSet& fields) {
  for (const auto& [step, part] : fields.inside) {
    CHECK_FALSE(part.is_empty());
    CHECK(&fields.at(step) == &part);
  }
  const auto paths = fields.paths();
  return {paths.begin(), paths.end()};
}

TEST_CASE("fields are added and removed as in a set of paths, and no empty part stays") {
  Rng rng(1);
  for (int turn = 0; turn < 100; ++turn) {
    const FieldSet first = drawn_field_set(rng, 3);
    const FieldSet second = drawn_field_set(rng, 3);
    auto both = set_of_paths(first);
    auto only_first = both;
    for (const auto& path : second.paths()) {
      both.insert(path);
      only_first.erase(path);
    }
    FieldSet result = first;
    result.add(second);
    CHECK(set_of_paths(result) == both);
    result.remove(second);
    CHECK(set_of_paths(result) == only_first);
  }
}

}  // namespace
}  // namespace kubeloop::api
