// The table of providers. Sources: EKS's "Understand each phase of node updates", AKS's "Configure rolling upgrades",
// GKE's "Node upgrade strategies", and Karpenter's ValidatePodsDisruptable.
#include "features/scheduling/whatif/upgrade_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "controller-manager/framework/effects.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::string_view kDoNotDisrupt = "karpenter.sh/do-not-disrupt";
constexpr std::array<UpgradeRules, 5> kUpgradeRules = {{
    {"Karpenter", "karpenter.sh/nodepool", 1, std::nullopt, "", kDoNotDisrupt},
    {"EKS", "eks.amazonaws.com/nodegroup", 1, 15min, "ends the upgrade with PodEvictionFailure"},
    {"AKS", "kubernetes.azure.com/agentpool", 1, 30min, "ends the upgrade"},
    {"GKE", "cloud.google.com/gke-nodepool", 1, 1h, "removes the remaining pods in spite of their PDBs"},
    {"the provider", ""},  // any other
}};

}  // namespace

const UpgradeRules& upgrade_rules_of(Census& census, const std::string& node) {
  const auto view = census.objects("nodes").at("/" + node)->view<api::Node>().value();
  return *std::ranges::find_if(kUpgradeRules, [&view](const UpgradeRules& rules) {
    return rules.label.empty() || view->metadata.labels.contains(std::string(rules.label));
  });
}

std::string upgrade_blocker_of(Census& census, const std::string& node, const std::vector<Release>& releases) {
  const UpgradeRules& rules = upgrade_rules_of(census, node);
  if (rules.blocker.empty()) return "";
  const std::string annotation(rules.blocker);
  const auto blocks = [&annotation](const api::ObjectMeta& metadata) {
    return controller_manager::entry_of(metadata.annotations, annotation) == "true";
  };
  std::set<std::string> workloads;
  for (const Release& release : releases) {
    const diagnosis::Part written(release.written);
    if (written["spec"]["template"]["metadata"]["annotations"][annotation].text() == "true")
      workloads.insert(written.kind() + " " + names_in_dump(release.written));
  }
  std::string holder = blocks(census.objects("nodes").at("/" + node)->view<api::Node>().value()->metadata) ? "it" : "";
  for (const Census::Pod& pod : census.pods()) {
    if (!holder.empty() || !pod.counts || pod.view->spec.nodeName != node) continue;
    if (blocks(pod.view->metadata) || workloads.contains(pod.workload->name)) holder = "its pod " + pod.key();
  }
  if (holder.empty()) return "";
  return fmt::format("the upgrade does not finish: {} keeps the node {}, because {} has the annotation {}",
                     rules.provider, node, holder, annotation);
}

}  // namespace kubeloop::simulator
