// NodeDeclaredFeatures: keeps a pod off the nodes whose kubelet lacks a feature that the pod needs
// (status.declaredFeatures). The only such feature that a valid pod can need is the restart of all its containers.
#include <algorithm>

#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class NodeDeclaredFeatures final : public Plugin, public PreFilterPlugin, public FilterPlugin, public RequeuePlugin {
 public:
  std::string_view name() const override { return "NodeDeclaredFeatures"; }

  PreFilterResult pre_filter(CycleState& state, const PodInfo& pod, const Snapshot&) const override {
    const auto& spec = pod.pod->spec;
    if (!restarts_all(spec.containers) && !restarts_all(spec.initContainers)) return PluginStatus::skip();
    state.put(NeededFeature{"RestartAllContainersOnContainerExits"});
    return PluginStatus::success();
  }

  PluginStatus filter(const CycleState& state, const PodInfo&, const NodeInfo& node) const override {
    const auto* needed = state.find<NeededFeature>();
    if (needed == nullptr) return missing_state("PreFilter", name());
    if (std::ranges::count(node.node->status.declaredFeatures, needed->name) == 0) return rejection_;
    return PluginStatus::success();
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {{EventSource::kNode, action::kAdd | action::kUpdateNodeFeatures}};
    return kInterests;
  }

  bool is_worth_retrying(const PodInfo&, const ClusterEvent&) const override { return true; }

 private:
  struct NeededFeature {
    std::string_view name;
  };

  static bool restarts_all(const std::vector<api::Container>& containers) {
    return std::ranges::any_of(containers, [](const api::Container& container) {
      const auto& rules = container.restartPolicyRules;
      return std::ranges::count(rules, "RestartAllContainers", &api::ContainerRestartRule::action) > 0;
    });
  }

  const PluginStatus rejection_ = PluginStatus::unresolvable("node(s) didn't match Pod's required features");
};

template <>
std::unique_ptr<Plugin> make_plugin<NodeDeclaredFeatures>(const PluginArgs&) {
  return std::make_unique<NodeDeclaredFeatures>();
}

}  // namespace kubeloop::scheduler
