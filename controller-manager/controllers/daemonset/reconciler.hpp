// The DaemonSet controller: keeps one pod on every node that the pod template allows. It looks at all sets again when a
// node comes or goes, or when its labels or taints change.
#pragma once
#include "controller-manager/controllers/daemonset/plan.hpp"
#include "controller-manager/workloads/workload_controller.hpp"

namespace kubeloop::controller_manager {

class DaemonSets final : public WorkloadController {
 public:
  explicit DaemonSets(const ControllerContext& context)
      : WorkloadController(context, "daemonset", api::kDaemonSets, context.options.concurrent_daemonset_syncs) {
    auto& informers = context.informers;
    manages(informers.daemon_sets);
    owns(informers.pods, api::kPods);
    owns(informers.revisions, api::kControllerRevisions);
    reads(informers.nodes, api::kNodes);
    informers.nodes.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (before && after && before->metadata.labels == after->metadata.labels &&
          before->spec.taints == after->spec.taints)
        return;
      for (const auto& [key, set] : context_.informers.daemon_sets.objects()) enqueue(key, revision);
    });
    // A changed set may no longer have the fault that made its pods fail.
    informers.daemon_sets.add_handler([this](const auto& before, const auto& after, std::uint64_t) {
      if (before && (!after || after->metadata.generation != before->metadata.generation))
        backoffs_.erase(client::key_of(*before));
    });
  }

 private:
  SyncPlan plan(const std::string& key) override {
    const auto& informers = context_.informers;
    PodsAndRevisions cluster{informers.owned_pods, informers.owned_revisions, informers.revisions.objects()};
    return plan_daemon_set(*informers.daemon_sets.find(key), cluster, informers.nodes.objects(), backoffs_[key],
                           context_.env.clock.wall());
  }

  std::map<std::string, DaemonBackoffs> backoffs_;  // by "namespace/name"
};

}  // namespace kubeloop::controller_manager
