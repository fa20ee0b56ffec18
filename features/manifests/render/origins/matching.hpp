// Finds the line that has made a field of a rendered object. Neither Helm nor Kustomize tells it, so there is one rule
// for both: among all that is written for the object, take the node that has the field's path and value. If several
// have them, the one that is applied last wins, and then the one whose neighbours resemble the field's. If the value is
// computed, the value or the literal that it is made of wins. A field that no node has is replaced by the one around
// it. Pure.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "features/manifests/render/origins/written.hpp"

namespace kubeloop::simulator::origins {

struct SourceTree {
  enum class Role {
    kObject,    // its root is that of the object: a resource, a patch, a template
    kFragment,  // its root may be anywhere in the object: a named template, an entry of `images`
    kValues,    // any of its nodes may be anywhere in the object
  };
  const Written* root;
  Role role;
  int layer;  // a higher one overrides a lower one
};

// All that may have made one object. It owns none of it.
struct ObjectSources {
  std::vector<SourceTree> trees;
  std::set<std::string> used_values{};  // as in Ingredients; other values have not made this object
  std::map<std::string, const Ingredients*> templates{};  // by name
};

// `ingredients` with those of the templates that they include, directly or not.
Ingredients with_included(const ObjectSources& sources, Ingredients ingredients);

// `part` is the piece of the field's value that is wrong; "" if that is unknown. Nothing if no node has the field or
// one around it.
std::optional<SourceLine> find_written_line(const ObjectSources& sources, const nlohmann::json& object,
                                            const std::string& pointer, const std::string& part);

}  // namespace kubeloop::simulator::origins
