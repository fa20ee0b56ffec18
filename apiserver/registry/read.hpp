// Reads objects from the hub's map: one object, a consistent snapshot of a collection, and a page of a list. GET and
// LIST use all of this; watch, deletecollection and scale use parts. Long lists are built in slices, so that other
// requests can run in between.
#pragma once
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/registry/list_options.hpp"

namespace kubeloop::apiserver {

// The object of the request's path, at ?resourceVersion or later. 404 when it does not exist, 504 when the hub does not
// reach that revision within 3 s.
awaitable<Result<StoredObjectPtr>> get_stored(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// The objects of a collection at one revision. Immutable once taken.
struct Snapshot {
  std::string prefix;
  std::vector<StoredObjectPtr> objects;  // in key order; selectors are not applied yet
  Revision revision = 0;                 // of the list
  std::int64_t limit = 0;                // 0: all

  Snapshot() = default;
};
// Chooses the revision by resourceVersion, resourceVersionMatch and continue. Waits at most 3 s for a future revision,
// then 504; 410 for a compacted one. Source: the delegator of Kubernetes' watch cache.
awaitable<Result<Snapshot>> take_snapshot(HubPtr hub, Endpoint endpoint, std::string namespace_, ListOptions options);

// The objects of a snapshot that match the selectors, up to its limit, with their content.
struct Page {
  std::vector<StoredObjectPtr> objects;
  Revision revision = 0;                  // 0: the objects are computed, not stored
  std::string continue_token;             // "" on the last page
  std::optional<std::int64_t> remaining;  // objects after this page; only known without selectors

  Page() = default;
};
awaitable<Result<Page>> take_page(HubPtr hub, Endpoint endpoint, std::string namespace_, ListOptions options);
// The page as a list document in the format that the client asked for.
awaitable<http::Response> page_response(HubPtr hub, RequestPtr ctx, Endpoint endpoint, Output output,
                                        std::shared_ptr<const Page> page);

}  // namespace kubeloop::apiserver
