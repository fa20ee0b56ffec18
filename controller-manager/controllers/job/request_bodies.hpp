// The request bodies of the job controller: new pods and the status.
// Pure. Source: manageJob and indexed_job_utils.go in Kubernetes' job controller.
#pragma once
#include <optional>
#include <string>

#include "controller-manager/controllers/job/assessment.hpp"
#include "controller-manager/controllers/job/job_pods.hpp"
#include "libs/api/views/workload.hpp"
#include "libs/base/result.hpp"

#include <nlohmann/json.hpp>

namespace kubeloop::controller_manager {

// The pod to create: the template with the tracking finalizer, the owner and the completion index. The hub appends five
// random letters to its name. Fails with 400 if the template is not a JSON object.
Result<nlohmann::json> job_pod_body(const Assessment& assessment, std::optional<std::int64_t> index);

// Whether the job's selector matches the pod's labels. A job without a selector matches no pod.
bool is_claimed_by(const api::Job& job, const api::Pod& pod);

// A JSON merge patch that replaces the whole status. It applies only to the revision that the status was computed from
// (409 otherwise), so that no pod is counted twice.
nlohmann::json job_status_patch(const api::Job& job, const api::JobStatus& status, const std::string& resource_version);

}  // namespace kubeloop::controller_manager
