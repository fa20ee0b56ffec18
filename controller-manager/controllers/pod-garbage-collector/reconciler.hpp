// The pod garbage collector. Every 20 s it deletes the pods that no kubelet or controller will clean up: pods whose
// node is gone, surplus terminated pods, and terminating pods that were never bound or whose node is out of service.
// The functions that select them are pure. Source: Kubernetes' pod garbage collector.
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

using PodMap = std::map<std::string, std::shared_ptr<const api::Pod>>;
using NodeMap = std::map<std::string, std::shared_ptr<const api::Node>>;

// Nodes that pods are bound to but that do not exist, and since when they have been missing.
using MissingNodes = std::map<std::string, Instant>;

// Updates `known`: forgets nodes that are back or that no pod is bound to any more.
MissingNodes missing_nodes(const MissingNodes& known, const PodMap& pods, const NodeMap& nodes, Instant now);

// The keys of ended pods in excess of `threshold`: evicted ones first, then the oldest.
std::vector<std::string> surplus_ended(const PodMap& pods, int threshold);
// Pods that are being deleted but were never bound: no kubelet will remove them.
std::vector<std::string> unbound_terminating(const PodMap& pods);
// Pods that are being deleted on a node that is not ready and has the out-of-service taint.
std::vector<std::string> out_of_service(const PodMap& pods, const NodeMap& nodes);
// Pods bound to one of these nodes.
std::vector<std::string> bound_to(const PodMap& pods, const std::set<std::string>& nodes);

}  // namespace kubeloop::controller_manager
