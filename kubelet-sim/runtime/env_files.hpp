// Environment variables that come from a file in an emptyDir (fileKeyRef).
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "kubelet-sim/runtime/pod_runtime.hpp"

namespace kubeloop::kubelet_sim {

// The value of `key` in lines like NAME='value'; "" if there is none. Nothing if a line up to there is invalid. Pure.
std::optional<std::string> env_file_value(std::string_view text, std::string_view key);

// Whether a variable has a source that the typed view lacks, which can only be a file.
bool has_file_variables(const api::Pod& pod);

// The value of the variable at `index` in the container's `env`; nothing if it is optional and absent, or does not come
// from a file. The error is the kubelet's.
std::expected<std::optional<std::string>, std::string> file_variable(const PodRuntime& pod,
                                                                     const api::Container& container,
                                                                     std::size_t index);
// The first of these errors; "" if there is none.
std::string file_variables_error(const PodRuntime& pod, const api::Container& container);

}  // namespace kubeloop::kubelet_sim
