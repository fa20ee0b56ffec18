// The writes of the deployment controller, and the form in which it compares pod templates. Pure.
#pragma once
#include <string>

#include "controller-manager/controllers/deployment/plan.hpp"
#include "controller-manager/framework/effects.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::controller_manager {

inline constexpr const char* kTemplateHashLabel = "pod-template-hash";

// A pod template in canonical form: keys sorted; without the label pod-template-hash, nulls and empty lists. Equivalent
// templates give equal text. Text that is not a JSON object is returned unchanged. Source: EqualIgnoreHash in
// Kubernetes' deployment_util.
std::string canonical_template(const std::string& text);

// The ReplicaSet to create for `plan.creation`: the deployment's template, selector and labels with the hash added.
// Fails with 400 if the template is not a JSON object.
Result<nlohmann::json> new_set_body(const api::Deployment& deployment, const DeploymentPlan& plan);

// Carries out one step. `is_name_taken`: a ReplicaSet that is not the current one has the name of the one to create. If
// the hub confirms that, collisionCount is raised, so that the next step uses another name.
Effects write_deployment_plan(const std::shared_ptr<const api::Deployment>& deployment, const DeploymentPlan& plan,
                              bool is_name_taken);

// Writes the status and the revision annotation, unless the deployment has both. "" leaves the annotation unchanged.
Effects write_deployment_status(const api::Deployment& deployment, const api::DeploymentStatus& status,
                                const std::string& revision = "");

}  // namespace kubeloop::controller_manager
