// The step `kubectl` of scenarios: the members of KubectlSteps.
#pragma once
#include "scenario-runner/language/kubectl_step.hpp"
#include "scenario-runner/steps/kubectl.hpp"

namespace kubeloop::simulator {

// parse_kubectl.cpp
Step parse_kubectl_step(Source& source, const nlohmann::json& value, const std::string& pointer);
std::vector<KubectlPath> paths_of_kubectl_step(const nlohmann::json& value);
Result<Step> step_of_typed_kubectl(const std::vector<std::string>& command, nlohmann::json& written);
// run_kubectl.cpp
awaitable<KubectlOutcome> run_kubectl_step(KubectlSession& session, const KubectlStep& step);

}  // namespace kubeloop::simulator
