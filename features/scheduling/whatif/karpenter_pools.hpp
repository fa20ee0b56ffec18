// Reads the NodePools of Karpenter in a dump, for the limits and the possible machines of its pools. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {

inline constexpr const char* kKarpenterPoolLabel = "karpenter.sh/nodepool";

// Karpenter's NodePools, by name. A pool of --apply replaces the dump's pool of that name.
std::map<std::string, const nlohmann::json*> karpenter_pools_in(const Dump& dump, const WhatIfQuestion& question);

// The zones that its requirements list; none if they list none.
std::vector<std::string> required_zones(const nlohmann::json& node_pool);

// Sets `pool.karpenter`, and takes the startup taints off its templates. `node_pool` is null JSON if the dump lacks the
// object, and `zones` are those of all nodes.
void describe_karpenter_pool(scheduler::ScalingPool& pool, const nlohmann::json& node_pool,
                             const std::set<std::string>& zones);

}  // namespace kubeloop::simulator
