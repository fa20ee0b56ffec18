// How far a workload is, by its status alone. Pure.
#pragma once
#include <string>

#include <nlohmann/json.hpp>

namespace kubeloop::simulator {

// Pods, and the built-in resources that make them.
bool is_workload_resource(std::string_view plural);

// Whether the object is a custom resource whose controller makes pods, as far as the names of its fields tell.
bool may_make_pods(const nlohmann::json& object);

// Kueue keeps a Job with this label suspended until it admits it.
inline constexpr const char* kQueueNameLabel = "kueue.x-k8s.io/queue-name";
// Whether the object is an unfinished Job that Kueue has yet to admit.
bool is_queued_job(std::string_view plural, const nlohmann::json& object);

struct WorkloadState {
  std::string text;  // "has 1 of 3 pods ready"
  bool is_complete = false;
};
WorkloadState workload_state(std::string_view plural, const nlohmann::json& object);

}  // namespace kubeloop::simulator
