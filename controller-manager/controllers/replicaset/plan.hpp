// Decides how many pods a ReplicaSet must create or delete, which ones to delete first, what new pods look like, and
// the set's status. Pure. Source: manageReplicas in Kubernetes' replica_set, calculateStatus in replica_set_utils,
// GetPodFromTemplate and ActivePodsWithRanks in controller_utils.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "controller-manager/controllers/replicaset/pod_tally.hpp"
#include "controller-manager/framework/owned_pods.hpp"
#include "libs/api/reason.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/base/result.hpp"
#include "libs/base/time.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::controller_manager {

// The maximum number of pods to create or delete in one sync.
inline constexpr std::int64_t kBurstReplicas = 500;

// The number of pods to create, or if negative to delete; at most kBurstReplicas.
std::int64_t plan_replicas(const api::ReplicaSet& set, std::int64_t active);

// The pod to create; the hub appends five random letters to its name. Fails with 400 if the template is not a JSON
// object.
Result<nlohmann::json> pod_from_template(const api::ReplicaSet& set, const api::Resource& kind = api::kReplicaSets);

// The JSON merge patch for the status; no value if it is up to date. `counts` are from the beginning of the sync;
// `error` is why it could not create or delete pods, null if there was no error.
std::optional<nlohmann::json> plan_status(const api::ReplicaSet& set, const ReplicaCounts& counts, const Status* error,
                                          WallTime now, const api::Resource& kind = api::kReplicaSets);

// Selects `count` pods to delete, in the order of deletion; returns all pods in the given order if there are not
// more than that. Pods without a node are deleted first. The next criteria are: phase (Pending, Unknown, Running), not
// ready, a lower controller.kubernetes.io/pod-deletion-cost, more `neighbours` on the node (active pods of related
// sets, by node), ready for a shorter time, more restarts, younger. Times are compared in powers of two. Kubernetes
// compares uids if the ready times are equal; here restarts and age come first, so that the order has no cycles.
std::vector<OwnedPods::Ptr> pods_to_delete(std::vector<OwnedPods::Ptr> pods, std::size_t count,
                                           const std::map<std::string, std::int64_t>& neighbours, WallTime now);

// The same pods, each with the criterion that puts it before the first pod that stays.
using ChosenPods = std::vector<std::pair<OwnedPods::Ptr, api::Reason>>;
ChosenPods choose_pods_to_delete(std::vector<OwnedPods::Ptr> pods, std::size_t count,
                                 const std::map<std::string, std::int64_t>& neighbours, WallTime now);

}  // namespace kubeloop::controller_manager
