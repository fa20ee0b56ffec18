// Lists the kinds that the API server serves, as its aggregated discovery documents name them. For controllers that act
// on every kind, including kinds added later. Plain data, owned by the caller.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/resource.hpp"
#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::controller_manager {

struct ServedKind {
  std::string group, version, plural, kind;
  bool is_namespaced = false;
  bool is_preferred = false;  // in the group's preferred version for this kind
  std::vector<std::string> verbs, subresources;

  bool operator==(const ServedKind&) const = default;
  bool supports(std::string_view verb) const;
  bool has_subresource(std::string_view name) const;
  std::string api_version() const { return group.empty() ? version : group + "/" + version; }
  // "pods" or "deployments.apps"
  std::string group_resource() const { return group.empty() ? plural : plural + "." + group; }
  // The result points into this object.
  api::Resource resource() const;
  // Whether an informer of one serves as an informer of the other.
  bool is_same_resource(const ServedKind& other) const;
};

struct ServedKinds {
  std::vector<ServedKind> all;      // sorted by group and plural; the preferred version first
  std::vector<std::string> failed;  // group versions that exist but are currently unavailable; sorted

  // The kind with this apiVersion and kind, as in an ownerReference; null if it is not served.
  const ServedKind* find(std::string_view api_version, std::string_view kind) const;
  // The kind in its preferred version.
  const ServedKind* find_preferred(std::string_view group, std::string_view kind) const;
};

// Whether a request for an object has failed because its kind or version is not served (any longer). That is a 404,
// too, but says nothing about the object.
bool is_unserved(const Status& answer);

// Adds the kinds of an APIGroupDiscoveryList (apidiscovery.k8s.io/v2) to `kinds`. Fails if `text` is not such a
// document.
Result<void> read_discovery(std::string_view text, ServedKinds& kinds);

// Reads /api and /apis. Fails if either request fails; a group version that is merely unavailable is listed in `failed`
// instead.
awaitable<Result<ServedKinds>> discover(client::ApiClient client, client::Cause cause);

}  // namespace kubeloop::controller_manager
