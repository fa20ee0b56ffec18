// Runs the static pods of a node of a kubeadm cluster from their manifests alone, since the API server is one of them.
// A mirror pod, when there is one, is only where the status goes.
#pragma once
#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "kubelet-sim/kubelet/node/node_pods.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

// The pod that a mirror (static_pods.hpp) describes, with its defaults, or what is wrong with it. Pure.
std::expected<api::Pod, std::string> pod_of_manifest(nlohmann::json mirror, KubernetesRelease release);

class ManifestPods {
 public:
  using Report = std::function<void(const std::string& error)>;

  // `is_booting`: the node has just come up, and its first pods are found running.
  ManifestPods(NodeContext& context, NodePods& pods, bool is_booting)
      : context_(context), pods_(pods), is_booting_(is_booting) {}

  void start() { context_.tasks.spawn("manifests", keep()); }
  void set_files(const api::StringMap& files, const Report& report);
  void on_mirror(const NodePods::PodPtr& mirror, std::uint64_t revision);

 private:
  awaitable<void> keep();
  bool start_missing();
  bool can_be_found_running(const api::Pod& pod) const;

  NodeContext& context_;
  NodePods& pods_;
  bool is_booting_;
  std::map<std::string, api::Pod> wanted_;           // by identity
  std::map<std::string, NodePods::PodPtr> mirrors_;  // of those
  Signal changed_;
};

}  // namespace kubeloop::kubelet_sim
