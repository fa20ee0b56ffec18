// Pods that another scheduler, a queue or a scheduling gate holds. None of those runs here, so our scheduler takes the
// pods at once. What our filters reject, they could not place either. A pod that fits carries a doubt. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

namespace kubeloop::simulator {

// On a pod: why the real cluster might not start it. The verdict is then CANNOT TELL.
inline constexpr const char* kDoubtAnnotation = "kubeloop.dev/doubt";
// On a pod: a line for "not tested".
inline constexpr const char* kAssumedAnnotation = "kubeloop.dev/assumed";
// It gives each pod a node of its own (provider.hpp), so these pods are not handed over.
inline constexpr const char* kFargateScheduler = "fargate-scheduler";

// Changes the pod if one of the above would hold it. `profiles` are the names that our scheduler serves; not empty.
// `queue` is that of the pod's workload, or "". Returns whether it has changed anything.
bool hand_to_our_scheduler(nlohmann::json& pod, const std::vector<std::string>& profiles, const std::string& queue);

}  // namespace kubeloop::simulator
