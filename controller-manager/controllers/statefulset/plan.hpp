// Decides the next step of a StatefulSet. It starts missing members from the lowest ordinal up, removes surplus ones
// from the highest down, and then replaces outdated pods from the highest down. With the policy OrderedReady every step
// waits until the members before it are available. Pure. Source: Kubernetes' stateful_set_control.
#pragma once
#include "controller-manager/controllers/statefulset/member.hpp"
#include "controller-manager/workloads/revisions.hpp"

namespace kubeloop::controller_manager {

SyncPlan plan_stateful_set(const api::StatefulSet& set, const PodsAndRevisions& cluster, const ClaimsByKey& claims,
                           WallTime now);

}  // namespace kubeloop::controller_manager
