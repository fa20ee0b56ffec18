// The DaemonSet controller: keeps one pod on every node that the pod template allows. It looks at all sets again when a
// node comes or goes, or when its labels or taints change.
#include "controller-manager/controllers/daemonset/plan.hpp"
#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/plan_controller.hpp"

namespace kubeloop::controller_manager {
namespace {

class DaemonSets final : public PlanController {
 public:
  explicit DaemonSets(const ControllerContext& context)
      : PlanController(context, {"daemonset", "daemonset-controller", context.options.concurrent_daemonset_syncs}) {
    manages(informers_.daemon_sets, {&informers_.pods, &informers_.revisions});
    read(informers_.nodes);
    informers_.nodes.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (before && after && before->metadata.labels == after->metadata.labels &&
          before->spec.taints == after->spec.taints)
        return;
      for (const auto& [key, set] : informers_.daemon_sets.objects()) {
        // As in Kubernetes, a set goes on counting a deleted node until the pod garbage collector removes its pod.
        if (after || !has_pod_on(*set, *before)) queue_owner(key, revision);
      }
    });
    // A changed set may no longer have the fault that made its pods fail.
    informers_.daemon_sets.add_handler([this](const auto& before, const auto& after, std::uint64_t) {
      if (before && (!after || after->metadata.generation != before->metadata.generation))
        backoffs_.erase(client::key_of(*before));
    });
  }

 private:
  bool has_pod_on(const api::DaemonSet& set, const api::Node& node) const {
    const auto& own = informers_.owned_pods.of(set.metadata.uid);
    return std::ranges::any_of(informers_.pods_by_node.on(node.metadata.name),
                               [&](const auto& pod) { return own.contains(pod.first); });
  }

  Effects plan(const std::string& key) override {
    const auto set = informers_.daemon_sets.find(key);
    if (!set) return {};
    PodsAndRevisions cluster{informers_.owned_pods, informers_.owned_revisions, informers_.revisions.objects()};
    return plan_daemon_set(*set, cluster, informers_.nodes.objects(), backoffs_[key], wall());
  }

  std::map<std::string, DaemonBackoffs> backoffs_;  // by "namespace/name"
};

}  // namespace

std::unique_ptr<Controller> make_daemon_sets(const ControllerContext& context) {
  return std::make_unique<DaemonSets>(context);
}

}  // namespace kubeloop::controller_manager
