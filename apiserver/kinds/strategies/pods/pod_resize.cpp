// Validates the subresource `resize` of pods, which changes only cpu and memory. Source: ValidatePodResize in
// k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/validation.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

constexpr const char* kLists[] = {"initContainers", "containers"};
constexpr const char* kNoPodLevelResize =
    "resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature "
    "gate is disabled";

bool has_same_order(const Json& spec, const Json& before, FieldErrors& errors) {
  const auto known = errors.size();
  for (const char* list : {"containers", "initContainers"}) {
    const Json &now = member(spec, list), &then = member(before, list);
    const std::string path = std::string("spec.") + list;
    if (now.size() != then.size()) {
      errors.push_back(field::forbidden(path, std::string(list) + " may not be added or removed on resize"));
      continue;
    }
    for (std::size_t i = 0; i < then.size(); ++i) {
      if (text_at(now[i], "name") == text_at(then[i], "name")) continue;
      errors.push_back(field::forbidden(indexed(path, i) + ".name",
                                        std::string(list) + " may not be renamed or reordered on resize"));
    }
  }
  return errors.size() == known;
}

// `now` and `before` are the container or the spec at `path`.
void check_removed(const Json& now, const Json& before, const std::string& path, const char* what,
                   FieldErrors& errors) {
  for (const char* part : {"requests", "limits"}) {
    const Json &amounts = member(member(now, "resources"), part), &earlier = member(member(before, "resources"), part);
    const bool has_all =
        std::ranges::all_of(earlier.items(), [&](const auto& one) { return amounts.contains(one.key()); });
    if (has_all) continue;
    errors.push_back(field::forbidden(path + ".resources." + part, fmt::format("{} {} cannot be removed", what, part)));
  }
}

// The resources without claims, and with the cpu and memory of the earlier ones.
Json with_earlier_amounts(const Json& now, const Json& earlier) {
  Json resources = Json::object();
  for (const char* part : {"limits", "requests"}) {
    Json amounts = member(now, part).is_object() ? now[part] : Json::object();
    for (const char* name : {"cpu", "memory"}) take_member(amounts, member(earlier, part), name);
    if (!amounts.empty()) resources[part] = std::move(amounts);
  }
  return resources;
}

// Whether the container differs from the earlier one in anything but its cpu and memory.
bool has_other_changes(Json container, const Json& before) {
  container["resources"] = with_earlier_amounts(member(container, "resources"), member(before, "resources"));
  return container != before;
}

bool restarts_beside_pod(const Json& container) {
  return text_at(container, "restartPolicy") == "Always";
}

// The kubelet reports the resources of running containers if it can change them.
bool can_be_resized(const Json& pod) {
  for (const Json& status : member(member(pod, "status"), "containerStatuses")) {
    if (member(member(status, "state"), "running").is_object()) return member(status, "resources").is_object();
  }
  return true;
}

bool has_pod_resources(const Json& spec) {
  const Json& resources = member(spec, "resources");
  return !member(resources, "requests").empty() || !member(resources, "limits").empty();
}

void check_pod_level_resize(const Json& spec, const Json& before, FieldErrors& errors) {
  const Json &now = member(spec, "resources"), &earlier = member(before, "resources");
  if (now.is_null())
    return errors.push_back(field::forbidden("spec.resources", "pod-level resources cannot be removed"));
  check_removed(spec, before, "spec", "pod-level resource", errors);
  if (!now.contains("claims") && with_earlier_amounts(now, earlier) == with_earlier_amounts(earlier, earlier)) return;
  errors.push_back(field::forbidden("spec", "only cpu and memory resources are mutable at pod-level"));
}

void check_sidecar_resize(const Json& container, const Json& before, FieldErrors& errors) {
  if (restarts_beside_pod(container) && has_other_changes(container, before)) {
    errors.push_back(field::forbidden("spec", "only cpu and memory resources for sidecar containers are mutable"));
  } else if (!restarts_beside_pod(container) && container != before) {
    errors.push_back(field::forbidden("spec", "resources for non-sidecar init containers are immutable"));
  }
}

void check_init_resize(const Json& container, const Json& before, const std::string& path, FieldErrors& errors) {
  if (has_other_changes(container, before)) {
    errors.push_back(
        field::forbidden(path, "only cpu and memory resources for init or sidecar containers are mutable"));
  }
  if (restarts_beside_pod(container) || container == before) return;
  for (const Json& policy : member(container, "resizePolicy")) {
    if (text_at(policy, "restartPolicy") != "RestartContainer") continue;
    errors.push_back(field::forbidden(
        path, "non-sidecar init containers with a resize policy of RestartContainer cannot be resized"));
  }
}

void check_container_resizes(const Json& spec, const Json& before, bool resizes_init, FieldErrors& errors) {
  for (const char* list : kLists) {
    const Json &now = member(spec, list), &then = member(before, list);
    for (std::size_t i = 0; i < then.size(); ++i) {
      if (list == kLists[0] && !resizes_init && !restarts_beside_pod(then[i])) continue;
      check_removed(now[i], then[i], indexed(std::string("spec.") + list, i), "resource", errors);
    }
  }
  const Json &containers = member(spec, "containers"), &inits = member(spec, "initContainers");
  for (std::size_t i = 0; i < containers.size(); ++i) {
    if (!has_other_changes(containers[i], before["containers"][i])) continue;
    errors.push_back(field::forbidden("spec", "only cpu and memory resources are mutable"));
  }
  for (std::size_t i = 0; i < inits.size(); ++i) {
    const Json& earlier = before["initContainers"][i];
    if (resizes_init) {
      check_init_resize(inits[i], earlier, indexed("spec.initContainers", i), errors);
    } else {
      check_sidecar_resize(inits[i], earlier, errors);
    }
  }
}

}  // namespace

void validate_pod_resize(const ObjectWrite& write, FieldErrors& errors) {
  const Json &pod = write.object, &old = *write.old;
  const api::FeatureGates& gates = write.kind.gates;
  validate_pod_spec(pod, errors);
  const Json &spec = member(pod, "spec"), &before = member(old, "spec");
  if (is_static_pod(old)) return refuse_pod_change("static pods cannot be resized", errors);
  if (text_at(member(before, "os"), "name") == "windows")
    return refuse_pod_change("windows pods cannot be resized", errors);
  const auto& qos = text_at(member(old, "status"), "qosClass");
  if (qos != pod_qos_class(pod)) {
    errors.push_back(field::invalid("spec", qos, "Pod QOS Class may not change as a result of resizing"));
  }
  if (!can_be_resized(old)) {
    errors.push_back(field::forbidden("spec", "Pod running on node without support for resize"));
  }
  if (has_pod_resources(before) || has_pod_resources(spec)) {
    if (!gates.is_on("InPlacePodLevelResourcesVerticalScaling"))
      return errors.push_back(field::forbidden("[]", kNoPodLevelResize));
    check_pod_level_resize(spec, before, errors);
  }
  if (!has_same_order(spec, before, errors)) return;
  check_container_resizes(spec, before, gates.is_on("InPlacePodVerticalScalingInitContainers"), errors);
}

}  // namespace kubeloop::apiserver
