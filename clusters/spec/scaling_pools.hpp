// Turns the node pools that have a maximum into those of the scheduler's autoscaler, and gives it its permissions.
#pragma once
#include "clusters/spec/cluster_spec.hpp"
#include "libs/client/api_client.hpp"
#include "scheduler/autoscaling/scaling_pool.hpp"

namespace kubeloop::simulator {

// On the nodes of a pool that scales.
inline constexpr const char* kNodePoolLabel = "kubeloop.dev/node-pool";

// `pool.scaling` must be set. Its templates are like the nodes with which it begins.
scheduler::ScalingPool scaling_pool_of(const NodePool& pool);

// Lets the scheduler's user do what the autoscaler does. What exists already stays.
awaitable<Result<void>> authorize_autoscaler(http::Transport& hub);

}  // namespace kubeloop::simulator
