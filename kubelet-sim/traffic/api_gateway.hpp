// Passes what containers send to the Service `kubernetes` on to the hub, with their own credentials and never with
// those of kubelet-sim (libs/api/container_requests.hpp).
#pragma once
#include "kubelet-sim/runtime/web_server.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::kubelet_sim::traffic {

// For ClusterNetwork::api_server. All arguments must outlive the requests that it gets.
WebHandler api_gateway(const Env& env, http::Transport& hub, TaskGroup& tasks);

}  // namespace kubeloop::kubelet_sim::traffic
