// Keeps the condition Available of the APIServices of other servers, and reads what these serve. Source:
// k8s.io/kube-aggregator (controllers/status/remote).
#pragma once
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Endless. Checks each APIService whenever it, its Service or its endpoints change, and every 30 seconds.
awaitable<void> check_remote_apis(HubPtr hub);

}  // namespace kubeloop::apiserver
