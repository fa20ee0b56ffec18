// Checks every name, key, port, subPath and $(VAR) in a manifest against the objects that it refers to. The diagnosis
// follows a pod only to the first stage at which it fails. This pass looks at no status, so no fault hides another.
// Pure.
#pragma once
#include <vector>

#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator::references {

enum class Knowledge {
  kWholeCluster,
  kManifestsOnly,  // an object that `evidence` lacks may exist, so only a nearly right name is suspect
};

// The wrong references of one object. Each cause has a field.
std::vector<RootCause> check_references(diagnosis::Evidence& evidence, const diagnosis::Part& object,
                                        Knowledge knowledge);

// Adds those that `out`, the object's diagnosis, does not have yet. They are warnings if the object is ready in spite
// of them, as a workload without replicas is. For the parameter `more_rules` of `diagnose`.
void add_wrong_references(diagnosis::Evidence& evidence, const diagnosis::Part& object, ObjectDiagnosis& out);

}  // namespace kubeloop::simulator::references
