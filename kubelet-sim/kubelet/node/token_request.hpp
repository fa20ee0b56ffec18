// How a kubelet gets the token that it projects into a pod.
#pragma once
#include <functional>
#include <string>

#include "libs/api/views/pod.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::kubelet_sim {

// Asks for a token of the pod's service account that is bound to the pod. `done` gets "" if there is none.
awaitable<void> request_token(client::ApiClient client, api::Pod pod, api::TokenProjection token,
                              std::function<void(std::string)> done);

}  // namespace kubeloop::kubelet_sim
