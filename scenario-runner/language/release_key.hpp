// The key "kubernetesVersion" of scenarios, cluster files and labs.
#pragma once
#include <optional>

#include "libs/base/kubernetes_release.hpp"
#include "scenario-runner/language/fields.hpp"

namespace kubeloop::simulator {

// Nothing if the key is missing, or has an error, which is reported.
std::optional<KubernetesRelease> parse_release_key(Source& source, Fields& fields);

}  // namespace kubeloop::simulator
