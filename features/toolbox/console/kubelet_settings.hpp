// Checks the values of a kubelet's settings, and reads those of its server and of eviction. Pure functions, whose
// errors are in the words of the kubelet; "" means that there is none.
#pragma once
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "features/toolbox/console/service_setup.hpp"

namespace kubeloop::kubelet_sim {

// By name, without the dashes. Those that are not given have the value of their field in the configuration file.
using KubeletFlags = std::map<std::string, std::string>;

// For numbers out of their range and unknown words. `config` must have passed check_config_fields(); flags override it.
std::string kubelet_value_error(const nlohmann::json& config, const KubeletFlags& flags);

// Sets `ports` and `access`.
std::string read_server_settings(const KubeletFlags& flags, KubeletSetup& setup);
// Sets `eviction_hard`, and adds notes.
std::string read_eviction_settings(const KubeletFlags& flags, KubeletSetup& setup);

bool is_kubelet_switch_on(const KubeletFlags& flags, const std::string& name, bool otherwise);

}  // namespace kubeloop::kubelet_sim
