// The hash of a pod template, which is part of the names of a Deployment's ReplicaSets and of a DaemonSet's revisions.
// The same as in Kubernetes v1.35, so that names in its documentation and in courses match. Pure.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

namespace kubeloop::controller_manager {

// `pod_template` is JSON text as the API server answers it: with defaults, amounts in canonical form. `collision_count`
// is that of the owner's status; it leads to another hash when the name is taken.
std::string template_hash(const std::string& pod_template, std::optional<std::int64_t> collision_count);

// StatefulSets hash the `data` of the ControllerRevision instead: compact JSON with sorted keys.
std::string revision_hash(const std::string& data, std::int64_t collision_count);

}  // namespace kubeloop::controller_manager
