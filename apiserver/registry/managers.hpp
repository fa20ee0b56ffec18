// Records in an object who has set which of its fields (metadata.managedFields). libs/api/apply/ has the rules.
#pragma once
#include <string>

#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/api/apply/managed_fields.hpp"

namespace kubeloop::apiserver {

// The manager that the request names, or the program that sent it.
api::FieldManager manager_of(const RequestContext& ctx, WallTime now);

// Call it for an object that is ready to be written. `old` is null for a creation. An object that was applied has its
// managedFields already. `tracks_all` false: only objects that have managedFields keep them (HubOptions).
void record_managers(const RequestContext& ctx, const Endpoint& endpoint, WallTime now, bool tracks_all, Json& object,
                     const Json* old);

}  // namespace kubeloop::apiserver
