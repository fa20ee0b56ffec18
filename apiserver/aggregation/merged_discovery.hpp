// Adds the versions that other servers serve to the hub's own discovery documents. Groups and versions are ordered by
// the priorities of their APIServices.
#pragma once
#include <optional>
#include <string>

#include "apiserver/aggregation/remote_apis.hpp"

namespace kubeloop::apiserver {

// The resources of an APIResourceList as aggregated discovery has them. Skips what is malformed. Pure.
Json aggregated_resources(const Json& list);

// /apis as an APIGroupDiscoveryList. A version whose server does not answer is listed as Stale, without resources.
const SchemaDocuments::Discovery& merged_aggregated_discovery(HubState& hub, const SchemaDocuments::Discovery& own);
// /apis as an APIGroupList.
std::string merged_group_list(const HubState& hub, std::string own);
// /apis/GROUP; nothing if nobody serves the group.
std::optional<std::string> merged_group(const HubState& hub, std::string_view group, std::optional<std::string> own);

}  // namespace kubeloop::apiserver
