// Checks the CEL expressions that select devices, by compiling them. Pure, and slow.
#pragma once
#include "apiserver/kinds/strategies/validation.hpp"

namespace kubeloop::apiserver {

// For a DeviceClass, a ResourceClaim or its template; other kinds have none. An update is not refused for selectors
// that it leaves as they were.
void validate_device_expressions(const ObjectWrite& write, FieldErrors& errors);

}  // namespace kubeloop::apiserver
