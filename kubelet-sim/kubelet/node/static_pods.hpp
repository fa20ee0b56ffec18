// The static pods of one running node: the manifests that lie on the node itself, not at the API server. For each it
// keeps a mirror pod there, so that people can see it. The containers belong to the manifest: they live on when
// somebody deletes the mirror. Follows the kubelet's config/file.go and pod/mirror_client.go (v1.35).
#pragma once
#include <map>
#include <string>

#include "kubelet-sim/kubelet/node/manifest_pods.hpp"
#include "kubelet-sim/kubelet/node/node_context.hpp"
#include "kubelet-sim/kubelet/node/node_pods.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::kubelet_sim {

// A ConfigMap in kube-system with this label is the folder /etc/kubernetes/manifests of the node that the label names:
// each key is a file.
inline constexpr const char* kManifestsLabel = "kubeloop.dev/manifests-of";

// The mirror pods for these files, by name. Files that are not a pod are left out, with a message in `errors`. Pure.
std::map<std::string, nlohmann::json> mirror_pods(const api::StringMap& files, const api::Node& node, WallTime now,
                                                  std::vector<std::string>& errors);

class StaticPods {
 public:
  StaticPods(NodeContext& context, NodePods& pods) : context_(context), pods_(pods) {}

  // `is_booting`: as for ManifestPods.
  void start(bool is_booting);
  void set_node(std::shared_ptr<const api::Node> node);
  // Takes the files that lie on the node now. `report` gets each of their mistakes once.
  using Report = std::function<void(const std::string& error)>;
  void set_files(api::StringMap files, Report report);
  // Takes a change of a mirror pod from the watch.
  void on_mirror(const NodePods::PodPtr& before, const NodePods::PodPtr& after, std::uint64_t revision);

 private:
  using Mirrors = std::map<std::string, nlohmann::json>;

  awaitable<void> keep();
  awaitable<bool> sync();
  awaitable<bool> remove(NodePods::PodPtr mirror);
  void report_once(const std::string& error);

  NodeContext& context_;
  NodePods& pods_;
  std::shared_ptr<const api::Node> node_;
  api::StringMap files_;
  std::shared_ptr<const Mirrors> wanted_;  // made from `files_` and `node_`; null after a change of these
  std::optional<ManifestPods> own_;  // without it, a pod starts when it has a mirror
  Report report_;
  std::set<std::string> reported_;
  std::map<std::string, NodePods::PodPtr> mirrors_;  // by namespace/name: those at the API server
  Signal changed_;
};

}  // namespace kubeloop::kubelet_sim
