// Deleting objects: the steps that DELETE and eviction share (remove.cpp), and the two pure decisions behind them: what
// a DELETE does to an object (deletion_plan.cpp), and whether the disruption budgets allow an eviction
// (eviction_plan.cpp).
#pragma once
#include <string>
#include <vector>

#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/registry/body.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

struct Removed {
  StoredObjectPtr object;  // its last state
  bool is_gone = false;    // false: only marked; a kubelet or the owner of a finalizer completes the deletion

  Removed() = default;
};
// Deletes one object: preconditions -> admission -> plan -> commit. 404 when it does not exist.
awaitable<Result<Removed>> remove_one(HubPtr hub, RequestPtr ctx, Endpoint endpoint, std::string namespace_,
                                      std::string name, DeleteOptions options);
// 409 when the preconditions in the options have another uid or resourceVersion than `metadata`. The message names the
// Kind, not the resource. Source: BeforeDelete.
Result<void> check_delete_preconditions(const Endpoint& endpoint, const nlohmann::json& metadata,
                                        const DeleteOptions& options);

struct DeletionPlan {
  enum class Kind {
    kPending,         // already being deleted, and this request changes nothing: return the object as it is
    kMark,            // write `object`; somebody else completes the deletion (kubelet, finalizers)
    kMarkThenRemove,  // write `object`, then remove it: watchers see both
    kRemove,
  };
  Kind kind = Kind::kRemove;
  Json object;
  bool is_marked = false;  // `object` has been written
};
// `current` is in the stored version. Source: BeforeDelete and updateForGracefulDeletionAndFinalizers of Kubernetes'
// registry, CheckGracefulDelete of the pod strategy, and the namespace registry.
DeletionPlan plan_deletion(const Json& current, const Strategy& strategy, const DeleteOptions& options, WallTime now);

// The rest is the decision about one eviction. Source: EvictionREST in k8s.io/kubernetes/pkg/registry/core/pod and
// UpdateDisruptionAllowedCondition.

// Whether the pod can be evicted regardless of budgets: it has ended, has not started, or is already being deleted.
bool may_ignore_budgets(const Json& pod);
// Whether such a pod may be deleted only if it has not changed since this check, because a pod that has not started
// could become ready.
bool must_be_unchanged(const Json& pod);

// The budgets among `in_namespace` that select the pod.
std::vector<StoredObjectPtr> budgets_of(const std::vector<StoredObjectPtr>& in_namespace, const Header& pod);

// Whether a pod can be evicted without using up an allowed disruption: it is not ready, and either
// unhealthyPodEvictionPolicy is AlwaysAllow or enough other pods are healthy. It may then be deleted only if it has not
// changed since this check.
bool can_skip_budget(const Json& pod, const Json& budget);

// Decrements disruptionsAllowed in the budget's status, and records the pod in disruptedPods. 429 when none is left or
// the status is older than the spec, 403 when the status is invalid.
Result<void> use_disruption(Json& budget, const std::string& pod, WallTime now);

// 429: the pod changed while its eviction was being decided.
Status budget_still_processed(const std::string& budget);

// Sets the pod's condition DisruptionTarget.
void mark_evicted(Json& pod, WallTime now);

}  // namespace kubeloop::apiserver
