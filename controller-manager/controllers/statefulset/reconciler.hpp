// The StatefulSet controller: gives every ordinal one pod with a stable name, and claims that outlive the pod. It never
// replaces a pod before the old one is gone, even if its node is lost.
#pragma once
#include "controller-manager/controllers/statefulset/plan.hpp"
#include "controller-manager/workloads/workload_controller.hpp"

namespace kubeloop::controller_manager {

class StatefulSets final : public WorkloadController {
 public:
  explicit StatefulSets(const ControllerContext& context)
      : WorkloadController(context, "statefulset", api::kStatefulSets, context.options.concurrent_statefulset_syncs) {
    auto& informers = context.informers;
    manages(informers.stateful_sets);
    owns(informers.pods, api::kPods);
    owns(informers.revisions, api::kControllerRevisions);
    reads(informers.claims, api::kPersistentVolumeClaims);
    informers.claims.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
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

  SyncPlan plan(const std::string& key) override {
    const auto& informers = context_.informers;
    PodsAndRevisions cluster{informers.owned_pods, informers.owned_revisions, informers.revisions.objects()};
    return plan_stateful_set(*informers.stateful_sets.find(key), cluster, informers.claims.objects(),
                             context_.env.clock.wall());
  }
};

}  // namespace kubeloop::controller_manager
