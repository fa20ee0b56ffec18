// Finds the renamed object that a field refers to, and writes its new name there.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/steps.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

// Whether the last overlays gave both the same prefixes, or suffixes.
bool ends_alike(const Words& a, const Words& b, bool accepts_none) {
  if (a.empty() || b.empty()) return accepts_none || a == b;
  const auto [rest_a, rest_b] = std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend());
  return rest_a == a.rend() || rest_b == b.rend();
}

bool can_refer_to(const Resource& referrer, const ResourceId& id) {
  const ResourceId own = referrer.id();
  if (own.is_cluster_scoped() || id.is_cluster_scoped() || own.effective_namespace() == id.effective_namespace())
    return true;
  if (own.kind != "RoleBinding" || id.kind != "ServiceAccount") return false;
  return std::ranges::any_of(json_at(referrer.object, "subjects"), [&](const Json& subject) {
    return text_at(subject, "kind") == "ServiceAccount" && json_at(subject, "namespace") == id.namespace_;
  });
}

class References {
 public:
  References(Build& build, const Resources& resources) : build_(build) {
    for (const Resource& resource : resources) {
      std::set<std::string> names;
      for (const ResourceId& id : resource.earlier_ids) names.insert(id.name);
      for (const std::string& name : names) by_earlier_name_[name].push_back(&resource);
      by_first_namespace_[resource.original_id().effective_namespace()].push_back(&resource);
    }
  }

  // `field` is a name, a map with a name and perhaps a namespace, or a list of those.
  void update(const Resource& referrer, const FieldSpec& spec, Json& field) {
    if (field.is_array()) {
      for (Json& element : field) update(referrer, spec, element);
      return;
    }
    if (field.is_object() && !field.contains("name"))
      give_up("path config error; no 'name' field in a reference of " + referrer.id().text());
    Json& name = field.is_object() ? field["name"] : field;
    auto candidates = by_earlier_name_[scalar_text(name)];
    build_.count_comparisons(1 + candidates.size());
    keep_visible(candidates, referrer, spec, field);
    for (const bool accepts_none : {true, false}) {
      if (candidates.size() < 2) break;
      std::erase_if(candidates, [&](const Resource* candidate) {
        return !ends_alike(candidate->prefixes, referrer.prefixes, accepts_none) ||
               !ends_alike(candidate->suffixes, referrer.suffixes, accepts_none);
      });
    }
    if (candidates.empty()) return;
    const ResourceId id = candidates[0]->id();
    for (const Resource* candidate : candidates) {
      const ResourceId other = candidate->id();
      if (other.name != id.name || (field.is_object() && other.namespace_ != id.namespace_)) {
        give_up(fmt::format("updating a name reference in {}: found multiple possible referrals: {}, {}",
                            referrer.id().text(), id.text(), other.text()));
      }
    }
    build_.set_text(name, id.name);
    if (field.is_object() && !id.namespace_.empty()) build_.set_text(field["namespace"], id.namespace_);
  }

 private:
  using Candidates = std::vector<const Resource*>;

  void keep_visible(Candidates& candidates, const Resource& referrer, const FieldSpec& spec, const Json& field) {
    const auto keep_type = [&](const ResourceId& type) {
      std::erase_if(candidates, [&](const Resource* candidate) {
        return std::ranges::none_of(candidate->earlier_ids, [&](const ResourceId& id) { return id.has_type(type); });
      });
    };
    keep_type(spec.referenced_type);
    const Json& role = json_at(referrer.object, "roleRef");
    if (spec.path == Words{"roleRef", "name"} && role.contains("apiGroup"))
      keep_type({text_at(role, "apiGroup"), "", text_at(role, "kind"), "", ""});
    const auto is_visible = [&](const Resource* candidate) { return can_refer_to(referrer, candidate->id()); };
    std::erase_if(candidates, std::not_fn(is_visible));
    if (candidates.empty() || !field.contains("namespace")) return;
    // The namespace is that in the object's own file, unless no file has it.
    const std::string wanted = scalar_text(field["namespace"]);
    const bool is_original = std::ranges::any_of(by_first_namespace_[wanted], is_visible);
    std::erase_if(candidates, [&](const Resource* candidate) {
      return (is_original ? candidate->original_id() : candidate->id()).effective_namespace() != wanted;
    });
  }

  Build& build_;
  std::map<std::string, Candidates> by_earlier_name_;
  std::map<std::string, Candidates> by_first_namespace_;
};

}  // namespace

void update_references(Build& build, const FieldSpecs& specs, Resources& resources) {
  References references(build, resources);
  for (Resource& resource : resources) {
    visit_fields(build, resource, specs, false,
                 [&](const FieldSpec& spec, Json& field) { references.update(resource, spec, field); });
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
