// The pods of an informer by the node to which they are bound, so that a kubelet that starts need not look at all pods.
#pragma once
#include <algorithm>
#include <string>
#include <unordered_map>
#include <vector>

#include "kubelet-sim/runtime/pod_runtime.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::kubelet_sim {

class PodsByNode {
 public:
  // Takes every change of the informer. One of the two may be null.
  void note_change(const PodPtr& before, const PodPtr& after) {
    if (after) pods_[after->spec.nodeName].push_back(after);
    if (!before) return;
    auto& bound = pods_[before->spec.nodeName];
    std::erase(bound, before);
    if (bound.empty()) pods_.erase(before->spec.nodeName);
  }
  // In the order of the informer's keys.
  std::vector<PodPtr> on(const std::string& node) const {
    const auto found = pods_.find(node);
    auto bound = found == pods_.end() ? std::vector<PodPtr>() : found->second;
    std::ranges::sort(bound, {}, [](const PodPtr& pod) { return client::key_of(*pod); });
    return bound;
  }

 private:
  std::unordered_map<std::string, std::vector<PodPtr>> pods_;
};

}  // namespace kubeloop::kubelet_sim
