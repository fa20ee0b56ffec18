// How the hubs on a shared store know of each other. Each renews a key with its address, which expires when the hub has
// died, and all of them write the addresses of those keys into the endpoints of the service `kubernetes`. Source: the
// lease reconciler of k8s.io/kubernetes/pkg/controlplane.
#pragma once
#include <string>
#include <vector>

#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Call it every ten seconds. Afterwards the object map has the lease.
awaitable<Result<void>> renew_server_lease(HubPtr hub);
awaitable<Result<void>> remove_server_lease(HubPtr hub);
// The addresses of all leases, sorted.
std::vector<std::string> leased_addresses(const HubState& hub);

}  // namespace kubeloop::apiserver
