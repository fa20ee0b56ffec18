// Redaction can put a code where an image name needs digits: in a port, an IPv6 address or a digest.
#pragma once
#include <nlohmann/json.hpp>

namespace kubeloop::simulator {

// Makes such names in a redacted object valid, so that the kubelets accept them. Equal names stay equal.
void repair_redacted_images(nlohmann::json& object);

}  // namespace kubeloop::simulator
