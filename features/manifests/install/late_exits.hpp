// Finds the containers that are known to end some time after they have become ready, so that a diagnosis waits for
// that. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include "kubelet-sim/runtime/behaviour.hpp"

namespace kubeloop::simulator {

// Returns how long after its start the last container of a workload fails by its behaviour, or its script goes on after
// a `sleep`. Zero if none does so within an hour. A Job has zero, because the diagnosis waits for its end anyway.
Duration latest_exit(const nlohmann::json& manifest, const kubelet_sim::ImageRules& rules);

}  // namespace kubeloop::simulator
