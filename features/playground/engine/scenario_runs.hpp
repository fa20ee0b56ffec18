// Runs scenarios for the page. One that the user has written is linted first, as by `kubeloop run`.
#pragma once
#include <nlohmann/json.hpp>

#include "libs/base/result.hpp"

namespace kubeloop::playground {

// The report, as HTML or JSON, of the scenarios that the call has in `text`, `names` and `question`.
Result<nlohmann::json> run_scenarios(const nlohmann::json& call);
// What the editor shows for the call's `text`. features/playground/page/types.js describes it as Trial.
Result<nlohmann::json> try_scenario(const nlohmann::json& call);

}  // namespace kubeloop::playground
