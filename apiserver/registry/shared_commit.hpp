// Commits a write to a shared store, where the object map may lag behind what other hubs have written. The write names
// everything on which it depends: beside its own key, the namespace and the definition of a new object, and the claims
// of a service's addresses. Called by commit_write().
#pragma once
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"

namespace kubeloop::apiserver {

// What must not begin to be deleted before a new object is stored; its deletion would miss the object otherwise.
struct Containers {
  std::vector<StoredObjectPtr> open;  // its namespace and its definition, unless they were being deleted already
};
// Call it before admission. Empty unless the store is shared.
Containers find_containers(const HubState& hub, const Endpoint& endpoint, const std::string& namespace_);

// Like Store::commit(). After a 409 the object map has the competing write. `containers` may be null.
awaitable<Result<Revision>> commit_shared(HubPtr hub, Write write, const Containers* containers);

// A 409 that is not about the key of the write: another hub has taken an address, or begun to delete a container. The
// request must be decided again.
Status outdated(std::string message);
bool is_outdated(const Status& status);

}  // namespace kubeloop::apiserver
