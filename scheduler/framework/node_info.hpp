// A node with the pods on it (bound or assumed) and the sums of their requests, as filters and scores read it. A
// NodeInfo without a node object is a ghost: the node is unknown or deleted, but pods are still bound to it. Owned by
// the cache; copied for dry runs.
#pragma once
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "libs/api/views/node.hpp"
#include "scheduler/framework/pod_info.hpp"

namespace kubeloop::scheduler {

// A small number that a node keeps as long as it is in the cache. It indexes the arrays that hold data about all nodes.
using NodeSlot = std::uint32_t;

struct NodeInfo {
  explicit NodeInfo(std::string n) : name(std::move(n)) {}

  // The members that every decision reads come first, so that they take few cache lines.
  NodeSlot slot = 0;
  bool is_cordoned = false;
  std::span<const api::Taint> taints;  // of `node`
  ResourceAmounts allocatable;
  ResourceAmounts requested;           // sum of the pods' actual requests
  ResourceAmounts non_zero_requested;  // the same with defaults for missing requests
  std::vector<PodInfoPtr> pods;        // in order of arrival, but a removal moves the last pod into the gap
  std::set<HostPort> used_ports;

  // In a copy for a dry run: how its pods differ from those in the snapshot. A filter corrects by these what its
  // PreFilter has counted.
  struct Supposed {
    const PodInfo* pod;
    int change;  // 1: added, -1: removed
  };
  std::vector<Supposed> supposed;

  std::string name;
  std::shared_ptr<const api::Node> node;  // null for a ghost

  void set_node(std::shared_ptr<const api::Node> n);
  void add_pod(PodInfoPtr pod);
  // Returns false if the pod is not on this node.
  bool remove_pod(const std::string& uid);
  // Adds (1) or removes (-1) the pod in a dry run.
  void suppose(const PodInfoPtr& pod, int change);

  const api::StringMap& labels() const { return node->metadata.labels; }
};

}  // namespace kubeloop::scheduler
