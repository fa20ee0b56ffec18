// Sends a TokenRequest.
#include "kubelet-sim/kubelet/node/token_request.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

namespace kubeloop::kubelet_sim {

awaitable<void> request_token(client::ApiClient client, api::Pod pod, api::TokenProjection token,
                              std::function<void(std::string)> done) {
  nlohmann::json request = {{"apiVersion", "authentication.k8s.io/v1"}, {"kind", "TokenRequest"}};
  auto& spec = request["spec"];
  spec["expirationSeconds"] = token.expirationSeconds;
  spec["boundObjectRef"] = {
      {"apiVersion", "v1"}, {"kind", "Pod"}, {"name", pod.metadata.name}, {"uid", pod.metadata.uid}};
  if (!token.audience.empty()) spec["audiences"].push_back(token.audience);
  const auto path = fmt::format("/api/v1/namespaces/{}/serviceaccounts/{}/token", pod.metadata.namespace_,
                                pod.spec.serviceAccountName);
  const auto answer = co_await client.raw("POST", path, "application/json", request.dump(), client::Cause());
  const auto issued = nlohmann::json::parse(answer.value_or("{}"), nullptr, false);
  done(issued.is_object() ? issued.value(nlohmann::json::json_pointer("/status/token"), "") : "");
}

}  // namespace kubeloop::kubelet_sim
