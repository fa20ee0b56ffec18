// The objects that a run leaves behind, in a form that is equal for two runs with the same outcome. Pure.
#pragma once
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "features/operators/each-write/random_names.hpp"

namespace kubeloop::simulator {

// Objects that differ only in the random part of their names, and have the same owners and labels.
struct AlikeObjects {
  std::size_t count = 0;
  std::map<std::string, std::multiset<std::string>> fields;  // by path: the value of each, as JSON
};
using AlikeByIdentity = std::map<std::string, AlikeObjects>;  // by "Site/blog, tier=web"
using FinalObjects = std::map<std::string, AlikeByIdentity>;  // by "configmaps/default/blog-*"

// Those that a step or a program has written. Times, UIDs and random names are masked, and what the control plane
// chooses is left out, such as the status of a built-in kind. An annotation that holds JSON is compared by its fields.
FinalObjects final_objects(const RunObjects& objects, const RandomNames& names);

struct FinalDifference {
  std::string object;
  std::string field;  // "": the number of objects differs
  std::string expected;  // of a long value, only the part that differs; never the value of a Secret
  std::string found;
  std::string identity{};  // owners and labels, if the name stands for objects with different ones

  [[nodiscard]] std::string text() const;
};
std::vector<FinalDifference> final_differences(const FinalObjects& expected, const FinalObjects& found);

// Whether the path is `outer`, or leads into it.
bool is_field_within(std::string_view path, std::string_view outer);

}  // namespace kubeloop::simulator
