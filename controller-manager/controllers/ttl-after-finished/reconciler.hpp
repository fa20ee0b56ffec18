// The TTL-after-finished controller: deletes a finished job, and thereby its pods, when spec.ttlSecondsAfterFinished
// have passed since it ended. Source: Kubernetes' ttlafterfinished controller.
#pragma once
#include <optional>

#include "libs/api/views/workload.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

// When the job expires; no value if it is unfinished, has no TTL, or is already being deleted. Pure.
std::optional<WallTime> expiry_of(const api::Job& job);

}  // namespace kubeloop::controller_manager
