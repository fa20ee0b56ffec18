// What a request on a shared store passes beside the filters. Before anything is decided about it, even who may send
// it, the hub catches up with the store: so it sees every write that has been answered by any hub, and its own answer
// is linearizable. And it fails if it needs an object whose stored value cannot be decoded.
#pragma once
#include <optional>

#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Waits at the store's read barrier, then gives the request the present schema and what is left of its time. The error
// is a 503. Reads that name a resourceVersion, and discovery, do not fail, and do not wait while etcd is known to be
// away. Other paths never wait.
awaitable<Result<void>> catch_up(HubPtr hub, RequestPtr ctx);

// The 500 for a request that would read such a value, or whose admission would.
std::optional<Status> find_needed_damage(const HubState& hub, const RequestContext& ctx);

}  // namespace kubeloop::apiserver
