// Decides which mutants may run in a real bash on the host: those that only change what is sent to the cluster. Pure.
#pragma once
#include <string_view>
#include <vector>

#include "features/labs/mutants/operators.hpp"

namespace kubeloop::lab {

// Whether no command of the script can do something else to the host because an earlier one has failed, or has printed
// something else.
bool tolerates_mistakes(std::string_view script, const std::vector<ScriptStep>& steps);
// Whether `step` only changes the cluster or writes a manifest, and still does so after the edit.
bool stays_in_cluster(std::string_view script, const ScriptStep& step, const ScriptEdit& edit);

}  // namespace kubeloop::lab
