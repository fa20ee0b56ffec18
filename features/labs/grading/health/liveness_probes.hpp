// Finds the liveness probes that a learner has added or changed. The kubelet acts on a wrong one only after its delay
// and several failures, so `keepHealthy: {afterRestart: true}` runs each at once. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"

namespace kubeloop::lab {

inline constexpr std::size_t kMaxTriedProbes = 20;

struct NewProbe {
  std::string node;
  std::string container;  // NAMESPACE/POD/CONTAINER
  std::string problem;    // what to say if it fails
};

// Those of ready pods, unless their namespace had the same request or command at the start.
std::vector<NewProbe> new_liveness_probes(const simulator::ClusterView& start, const simulator::ClusterView& now);

}  // namespace kubeloop::lab
