// All plugins, in the order in which they run by default, with the weight of their score. The last column names the
// extension points at which only upstream's plugin has work to do. To add a plugin: a file in plugins/ and a line here.
#include "scheduler/framework/profile.hpp"

#define KUBELOOP_PLUGINS(PLUGIN)                                         \
  PLUGIN(SchedulingGates, 0)                                             \
  PLUGIN(PrioritySort, 0)                                                \
  PLUGIN(NodeUnschedulable, 0)                                           \
  PLUGIN(NodeName, 0)                                                    \
  PLUGIN(TaintToleration, 3, "preScore")                                 \
  PLUGIN(NodeAffinity, 2)                                                \
  PLUGIN(NodePorts, 0)                                                   \
  PLUGIN(NodeResourcesFit, 1, "preFilter", "preScore", "placementScore") \
  PLUGIN(VolumeRestrictions, 0)                                          \
  PLUGIN(NodeVolumeLimits, 0)                                            \
  PLUGIN(VolumeBinding, 0, "preScore", "score")                          \
  PLUGIN(VolumeZone, 0)                                                  \
  PLUGIN(PodTopologySpread, 2)                                           \
  PLUGIN(InterPodAffinity, 2)                                            \
  PLUGIN(DynamicResources, 2)                                            \
  PLUGIN(DefaultPreemption, 0, "preEnqueue")                             \
  PLUGIN(NodeResourcesBalancedAllocation, 1)                             \
  PLUGIN(ImageLocality, 1)                                               \
  PLUGIN(DefaultBinder, 0)                                               \
  PLUGIN(NodeDeclaredFeatures, 0)

namespace kubeloop::scheduler {

#define KUBELOOP_DECLARE(name, ...) \
  class name;                       \
  template <>                       \
  std::unique_ptr<Plugin> make_plugin<name>(const PluginArgs&);
KUBELOOP_PLUGINS(KUBELOOP_DECLARE)

const std::vector<KnownPlugin>& known_plugins() {
#define KUBELOOP_LIST(name, weight, ...) {#name, weight, &make_plugin<name>, {__VA_ARGS__}},
  static const std::vector<KnownPlugin> kPlugins = {KUBELOOP_PLUGINS(KUBELOOP_LIST)};
  return kPlugins;
}

std::vector<std::string> plugin_names() {
  std::vector<std::string> names;
  for (const auto& plugin : known_plugins()) names.emplace_back(plugin.name);
  return names;
}

bool is_default_plugin(std::string_view name, const api::FeatureGates& gates) {
  return name != "NodeDeclaredFeatures" || gates.is_on("NodeDeclaredFeatures");
}

}  // namespace kubeloop::scheduler
