// The StatefulSet controller: gives every ordinal one pod with a stable name, and claims that outlive the pod. It never
// replaces a pod before the old one is gone, even if its node is lost.
#pragma once
#include "controller-manager/controllers/statefulset/plan.hpp"
#include "controller-manager/workloads/workload_controller.hpp"

namespace kubeloop::controller_manager {

class StatefulSets final : public WorkloadController {
 public:
  explicit StatefulSets(const ControllerContext& context)
      : WorkloadController(context,
                           {"statefulset", "statefulset-controller", context.options.concurrent_statefulset_syncs},
                           api::kStatefulSets) {
    manages(informers_.stateful_sets);
    owns(informers_.pods, api::kPods);
    owns(informers_.revisions, api::kControllerRevisions);
    writes(informers_.claims, api::kPersistentVolumeClaims);
    informers_.claims.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      on_claim_change((after ? after : before)->metadata, revision);
    });
  }

 private:
  // A claim is called TEMPLATE-SET-ORDINAL, and the first two parts may contain dashes themselves.
  void on_claim_change(const api::ObjectMeta& claim, client::Cause cause) {
    std::string name = claim.name.substr(0, claim.name.rfind('-'));
    for (auto dash = name.find('-'); dash != name.npos; dash = name.find('-', dash + 1)) {
      enqueue(claim.namespace_ + "/" + name.substr(dash + 1), cause);
    }
  }

  SyncPlan plan_sync(const std::string& key) override {
    PodsAndRevisions cluster{informers_.owned_pods, informers_.owned_revisions, informers_.revisions.objects()};
    return plan_stateful_set(*informers_.stateful_sets.find(key), cluster, informers_.claims.objects(), wall());
  }
};

}  // namespace kubeloop::controller_manager
