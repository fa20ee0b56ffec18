// The state of the cluster that one scheduling decision reads: the nodes in search order, indexes over their labels,
// images and pods, and the other objects. Part of the cache, valid until the cache changes; that cannot happen during a
// decision, because a decision never waits. The Nominator tracks which pending pods are nominated to which node.
#pragma once
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/time.hpp"
#include "scheduler/framework/cluster_objects.hpp"
#include "scheduler/framework/node_labels.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::scheduler {

// Pending pods that have been nominated to a node (status.nominatedNodeName). Filters count them as if they were
// already there. Owned by the scheduling queue.
class Nominator {
 public:
  // Nominates the pod to `node`, replacing an earlier nomination; "" removes it.
  void set(const PodInfoPtr& pod, const std::string& node) {
    remove(pod->uid());
    if (node.empty()) return;
    by_node_[node].push_back(pod);
    node_of_[pod->uid()] = node;
  }
  void remove(const std::string& uid) {
    auto it = node_of_.find(uid);
    if (it == node_of_.end()) return;
    auto& pods = by_node_[it->second];
    std::erase_if(pods, [&](const PodInfoPtr& pod) { return pod->uid() == uid; });
    if (pods.empty()) by_node_.erase(it->second);
    node_of_.erase(it);
  }
  // The pods nominated to the node, in order of nomination; null if there are none.
  const std::vector<PodInfoPtr>* pods_of(const std::string& node) const {
    if (by_node_.empty()) return nullptr;
    auto it = by_node_.find(node);
    return it == by_node_.end() ? nullptr : &it->second;
  }
  const std::map<std::string, std::vector<PodInfoPtr>>& by_node() const { return by_node_; }
  // "" if the pod is not nominated.
  std::string node_of(const std::string& uid) const {
    auto it = node_of_.find(uid);
    return it == node_of_.end() ? "" : it->second;
  }

 private:
  std::map<std::string, std::vector<PodInfoPtr>> by_node_;
  std::map<std::string, std::string> node_of_;  // uid -> node
};

// An image that some nodes have.
struct ImageState {
  std::int64_t size_bytes = 0;  // as first reported
  std::size_t node_count = 0;
  std::vector<bool> by_slot;

  bool is_on(NodeSlot slot) const { return slot < by_slot.size() && by_slot[slot]; }
};

struct Snapshot {
  std::vector<const NodeInfo*> nodes;                   // in search order; never ghosts
  std::map<std::string_view, const NodeInfo*> by_name;  // the same nodes by name
  const Nominator* nominator = nullptr;                 // null if no pod is nominated
  NodeLabels labels;
  PodIndex pods;
  std::map<std::string, ImageState> images;
  ClusterObjects objects;
  std::map<std::string, VolumePlan> assumed_volumes;  // by the uid of an assumed pod
  std::map<std::string, DevicePlan> assumed_devices;  // the same; `objects` counts these devices as held
  WallTime now{};                                     // of the last attempt or check of a binding

  const NodeInfo* find(std::string_view name) const {
    auto it = by_name.find(name);
    return it == by_name.end() ? nullptr : it->second;
  }
};

}  // namespace kubeloop::scheduler
