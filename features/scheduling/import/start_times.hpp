// Keeps how long pods take to become Ready, although probes and the times of conditions are not imported. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <cstdint>

#include "features/scheduling/import/kept_fields.hpp"

namespace kubeloop::simulator {

// On a pod or a workload: the seconds before which its probes cannot succeed.
inline constexpr const char* kProbeDelayAnnotation = "kubeloop.dev/probe-delay";
// On a pod: the seconds from its start until it was Ready.
inline constexpr const char* kReadyAfterAnnotation = "kubeloop.dev/ready-after";
// A pod whose Ready condition is younger by more than this has lost and regained it.
inline constexpr std::int64_t kLongestStartSeconds = 3600;

// The table of imported kinds, with the fields that note_start_times() reads.
KeptFields with_start_fields(KeptFields kinds);

// For the spec of a pod, whose fields may have any type.
std::int64_t probe_delay_seconds(const nlohmann::json& pod_spec);

// Sets the annotations on a pod or a workload that still has those fields. Does nothing for other objects.
void note_start_times(nlohmann::json& object);

}  // namespace kubeloop::simulator
