// Checks a configuration file of the kubelet or kubeadm as their decoders do. Pure.
#pragma once
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

namespace kubeloop::kubelet_sim {

struct ConfigFindings {
  std::string error;    // about a value of the wrong type
  std::string unknown;  // "strict decoding error: unknown field ...", which most commands only warn about
};

// `kind` is one of config_schemas.hpp.
ConfigFindings check_config_fields(const std::string& kind, const nlohmann::json& document);

}  // namespace kubeloop::kubelet_sim
