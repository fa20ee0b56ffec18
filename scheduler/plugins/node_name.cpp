// NodeName: a pod with spec.nodeName fits only on that node. Such pods are already bound, so this rarely matters.
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class NodeName final : public Plugin, public FilterPlugin, public RequeuePlugin {
 public:
  std::string_view name() const override { return "NodeName"; }

  bool passes_open_nodes(const PodInfo& pod) const override { return pod.pod->spec.nodeName.empty(); }

  PluginStatus filter(const CycleState&, const PodInfo& pod, const NodeInfo& node) const override {
    const auto& wanted = pod.pod->spec.nodeName;
    if (wanted.empty() || wanted == node.name) return PluginStatus::success();
    return PluginStatus::unresolvable("node(s) didn't match the requested node name");
  }

  std::span<const EventInterest> interests() const override {
    static constexpr EventInterest kInterests[] = {{EventSource::kNode, action::kAdd}};
    return kInterests;
  }
  bool is_worth_retrying(const PodInfo&, const ClusterEvent&) const override { return true; }
};

template <>
std::unique_ptr<Plugin> make_plugin<NodeName>(const PluginArgs&) {
  return std::make_unique<NodeName>();
}

}  // namespace kubeloop::scheduler
