// The reasons for the steps of a rollout, and for its waits. Pure.
#pragma once
#include "controller-manager/controllers/deployment/set_state.hpp"

namespace kubeloop::controller_manager {

api::Reason deployment_size_reason(const api::Deployment& deployment);
// For the next size of the current set. `sets` are as before that step.
api::Reason growth_reason(const api::Deployment& deployment, const SetStates& sets);
api::Reason availability_reason(const api::Deployment& deployment, std::int64_t available);
// For a plan that scales nothing. No reason if no rollout is under way.
api::Reason rollout_wait(const api::Deployment& deployment, const SetStates& sets);

}  // namespace kubeloop::controller_manager
