// Handles one request: handle_request() runs the filters in order, then route() calls the handler, under a deadline.
// Every request gets a response, even after an exception, and is counted in the metrics and recorded in the flow log.
// Called by Hub.
#pragma once
#include <optional>

#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

awaitable<http::Response> handle_request(HubPtr hub, http::Request request);

// batch.cpp
awaitable<http::Response> serve_batch(HubPtr hub, RequestPtr ctx);

// For a request whose body has not been read: returns the response of handle_request() if its sender may not send it.
std::optional<http::Response> refuse_sender(const HubPtr& hub, const http::Request& head);

// Only authenticates: returns the name of the user, or "".
awaitable<std::string> identify_sender(HubPtr hub, http::Request head);

// Calls the handler of a request that has passed the filters: a verb on a resource (registry/verbs.hpp) or one of the
// other paths (endpoints/endpoints.hpp). The latter do their work in the call, before the result is awaited.
awaitable<http::Response> route(const HubPtr& hub, const RequestPtr& ctx);

}  // namespace kubeloop::apiserver
