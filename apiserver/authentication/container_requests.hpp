// The requests that kubelet-sim passes on for its containers (libs/api/container_requests.hpp).
#pragma once
#include "apiserver/authentication/service_account_tokens.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::apiserver {

// Turns such a request into the one that the container has sent: nothing of the passer's credentials is left, so its
// sender is the user of the container's certificate or token, or anonymous. Any other request stays as it is. Call it
// before the first filter.
void unwrap_container_request(http::Request& request, const ServiceAccountTokens& tokens, const ObjectMap& objects);

}  // namespace kubeloop::apiserver
