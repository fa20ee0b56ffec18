// Finds the parts of a dump's text without parsing them, and reads the header of a state. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <optional>
#include <string>
#include <string_view>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

// Otherwise it is YAML, whose documents may be JSON too.
bool is_json_dump(std::string_view text);

// If `rest` begins with the log of a container, as `kubectl cluster-info dump` prints it, removes that log.
bool skip_log_section(std::string_view& rest);

// The offset of the first zero byte that is not in such a log. A container may print any byte.
std::optional<std::size_t> find_zero_outside_logs(std::string_view text);

// Removes the object or array with which `rest` begins, and returns it. For anything else: all of `rest`.
std::string_view take_json_value(std::string_view& rest);

// Ignores members that are not those of a header. 400 for a format or release that this kubeloop does not read.
Result<void> take_header_member(const std::string& name, const nlohmann::json& value, StateHeader& header);

}  // namespace kubeloop::simulator
