// The expressions that select devices: their one variable, `device`, and its values. Source:
// k8s.io/dynamic-resource-allocation/cel.
#pragma once
#include <expected>
#include <string>
#include <string_view>

#include "libs/api/views/devices.hpp"
#include "libs/cel/program.hpp"

namespace kubeloop::cel {

// `device.allowMultipleAllocations` exists only with `has_shared_devices` (DRAConsumableCapacity).
std::expected<Program, CompileError> compile_device_selector(std::string_view expression, bool has_shared_devices);

// The variable for such a program. It points to nothing outside itself.
Value device_value(const std::string& driver, const api::Device& device);

}  // namespace kubeloop::cel
