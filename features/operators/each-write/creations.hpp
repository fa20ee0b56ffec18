// How many objects a run has created and deleted. That shows work which was done twice, even if nothing of it is left
// at the end. Pure.
#pragma once
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "features/operators/each-write/random_names.hpp"

namespace kubeloop::simulator {

struct CreationCount {
  std::size_t created = 0;
  std::size_t deleted = 0;
};
// By "jobs/default/migrate-*" for what a step or a program has created, and by "pods of deployments/default/web" for
// the pods that controllers have created for such an object.
using Creations = std::map<std::string, CreationCount>;
Creations count_creations(const RunObjects& objects, const RandomNames& names);

struct CreationDifference {
  std::string objects;  // a key of Creations
  CreationCount expected;
  CreationCount found;

  [[nodiscard]] bool is_surplus() const { return found.created > expected.created; }
  // Whether they are objects of this resource: "pods", or "sites" or "sites.example.com".
  [[nodiscard]] bool is_of(const std::string& resource) const;
  [[nodiscard]] std::string text() const;
};
// Where the numbers of creations differ.
std::vector<CreationDifference> creation_differences(const Creations& expected, const Creations& found);

}  // namespace kubeloop::simulator
