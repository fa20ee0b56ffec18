// Finds mistakes in the objects of Flux and Argo CD themselves. No CRD validates those here, and following them would
// pass over a misspelled key or name.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "features/manifests/find/deployers.hpp"
#include "scenario-runner/language/finding_rules.hpp"

namespace kubeloop::simulator {

// Gives `application` a mistake for a misspelled key or a wrong type, and an obstacle for a field that is not
// simulated.
void check_fields_of_deployer(const WrittenObject& deployer, Application& application);

// An error at the field with this JSON pointer. `text` continues the deployer's name.
FileFinding deployer_finding(const WrittenObject& deployer, const std::string& pointer, FindingRule rule,
                             const std::string& text, std::string remedy);
const nlohmann::json& field_of_deployer(const WrittenObject& deployer, const std::string& pointer);

// For an application that has a Secret which SOPS has encrypted: a finding if Flux is not told to decrypt it.
std::vector<FileFinding> missing_decryption(const Repository& repository, const Application& application);

// Those of `unknown` that none of the application's sources of variables has, if the repository has all these sources.
std::vector<FileFinding> undefined_flux_variables(const Repository& repository, const Application& application,
                                                  const std::set<std::string>& unknown);

// The line of the key with this JSON pointer, read from the file again. 0 if the object is not written with it there.
int line_of_deployer_field(const WrittenObject& deployer, const std::string& pointer);

}  // namespace kubeloop::simulator
