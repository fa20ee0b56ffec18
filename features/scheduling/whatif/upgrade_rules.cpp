// The table of providers. Sources: EKS's "Understand each phase of node updates", AKS's "Configure rolling upgrades"
// and AgentPoolUpgradeSettings, GKE's "Node upgrade strategies", and Karpenter's NewCandidate.
#include "features/scheduling/whatif/upgrade_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller-manager/framework/effects.hpp"
#include "features/scheduling/whatif/karpenter_pools.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {
namespace {

using controller_manager::entry_of;
using diagnosis::Part;

constexpr std::array<UpgradeRules, 5> kUpgradeRules = {{
    {"Karpenter", kKarpenterPoolLabel, 1, std::nullopt, "", kDoNotDisruptAnnotation},
    {"EKS", "eks.amazonaws.com/nodegroup", 1, 15min, "ends the upgrade with PodEvictionFailure", "", true},
    {"AKS", "kubernetes.azure.com/agentpool", 1, 30min, "ends the upgrade", "", false, 10},
    {"GKE", "cloud.google.com/gke-nodepool", 1, 1h, "removes the remaining pods in spite of their PDBs"},
    {"the provider", ""},  // any other
}};

auto node_named(Census& census, const std::string& node) {
  return census.objects("nodes").at("/" + node)->view<api::Node>().value();
}

// The value of the annotation that the pod has, or would have got from the template of its workload.
std::string protection_of(const Census::Pod& pod, const std::vector<Release>& releases) {
  if (auto own = entry_of(pod.view->metadata.annotations, kDoNotDisruptAnnotation); !own.empty()) return own;
  for (const Release& release : releases) {
    const Part written(release.written);
    if (written.kind() + " " + names_in_dump(release.written) == pod.workload->name)
      return written["spec"]["template"]["metadata"]["annotations"][kDoNotDisruptAnnotation].text();
  }
  const auto& workload = pod.workload->object;
  return workload ? Part(workload->document())["metadata"]["annotations"][kProtectsPodsAnnotation].text() : "";
}

// Such a pod is replaced on the node that it has just left.
bool returns_to_cordoned_node(const Census::Pod& pod) {
  const auto tolerates_all = [](const api::Toleration& one) {
    return one.key.empty() && one.operator_ == "Exists" && (one.effect.empty() || one.effect == "NoSchedule");
  };
  return pod.workload->object && pod.workload->plural != "daemonsets" &&
         std::ranges::any_of(pod.view->spec.tolerations, tolerates_all);
}

}  // namespace

GracePeriods grace_periods_of(const Dump& dump) {
  GracePeriods periods;
  for (const nlohmann::json& object : dump.objects) {
    if (!is_karpenter_pool(object)) continue;
    const Part pool(object);
    if (const auto period = parse_go_duration(pool["spec"]["template"]["spec"]["terminationGracePeriod"].text()))
      periods[pool.name()] = *period;
  }
  return periods;
}

UpgradeRules upgrade_rules_of(Census& census, const std::string& node, const GracePeriods& periods) {
  const auto view = node_named(census, node);
  UpgradeRules rules = *std::ranges::find_if(kUpgradeRules, [&view](const UpgradeRules& one) {
    return one.label.empty() || view->metadata.labels.contains(std::string(one.label));
  });
  if (const auto period = periods.find(entry_of(view->metadata.labels, kKarpenterPoolLabel)); period != periods.end())
    rules.drain_limit = period->second;
  return rules;
}

UpgradeObstacles upgrade_obstacles_of(Census& census, const std::string& node, const UpgradeRules& rules,
                                      const std::vector<Release>& releases) {
  UpgradeObstacles found;
  const bool heeds_pods = !rules.blocker.empty() && !rules.drain_limit;
  const std::string own = entry_of(node_named(census, node)->metadata.annotations, kDoNotDisruptAnnotation);
  std::string holder = !rules.blocker.empty() && own == "true" ? "it" : "";
  for (const Census::Pod& pod : census.pods()) {
    if (!pod.counts || pod.view->spec.nodeName != node) continue;
    const std::string protection = heeds_pods ? protection_of(pod, releases) : "";
    if (protection == "true" && holder.empty()) holder = "its pod " + pod.key();
    if (parse_go_duration(protection).value_or(Duration()) > Duration())
      found.doubts.push_back(fmt::format("{}: {} keeps the node of each of its pods until that has run for {}",
                                         pod.workload->name, rules.provider, protection));
    if (rules.cordons_all && returns_to_cordoned_node(pod))
      found.doubts.push_back(fmt::format("{}: it tolerates every taint, so its pods can come back to a drained node, "
                                         "and {} then {}",
                                         pod.workload->name, rules.provider, rules.at_limit));
  }
  if (!holder.empty())
    found.blocker = fmt::format("the upgrade does not finish: {} keeps the node {}, because {} has the annotation {}",
                                rules.provider, node, holder, rules.blocker);
  return found;
}

}  // namespace kubeloop::simulator
