// What a kubelet asks of the operating system of its node, which the toolbox provides (its class Machine). A machine
// exists from the first look at the node's files on. From then on it decides whether the kubelet works, and which
// static pods it has. In a build without the toolbox, a node has only a disk for hostPath and local volumes.
#pragma once
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "kubelet-sim/runtime/runtime.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::kubelet_sim {

class KubeletServer;

class NodeMachine {
 public:
  NodeMachine(const NodeProfile& profile, std::shared_ptr<Container> own) : node(profile), system(std::move(own)) {}
  virtual ~NodeMachine() = default;

  // Ends all its processes and timers for good.
  virtual void power_off() = 0;
  virtual nlohmann::json saved(bool with_services) const = 0;
  // A hash of saved(), without the journal; 0 if there is nothing to save.
  virtual std::uint64_t hash_of_state(bool with_services, std::size_t& visited) const = 0;
  virtual std::uint64_t last_journal_number() const = 0;  // 0 if the journal is empty

  // Both take effect with the next turn of the event loop.
  virtual void start_kubelet() = 0;
  virtual void stop_kubelet() = 0;
  virtual int kubelet_pid() const = 0;  // of the last attempt to start it
  virtual bool does_kubelet_work() const = 0;
  virtual bool does_kubelet_run() const = 0;  // even if it does not reach the API server
  // The node as its kubelet presents it, by the settings and the version with which that has started.
  virtual NodeProfile as_set_up(NodeProfile machine) const = 0;
  virtual void log_kubelet_error(std::string_view what, std::string_view error) = 0;

  // Whether /etc/cni/net.d has a configuration. Watches it until the next change.
  virtual bool has_network_plugin() = 0;
  // The files in staticPodPath by path, and that of --manifest-url by its URL. Watches them until the next change.
  virtual api::StringMap manifests() = 0;
  // Writes what has changed in the node's ConfigMap (node/static_pods.hpp) to /etc/kubernetes/manifests.
  virtual void copy_manifests(const api::StringMap& files) = 0;

  const NodeProfile& node;
  const std::shared_ptr<Container> system;  // the processes and files of the node itself
  bool lacks_serving_certificate = false;   // its kubelet waits for one, so nobody gets logs or runs commands
};

struct MachineBoot {
  const Env& env;
  WallTime at;                                 // the services start as if that had happened then
  std::optional<WallTime> kubelet_stopped_at;  // absent: it is not stopped
  const nlohmann::json& saved;                 // NodeMachine::saved() of the last run, or null
  std::function<NodeMachine*(const std::string& name_or_address)> find_machine;  // null: there is no such node
  KubeletServer* kubelet_server = nullptr;
};

// Both members are null in a build without the toolbox.
struct NodeMachines {
  // `node` and `runtime` must outlive the machine. `on_change` is called from a timer, never from a simulated process,
  // when does_kubelet_work() or manifests() may have changed.
  std::shared_ptr<NodeMachine> (*make)(const NodeProfile& node, Runtime& runtime,
                                       std::function<void()> on_change) = nullptr;
  // Gives it its files and programs, for a node of kubeadm also those that kubeadm leaves, and starts its services.
  void (*boot)(NodeMachine& machine, const MachineBoot& boot) = nullptr;
};

inline NodeMachines& node_machines() {
  static NodeMachines machines;
  return machines;
}

}  // namespace kubeloop::kubelet_sim
