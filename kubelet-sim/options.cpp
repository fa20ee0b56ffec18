// The nodes that kubelet-sim begins with (Options in kubelet_sim.hpp).
#include <fmt/format.h>

#include "kubelet-sim/kubeadm_options.hpp"
#include "kubelet-sim/kubelet_sim.hpp"

namespace kubeloop::kubelet_sim {

std::string node_address(std::size_t number) {
  return fmt::format("172.18.{}.{}", number / 256, number % 256);
}

Options Options::with_nodes(int count) {
  std::vector<std::string> names;
  for (int i = 1; i <= count; ++i) names.push_back("node-" + std::to_string(i));
  return with_names(names);
}

Options Options::with_names(const std::vector<std::string>& names) {
  Options options;
  for (const auto& name : names) options.nodes.push_back({name, node_address(options.nodes.size() + 1)});
  return options;
}

void Options::add_control_plane(KubeadmOptions options) {
  constexpr const char* kRole = "node-role.kubernetes.io/control-plane";
  kubeadm = std::make_shared<const KubeadmOptions>(std::move(options));
  std::erase_if(nodes, [](const NodeProfile& node) { return node.name == kubeadm::kControlPlaneName; });
  for (auto& node : nodes) {
    node.role = NodeProfile::Role::kWorker;
    node.address.clear();
  }
  NodeProfile first{kubeadm::kControlPlaneName};
  first.role = NodeProfile::Role::kControlPlane;
  first.labels = {{kRole, ""}, {"node.kubernetes.io/exclude-from-external-load-balancers", ""}};
  first.taints.push_back({.key = kRole, .effect = "NoSchedule"});
  nodes.insert(nodes.begin(), std::move(first));
}

}  // namespace kubeloop::kubelet_sim
