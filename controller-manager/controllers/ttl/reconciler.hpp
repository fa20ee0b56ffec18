// The TTL controller: annotates every node with how long its kubelet may cache Secrets and ConfigMaps; the more nodes,
// the longer. Source: Kubernetes' TTL controller.
#pragma once
#include <cstddef>
#include <string>

namespace kubeloop::controller_manager {

// The TTL rises in steps with the number of nodes. The ranges of neighbouring steps overlap, so that adding and
// removing one node does not change the TTL back and forth. Returns the step for `nodes` nodes if the current one is
// `step`. Pure.
std::size_t next_ttl_step(std::size_t step, int nodes);
// The annotation's value at that step, in seconds.
std::string ttl_seconds(std::size_t step);

}  // namespace kubeloop::controller_manager
