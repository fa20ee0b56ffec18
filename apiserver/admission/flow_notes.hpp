// Tells the flow log who has changed or refused an object in admission. Each note is a stage without a duration:
//   admission/changed   data {"plugin","rule","changes":["+ spec.containers[1]: ...", ...]}
//   admission/refused   data {"plugin","rule","message"}
//   admission/ignored   the same, for a failure that the failure policy lets pass
//   admission/warned    the same, for a policy that only warns
// `rule` names the webhook or policy, and is left out for a plugin that has no rules.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/admission/plugins.hpp"

namespace kubeloop::apiserver {

// What differs, as a few short lines: "+ PATH: VALUE", "- PATH", "~ PATH: OLD -> NEW". Pure.
std::vector<std::string> small_diff(const nlohmann::json& before, const nlohmann::json& after, bool shows_values);

// The values of a Secret are not shown.
void note_change(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin, std::string_view rule,
                 const nlohmann::json& before, const nlohmann::json& after);
// The chain calls this for every plugin that refuses, with attributes.refusing_rule.
void note_refusal(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin, const Status& status);
void note_warning(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin, std::string_view rule,
                  std::string_view message);
void note_ignored_failure(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin,
                          std::string_view rule, std::string_view message);

}  // namespace kubeloop::apiserver
