// Plays the drivers of a node's devices: publishes a ResourceSlice for each, and a DeviceClass with the driver's name.
#pragma once
#include <string>

#include "kubelet-sim/kubelet/node/node_context.hpp"

namespace kubeloop::kubelet_sim {

// Creates what is missing, and tries until the API server has all of it. The node owns its slices.
awaitable<void> publish_devices(const NodeContext* context, std::string node_uid);

}  // namespace kubeloop::kubelet_sim
