// Takes the steps of `kubeadm init` and `kubeadm join` that write files, all at once and without an API server.
#include "features/toolbox/kubeadm/install.hpp"

#include "features/toolbox/kubeadm/addons.hpp"
#include "features/toolbox/kubeadm/objects.hpp"
#include "features/toolbox/kubeadm/package_database.hpp"
#include "features/toolbox/kubeadm/pki.hpp"
#include "features/toolbox/kubeadm/static_pods.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

// It names an endpoint, because only then can further control-plane nodes join.
Configuration planned_configuration(const std::string& node, const std::string& address, const ClusterPlan& plan) {
  Configuration configuration(node, address);
  configuration.cluster["controlPlaneEndpoint"] = plan.address;
  configuration.cluster["controlPlaneEndpoint"] = configuration.endpoint();
  configuration.cluster["kubernetesVersion"] = plan.release.version();
  configuration.cluster["networking"]["podSubnet"] = kPodSubnet;
  return configuration;
}

void install_control_plane(NodeDisk& disk, Pki& pki, const Configuration& configuration) {
  for (const auto& kind : certificate_kinds()) pki.create(kind);
  pki.create_token_keys();
  disk.write("/root/.kube/config", disk.read(kAdminKubeconfig), 0600);
  disk.make_folder("/var/lib/etcd")->mode = 0700;
  for (const char* component : kComponents)
    disk.write(manifest_path(component), manifest_text(component, configuration), 0600);
}

}  // namespace

Result<void> install_node(FileSystem& files, const NodeProfile& node, const ClusterPlan& plan, WallTime now) {
  const auto refusal = kubectl::refusal_of([&] {
    NodeDisk disk(files, now);
    const Configuration configuration = planned_configuration(node.name, node.address, plan);
    Pki pki(disk, configuration, plan);
    pki.backdating = std::chrono::days(7);  // the computer's clock may be ahead, and get corrected
    if (plan.has_keys()) disk.write(kNodeCaFile, plan.ca.certificate_pem);
    if (node.role == NodeProfile::Role::kControlPlane) install_control_plane(disk, pki, configuration);
    pki.write_kubelet_files(pki.kubelet_client(plan.ca), configuration.endpoint());
    write_first_packages(disk, plan.release);
    add_network_plugin_files(files);
  });
  if (refusal) return failure(500, "InternalError", "cannot set up the node " + node.name + ": " + refusal->message);
  return {};
}

std::vector<nlohmann::json> cluster_objects(const ClusterPlan& plan) {
  const Configuration configuration = planned_configuration(kControlPlaneName, plan.address, plan);
  std::vector<Json> objects;
  objects.push_back(admins_binding());
  const auto add = [&](const std::vector<Json>& more) { objects.insert(objects.end(), more.begin(), more.end()); };
  add(kubeadm_config_objects(configuration));
  add(kubelet_config_objects(configuration));
  add(bootstrap_objects(configuration, plan.ca.certificate_pem));
  for (const char* addon : {"kube-proxy", "coredns", "network"})
    add(addon_objects(addon, plan, configuration.version()));
  return objects;
}

}  // namespace kubeloop::kubelet_sim::kubeadm
