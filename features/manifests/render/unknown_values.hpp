// Values that a repository does not reveal: those that SOPS has encrypted, and Flux's variables. Pure.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

namespace kubeloop::simulator {

// For an object with the key `sops`: drops that key, and replaces each encrypted value. A Secret keeps its keys, and is
// marked as assumed.
void replace_encrypted_values(nlohmann::json& object);

// Replaces ${NAME} as Flux's postBuild does. A variable without a value or a default becomes kMadeUpValue, and is
// added to `unknown`.
void substitute_variables(nlohmann::json& object, const std::map<std::string, std::string>& variables,
                          std::set<std::string>& unknown);

// Gives made-up values the form that their fields need, such as a number or an address. Returns the JSON pointers of
// all values that are made up, wholly or in part.
std::vector<std::string> fit_made_up_values(nlohmann::json& object);

}  // namespace kubeloop::simulator
