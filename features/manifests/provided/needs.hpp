// Finds what manifests need of their cluster, and neither they nor .kubeloop.yaml provide. It reads only manifests, so
// that one missing thing hides no other. Pure.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "features/manifests/provided/declarations.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

struct Need {
  std::string kind;  // one of declarable_kinds()
  std::string namespace_;
  std::string name;
  std::set<std::string> details{};  // the keys or ports that are missing
  bool is_open = false;             // any key or port may be used
  std::set<std::string> users{};    // "Deployment shop/web"
  std::string doubt{};              // why it looks like a mistake in the manifests; it is not declared then
};

using Needs = std::vector<Need>;

// For a scenario that checks manifests: the objects, keys and ports that these name and no step applies, what its
// nodes lack, and the images that cannot be pulled.
Needs needs_of(const Scenario& scenario);

// Adds `more` to `all`, where needs for the same thing become one. `application` is noted with each user, unless it is
// empty.
void merge_needs(Needs& all, const Needs& more, const std::string& application = "");

// "did you mean web?" if `name` is only a slip away from one of the known names; else "".
std::string typo_doubt(const std::string& name, const std::vector<std::string>& known);

}  // namespace kubeloop::simulator
