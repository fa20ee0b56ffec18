// TaintToleration: filters out nodes with NoSchedule or NoExecute taints that the pod does not tolerate;
// PreferNoSchedule taints that it does not tolerate lower the score.
#include <algorithm>

#include "libs/api/node_rules.hpp"
#include "scheduler/framework/plugin.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class TaintToleration final : public Plugin,
                              public FilterPlugin,

                              public ScorePlugin,
                              public RequeuePlugin {
 public:
  std::string_view name() const override { return "TaintToleration"; }

  bool passes_open_nodes(const PodInfo&) const override { return true; }

  PluginStatus filter(const CycleState&, const PodInfo& pod, const NodeInfo& node) const override {
    if (find_untolerated(node.node->spec.taints, pod.pod->spec.tolerations) == nullptr) return PluginStatus::success();
    return rejection_;
  }

  PluginStatus score(const CycleState&, const ScoreInput& input, std::span<std::int64_t> scores) const override {
    for (std::size_t i = 0; i < scores.size(); ++i) {
      scores[i] = std::ranges::count_if(input.nodes[i]->taints, [&](const api::Taint& taint) {
        return taint.effect == "PreferNoSchedule" && !api::is_tolerated(taint, input.pod.pod->spec.tolerations);
      });
    }
    return PluginStatus::success();
  }

  void normalize(const CycleState&, std::span<std::int64_t> scores) const override {
    normalize_by_largest(scores, true);
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {
        {EventSource::kNode, action::kAdd | action::kUpdateNodeTaint},
        {EventSource::kPendingPod, action::kUpdatePodToleration},
    };
    return kInterests;
  }

  bool is_worth_retrying(const PodInfo& pod, const ClusterEvent& event) const override {
    if (event.source == EventSource::kPendingPod) return true;
    if (!event.node_after) return false;
    const auto& tolerations = pod.pod->spec.tolerations;
    if (find_untolerated(event.node_after->spec.taints, tolerations) != nullptr) return false;
    return !event.node_before || find_untolerated(event.node_before->spec.taints, tolerations) != nullptr;
  }

 private:
  const PluginStatus rejection_ = PluginStatus::unresolvable("node(s) had untolerated taint(s)");
};

template <>
std::unique_ptr<Plugin> make_plugin<TaintToleration>(const PluginArgs&) {
  return std::make_unique<TaintToleration>();
}

}  // namespace kubeloop::scheduler
