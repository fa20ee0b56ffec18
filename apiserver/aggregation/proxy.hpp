// Passes requests on to the server of an APIService. The hub has authenticated and authorized the user, and names them
// in the headers of a front proxy. Source: k8s.io/kube-aggregator (handler_proxy.go).
#pragma once
#include "apiserver/aggregation/remote_apis.hpp"

namespace kubeloop::apiserver {

// Sends `request` for `user`, with the certificate of --proxy-client-cert-file. No time limit; errors as in
// send_to_service().
awaitable<Result<http::Response>> send_to_remote_api(HubPtr hub, RemoteApiPtr api, http::ClientTls tls,
                                                     const User* user, http::Request request);

// The server to which this request goes: for a path below /apis/GROUP/VERSION, or for its document of OpenAPI v3. Null
// if the hub answers it.
RemoteApiPtr remote_api_of_request(const HubState& hub, const RequestContext& ctx);

// The answer is that server's, in its format. 503 while the APIService is not Available.
awaitable<http::Response> pass_on(HubPtr hub, RequestPtr ctx, RemoteApiPtr api);

}  // namespace kubeloop::apiserver
