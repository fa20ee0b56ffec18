// What `kubectl rollout undo` makes of a Deployment, a DaemonSet or a StatefulSet. Pure. Errors are 400 or 404, in
// kubectl's words. Source: k8s.io/kubectl/pkg/polymorphichelpers/rollback.go.
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::api {

// The ReplicaSets of a Deployment, or the ControllerRevisions of another workload, by their numbers.
using RevisionHistory = std::map<std::int64_t, nlohmann::json>;

// Those of the array `candidates` that the workload controls.
RevisionHistory revisions_of(const nlohmann::json& workload, const nlohmann::json& candidates);
nlohmann::json template_of_revision(const nlohmann::json& revision);

// The number of the revision to restore: `wanted`, or for 0 the last but one.
Result<std::int64_t> revision_to_restore(std::string_view kind, const nlohmann::json& workload,
                                         const RevisionHistory& history, std::int64_t wanted);
// The workload with the pod template of the revision; unchanged if it has that already. Fails if it is paused.
Result<nlohmann::json> rolled_back(std::string_view kind, const nlohmann::json& workload,
                                   const nlohmann::json& revision);

}  // namespace kubeloop::api
