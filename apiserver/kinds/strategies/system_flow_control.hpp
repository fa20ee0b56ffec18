// The FlowSchemas and PriorityLevelConfigurations that a fresh API server holds. Pure. Source:
// k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap.
#pragma once
#include <vector>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

struct NamedSpec {
  const char* name;
  Json spec;
};

std::vector<NamedSpec> system_priority_levels();
std::vector<NamedSpec> system_flow_schemas();

}  // namespace kubeloop::apiserver
