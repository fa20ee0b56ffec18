// The files that make a machine a node: those that kubeadm writes (the data is in node.files), the cgroups of the pods,
// and the logs of the containers in /var/log. Also finds the containers of a node for the console's commands.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "kubelet-sim/runtime/runtime.hpp"

namespace kubeloop::kubelet_sim {

// Adds them to the root folder of the node. /var/log/pods and /var/log/containers show what `runtime` has whenever
// somebody looks, so it must outlive those who do.
void add_node_files(File& root, const NodeProfile& node, const Runtime& runtime);

// Adds those of security.files.
void add_security_files(File& root);

// One instance of a container on a node. A copy, which stays valid while a process waits.
struct NodeContainer {
  std::string namespace_, pod, pod_identity, sandbox_id;
  std::string name;
  ContainerRecord record;

  // Without "containerd://".
  std::string id() const { return record.id.substr(record.id.rfind('/') + 1); }
  // /var/log/pods/NAMESPACE_POD_UID/CONTAINER/ATTEMPT.log
  std::string log_path() const;
};

// Also those that have ended, unless `crictl rm` has removed them. The newest comes first.
std::vector<NodeContainer> containers_on(const Runtime& runtime, const std::string& node);

struct EmbeddedNodeFiles {
  std::string_view name;
  std::string_view text;
};

// The texts of node.files and security.files. cmake/embed_tables.cmake generates this function.
const std::vector<EmbeddedNodeFiles>& embedded_node_files();

}  // namespace kubeloop::kubelet_sim
