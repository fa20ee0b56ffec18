// DynamicResources: kubeloop allocates no devices, so a pod with resource claims stays Pending with a message that says
// so. For other pods it does what upstream's plugin does: it scores 0, and adds its part to the message when no node
// fits. That part is "not found" if an earlier PreFilter rejected the pod, as in Kubernetes 1.34 and later.
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {

class DynamicResources final : public Plugin, public PreFilterPlugin, public PostFilterPlugin, public ScorePlugin {
 public:
  std::string_view name() const override { return "DynamicResources"; }

  PreFilterResult pre_filter(CycleState& state, const PodInfo& pod, const Snapshot&) const override {
    state.put(Claims());
    if (pod.pod->spec.resourceClaims.empty()) return PluginStatus::skip();
    return PluginStatus::unresolvable(
        "pod has resource claims, and kubeloop does not implement dynamic resource allocation");
  }

  PostFilterResult post_filter(const PostFilterInput& input) const override {
    PostFilterResult result;
    result.status = input.state.find<Claims>() == nullptr ? PluginStatus::error("not found")
                                                          : PluginStatus::unschedulable("no new claims to deallocate");
    return result;
  }

  PluginStatus score(const CycleState&, const ScoreInput&, std::span<std::int64_t>) const override {
    return PluginStatus::success();
  }

 private:
  struct Claims {};
};

template <>
std::unique_ptr<Plugin> make_plugin<DynamicResources>(const PluginArgs&) {
  return std::make_unique<DynamicResources>();
}

}  // namespace kubeloop::scheduler
