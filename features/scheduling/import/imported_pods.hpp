// Completes imported pods: as running on their nodes, and as the models from which the stand-in controller replaces
// them. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include <string>

namespace kubeloop::simulator {

// For a pod or the template of one. The real programs are unknown, so containers just run, and init containers just
// end.
void describe_containers(nlohmann::json& pod);

// While a resize is in progress, the scheduler counts what the containers still hold. Here no kubelet would take its
// time with that, so it becomes what they request.
void request_what_is_held(nlohmann::json& pod);

// Adds what the kubelet would report, so that it need not write every pod when it starts. The pod has a startTime.
void report_running(nlohmann::json& pod, const std::string& node_address, const std::string& pod_address);

// The PodTemplate for a pod that has kStandInAnnotation.
nlohmann::json stand_in_template(const nlohmann::json& pod);

}  // namespace kubeloop::simulator
