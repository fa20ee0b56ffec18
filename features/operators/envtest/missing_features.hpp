// Lets a suite start although its flags ask for APIs or feature gates that are not simulated. Suites often turn on more
// than their tests use, and envtest shows a server that exits only as a timeout. Pure.
#pragma once
#include <string>
#include <vector>

#include "libs/api/flags/given_flags.hpp"

namespace kubeloop::simulator {

// Takes those settings out of --runtime-config and --feature-gates, and returns a warning for each. Malformed settings
// stay, for the API server to refuse. The flag --kubernetes-version says for which release.
std::vector<std::string> drop_missing_features(api::GivenFlags& flags);

}  // namespace kubeloop::simulator
