// The writes of the node lifecycle controller. Those to conditions and taints apply only to the node's revision, so
// that no heartbeat and no other taint is lost. Pure.
#pragma once
#include "controller-manager/controllers/node-lifecycle/node_plan.hpp"
#include "controller-manager/framework/effects.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::controller_manager {

// Sets the conditions of a silent node to Unknown; heartbeat times stay as they are.
Effects write_unknown(const api::Node& node, WallTime now);

Effects write_taints(const api::Node& node, const TaintChange& change, WallTime now);

// Sets Ready to False; phase and container states are unchanged, so the pod still appears as Running.
void mark_not_ready(const api::Pod& pod, WallTime now, Effects& effects);

}  // namespace kubeloop::controller_manager
