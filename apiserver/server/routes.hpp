// Routes a request for custom objects. It ends at the same handlers as one for built-in objects, but Kubernetes refuses
// other things on the way. Source: crdHandler in apiextensions-apiserver.
#pragma once
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"

namespace kubeloop::apiserver {

awaitable<http::Response> route_custom(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

}  // namespace kubeloop::apiserver
