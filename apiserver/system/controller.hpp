// The part of the hub that acts on CustomResourceDefinitions: it writes their status, keeps an APIService for each
// version that they serve, and deletes the objects of a definition that is being deleted.
#pragma once
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Runs until it is cancelled.
awaitable<void> maintain_definitions(HubPtr hub);

}  // namespace kubeloop::apiserver
