// What goes wrong because of the tool that deploys an object. The diagnosis sees only the cluster, so these findings
// are made during the installation, and added to it afterwards. Each names its tool, and a remedy for that tool. Pure.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "features/manifests/install/apply_method.hpp"
#include "scenario-runner/diagnosis/diagnosis.hpp"

namespace kubeloop::simulator {

struct ToolFinding {
  enum class Role : std::uint8_t {
    kStandsAlone,
    kExplainsRejection,  // takes the place of what the diagnosis says about the API server's response
    kExtendsRemedy,      // of the object's causes with this rule
  };
  Role role = Role::kStandsAlone;
  FaultyField object;
  RootCause cause;
};
using ToolFindings = std::vector<ToolFinding>;

void add_tool_findings(Diagnosis& found, const ToolFindings& findings);

// What the manifest alone shows, for an object that the API server has taken.
ToolFindings findings_of_applied(StepObject object, const ApplyMethod& method);

// `installed_crd` is the version of crd_of(object) that the cluster has, or null.
ToolFindings findings_of_rejected(StepObject object, const ApplyMethod& method, const Status& rejection,
                                  const nlohmann::json& installed_crd);

// `message` is the API server's, or the decoder's: `unknown field "spec.a", unknown field "spec.b"`.
ToolFindings findings_of_dropped_fields(StepObject object, const std::string& message,
                                        const nlohmann::json& installed_crd);

// Helm has looked for the object's kind before its CRD exists. Nothing if that CRD would not serve it either.
std::optional<ToolFinding> finding_of_unknown_kind(StepObject object);

// An ordinary object of a chart exists already, as an earlier hook or from crds/.
ToolFinding finding_of_foreign_object(StepObject object);

// The tool deletes a PVC, a Namespace or a CRD.
ToolFinding finding_of_deletion(StepObject object);

// For the causes of a hook or of an early wave: if what it lacks is among `later`, the remedy is another order.
void blame_order(ObjectDiagnosis& diagnosed, StepObject object, const std::vector<StepObject>& later);

}  // namespace kubeloop::simulator
