// NodeDeclaredFeatures: keeps a pod off the nodes whose kubelet lacks a feature that the pod needs
// (status.declaredFeatures).
#include <algorithm>

#include "libs/api/node_rules.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class NodeDeclaredFeatures final : public Plugin, public PreFilterPlugin, public FilterPlugin, public RequeuePlugin {
 public:
  std::string_view name() const override { return "NodeDeclaredFeatures"; }

  PreFilterResult pre_filter(CycleState& state, const PodInfo& pod, const Snapshot&) const override {
    NeededFeatures needed{api::required_node_features(pod.pod->spec)};
    if (needed.names.empty()) return PluginStatus::skip();
    state.put(std::move(needed));
    return PluginStatus::success();
  }

  PluginStatus filter(const CycleState& state, const PodInfo&, const NodeInfo& node) const override {
    const auto* needed = state.find<NeededFeatures>();
    if (needed == nullptr) return missing_state("PreFilter", name());
    for (const auto& feature : needed->names) {
      if (std::ranges::count(node.node->status.declaredFeatures, feature) == 0) return rejection_;
    }
    return PluginStatus::success();
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {{EventSource::kNode, action::kAdd | action::kUpdateNodeFeatures}};
    return kInterests;
  }

  bool is_worth_retrying(const PodInfo&, const ClusterEvent&) const override { return true; }

 private:
  struct NeededFeatures {
    std::vector<std::string> names;
  };

  const PluginStatus rejection_ = PluginStatus::unresolvable("node(s) didn't match Pod's required features");
};

template <>
std::unique_ptr<Plugin> make_plugin<NodeDeclaredFeatures>(const PluginArgs&) {
  return std::make_unique<NodeDeclaredFeatures>();
}

}  // namespace kubeloop::scheduler
