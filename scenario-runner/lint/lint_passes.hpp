// Declares the passes of lint, in the order in which lint_scenario.cpp runs them. Each pass checks one aspect of the
// parsed YAML document, reports to the Source, and is in the .cpp file with its name. Passes that can be wrong
// (existence, selectors, purpose) only warn. Pure, except that they read the manifest files that a scenario names.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

#include "scenario-runner/language/document_parts.hpp"
#include "scenario-runner/language/source.hpp"
#include "scenario-runner/lint/inventory.hpp"

namespace kubeloop::simulator {

// The schema of the release that a scenario names. The newest one for a file that cannot know its cluster's: checks, or
// a scenario on an imported cluster (manifests.cpp).
const api::Schema& schema_of(const Source& source);
// Reports a kind that only another release has, and returns whether it is one.
bool report_kind_of_other_release(Source& source, const std::string& pointer, const std::string& api_version,
                                  const std::string& kind);

// Manifests, in the file and in files that it names: they must fit the schema of their kind and pass the API server's
// own validation. Warns of fields that this scheduler ignores.
void check_manifests(Source& source);
// The errors in one manifest of a built-in kind.
std::vector<LintFinding> lint_manifest(const nlohmann::json& manifest);

// What steps and checks expect of objects: the kind must exist, the fields of a partial match must be fields of the
// kind, a condition must be one that the kind can have, and only what can be scaled may be scaled.
void check_expectations(Source& source);

// Selectors that match nothing: those of Services and PodDisruptionBudgets, and those of steps that count pods.
void check_selectors(Source& source, const Inventory& inventory);
// The selector of a workload must match the labels of its own pod template.
void check_own_template(Source& source, const std::string& pointer, const std::string& kind,
                        const nlohmann::json& manifest);

// Steps that use an object before anything can have created it, objects that appear twice in one step, and objects in
// missing namespaces. Only warns if the file leaves no doubt.
void check_existence(Source& source, const Inventory& inventory);


// Steps that stop, start or kill nodes and components: the node must exist, a start is an error if the target is
// already running, and a kill if it is already dead.
void check_cluster_flow(Source& source, const Inventory& inventory);

// Time limits of zero, sleeps of zero, and a horizon that is shorter than the sleeps.
void check_timing(Source& source, const std::vector<ListedStep>& steps);

// Unused parameters and templates. `source` must have the original document, in which parameters are not yet replaced.
void check_purpose(Source& source, const std::vector<ListedStep>& steps);

}  // namespace kubeloop::simulator
