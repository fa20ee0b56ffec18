// Compares tolerations with taints, and reads the topology labels of nodes.
#include "libs/api/node_rules.hpp"

#include <algorithm>

namespace kubeloop::api {
namespace {

std::string topology_label(const Node& node, const char* beta, const char* stable) {
  const auto& labels = node.metadata.labels;
  auto it = labels.find(beta);
  if (it == labels.end()) it = labels.find(stable);
  return it == labels.end() ? "" : it->second;
}

}  // namespace

bool tolerates(const Toleration& toleration, const Taint& taint) {
  if (!toleration.effect.empty() && toleration.effect != taint.effect) return false;
  if (!toleration.key.empty() && toleration.key != taint.key) return false;
  if (toleration.operator_.empty() || toleration.operator_ == "Equal") return toleration.value == taint.value;
  return toleration.operator_ == "Exists";
}

bool is_tolerated(const Taint& taint, const std::vector<Toleration>& tolerations) {
  return std::ranges::any_of(tolerations, [&](const Toleration& toleration) { return tolerates(toleration, taint); });
}

std::string zone_key(const Node& node) {
  auto region = topology_label(node, "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region");
  auto zone = topology_label(node, "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone");
  if (region.empty() && zone.empty()) return "";
  // Labels cannot contain a zero byte, so the key is unique.
  return region + std::string(":\0:", 3) + zone;
}

bool may_restart_all(const PodSpec& spec) {
  const auto has_rule = [](const Container& container) {
    return std::ranges::any_of(container.restartPolicyRules,
                               [](const auto& rule) { return rule.action == "RestartAllContainers"; });
  };
  return std::ranges::any_of(spec.containers, has_rule) || std::ranges::any_of(spec.initContainers, has_rule);
}

std::vector<std::string> required_node_features(const PodSpec& spec) {
  if (may_restart_all(spec)) return {"RestartAllContainersOnContainerExits"};
  return {};
}

}  // namespace kubeloop::api
