// Writes an object to the store and waits until the hub's object map contains the change, so that a client can read its
// own write as soon as it has the response. Also records for the flow log which request made which revision. Every
// write of the registry goes through here.
#pragma once
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"

namespace kubeloop::apiserver {

struct Containers;  // shared_commit.hpp

// Returns the object after the write; for a delete, its last state with the revision of the deletion. The error
// is_conflict() means that the key was not at revision `write.expected`: read the object again and retry. Other errors
// can be sent to the client. `containers` are those of a new object.
awaitable<Result<StoredObjectPtr>> commit_write(HubPtr hub, RequestPtr ctx, Write write,
                                                const Containers* containers = nullptr);

// Makes the write that replaces `current` with `object`. If `current` is null, the write succeeds only if the key does
// not exist. `size` is the approximate size of the object: a large one gets its text at once and gives up its document,
// because both take long. Uses nothing of the hub that changes, so it may run aside.
Write make_put(const HubState& hub, const Endpoint& endpoint, std::string key, const StoredObjectPtr& current,
               nlohmann::json object, std::size_t size = 0);
Write make_delete(const StoredObject& current);

// The document of a stored object. That of a large one is decoded aside, and not kept.
awaitable<std::shared_ptr<const nlohmann::json>> document_of(HubPtr hub, StoredObjectPtr stored);

// Call it between a conflict and the next attempt: waits until the map has the competing write, at most 100 ms.
awaitable<void> wait_for_competing_write(HubPtr hub);

// The object that a dry run returns: as if `write` had been committed.
StoredObjectPtr dry_run_result(const Write& write, const StoredObjectPtr& current);

// How often an update is tried before it fails because of conflicts with other writes.
inline constexpr int kMaxUpdateAttempts = 100;

bool is_conflict(const Status& status);

}  // namespace kubeloop::apiserver
