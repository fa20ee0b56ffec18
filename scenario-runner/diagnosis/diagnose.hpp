// Diagnoses objects of a running cluster, for the step `diagnose` and for `kubeloop explain`.
#pragma once
#include <functional>
#include <optional>

#include "libs/client/api_client.hpp"
#include "scenario-runner/diagnosis/diagnosis.hpp"

namespace kubeloop::simulator {

struct Patient {
  nlohmann::json manifest;          // at least apiVersion, kind, name and, if it has one, its namespace
  std::optional<Status> refusal{};  // if the API server has not taken it
  bool may_be_gone = false;
};

// Whether there are rules for the built-in resource with this name.
bool can_diagnose(const std::string& plural);

namespace diagnosis {
class Evidence;
class Part;
}  // namespace diagnosis
// Adds to the diagnosis of an object, which is the stored one, or else its manifest.
using MoreRules = void (*)(diagnosis::Evidence& evidence, const diagnosis::Part& object, ObjectDiagnosis& out);

// Leaves out the objects that were accepted and for which there are no rules. Errors: those of the requests.
// Unless it `is_thorough`, some warnings are missing.
awaitable<Result<Diagnosis>> diagnose(client::ApiClient& client, const std::vector<Patient>& patients, WallTime now,
                                      bool is_thorough = true, MoreRules more_rules = nullptr);

// Returns the objects of a built-in resource as a JSON array. `space` is "" for a resource without namespaces.
using ListStored = std::function<nlohmann::json(const std::string& plural, const std::string& space)>;
// Returns the decisions about the object with this key, as an API server would.
using StoredDecisions = std::function<std::string(std::string_view key)>;
// The same rules on a recording: they get no log and no answer of a kubelet, so they may find less. Pure.
Diagnosis diagnose_stored(const ListStored& list_stored, const StoredDecisions& decisions,
                          const std::vector<Patient>& patients, WallTime now);

// Moves the causes that an entry or the annotation kubeloop.dev/ignore covers to their object's `ignored`, and warns
// about unknown rules in that annotation. Pure (ignored.cpp).
void ignore_findings(Diagnosis& found, const std::vector<Patient>& patients, std::vector<IgnoredFinding> entries);

// How long the probes and minReadySeconds of a manifest may take to show that something is wrong. Pure.
Duration reaction_time(const nlohmann::json& manifest);

}  // namespace kubeloop::simulator
