// A simulated node (NodeProfile) and what its kubelet reports about it: the Node object that it registers, its status,
// and the patches that update them. Pure functions. Follows the kubelet's nodestatus/setters.go and
// kubelet_node_status.go (v1.35).
#pragma once
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "kubelet-sim/kubelet/node/node_health.hpp"
#include "kubelet-sim/runtime/runtime.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/api/views/node.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

inline constexpr const char* kContainerdVersion = "2.1.4";

// The machine of a node.
struct NodeProfile {
  std::string name;
  std::string address;  // InternalIP; if empty, derived from the position in the list of nodes
  // Pods may use all of it. Nothing is reserved, so that a node with 8Gi accepts pods of 8Gi in total.
  api::StringMap capacity = {{"cpu", "4"}, {"memory", "8Gi"}, {"pods", "110"}, {"ephemeral-storage", "100Gi"}};
  std::string served_at;           // "127.0.0.1:PORT": where its kubelet answers; "" = nowhere
  api::StringMap labels;           // in addition to those that every kubelet sets
  std::vector<api::Taint> taints;  // set at registration
  api::StringMap devices;          // by driver: the JSON list of them, as in a ResourceSlice
  // Somebody else has created its Node. The kubelet leaves labels and images as they are, and of the rest of the status
  // reports only `missing_facts`.
  bool is_adopted = false;
  std::vector<std::string> missing_facts;
  enum class Role { kPlain, kWorker, kControlPlane };  // the last two in a cluster as kubeadm makes it
  Role role = Role::kPlain;
  std::string kubelet_version = KubernetesRelease().build();
  api::StringMap whole_capacity;     // if its kubelet reserves a part, which is then missing from `capacity`
  std::string unsafe_sysctls;        // that its kubelet allows, with commas: "kernel.msg*,net.core.somaxconn"
  api::StringMap eviction_hard;      // by signal: "200Mi" or "10%"; empty: the defaults
  std::string server_configuration;  // JSON for /configz; "": it has no machine yet

  KubernetesRelease release() const { return nearest_release(kubelet_version); }
};

// A Node with this annotation and the value "none" is not adopted.
inline constexpr const char* kKubeletAnnotation = "kubeloop.dev/kubelet";
// Has NodeProfile::served_at.
inline constexpr const char* kServedAtAnnotation = "kubeloop.dev/served-at";

// The machine that a Node describes.
NodeProfile adopted_profile(const api::Node& node);

// The labels that every kubelet sets, and those of the profile.
api::StringMap node_labels(const NodeProfile& profile);

// What keeps the node from being Ready; "" = nothing.
std::string not_ready_message(const NodeHealth& health);
// The conditions MemoryPressure, DiskPressure, PIDPressure and Ready. If the status is the same as in `previous`, the
// transition time is kept.
std::vector<api::Condition> node_conditions(const std::vector<api::Condition>& previous, const std::string& not_ready,
                                            const NodeHealth& health, WallTime wall);

// The Node object to create, with labels, annotation, taints, and a status that is not Ready yet.
std::string node_object(const NodeProfile& profile, const std::map<std::string, CachedImage>& images, Instant now,
                        WallTime wall);

// The status without the conditions, as JSON: capacity, addresses, nodeInfo, and the images present at `now`.
std::string node_facts(const NodeProfile& profile, const std::map<std::string, CachedImage>& images, Instant now);

// The strategic merge patch for nodes/NAME/status: all conditions, and the facts that differ from `reported_facts` (""
// = nothing was reported yet).
std::string node_status_patch(const std::string& reported_facts, const std::string& facts,
                              const std::vector<api::Condition>& conditions);

// What somebody else has added to the capacity of the Node: extended resources, which the kubelet makes allocatable.
api::StringMap advertised_resources(const NodeProfile& profile, const api::Node& node);
// The patch for nodes/NAME/status that does so, and withdraws those that only `before` has.
std::string allocatable_patch(const api::StringMap& before, const api::StringMap& advertised);

// Derived from the name, so that the node keeps its identity when the process restarts.
std::string machine_id(const NodeProfile& profile);

// Whether anything except the heartbeat times differs.
bool have_conditions_changed(const std::vector<api::Condition>& before, const std::vector<api::Condition>& after);

// The patch that adds missing labels and the annotation to a node that is already registered; "" when nothing is
// missing.
std::string node_labels_patch(const NodeProfile& profile, const api::Node& node);

}  // namespace kubeloop::kubelet_sim
