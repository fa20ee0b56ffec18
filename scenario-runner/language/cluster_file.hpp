// The file of `up --cluster-config`: the keys of a scenario's `cluster`, and `podPorts`. parse.cpp reads it.
#pragma once
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

// The result is complete only if `source` has no error afterwards.
Scenario read_cluster_file(Source& source);

}  // namespace kubeloop::simulator
