// What admission has changed in a pod, as far as scheduling goes: found by comparing the pod with its template, and
// repeated on new pods. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <string>
#include <string_view>

namespace kubeloop::simulator {

struct AdmittedChange {
  nlohmann::json before, after;  // `before` is null if the template has no such field

  bool operator==(const AdmittedChange&) const = default;
};

// By a field of the pod's spec, with the entry behind a slash if it has several: "schedulerName", "nodeSelector/disk",
// "affinity/nodeAffinity", "containers/main" (its resources).
using AdmittedChanges = std::map<std::string, AdmittedChange>;

// Both are specs of pods. Leaves out injected containers, and what Kubernetes itself adds in any cluster.
AdmittedChanges changes_between(const nlohmann::json& model, const nlohmann::json& pod);

// The changes whose field does not have the value `before` in this spec. What admission would make of that is not
// known.
AdmittedChanges changes_that_miss(const AdmittedChanges& changes, const nlohmann::json& spec);
// Applies the others.
void repeat_changes(const AdmittedChanges& changes, nlohmann::json& spec);

// "nodeSelector", or for a container "requests".
std::string_view name_of_change(std::string_view key);

}  // namespace kubeloop::simulator
