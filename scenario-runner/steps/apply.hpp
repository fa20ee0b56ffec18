// The step `apply`: creates an object, or patches the one that exists.
#pragma once
#include <nlohmann/json.hpp>
#include <set>

#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {

class Applier {
 public:
  // `is_like_kubectl`: a field that the last manifest had and this one lacks is removed; otherwise it stays. `env` and
  // `client` must outlive this.
  Applier(const Env& env, client::ApiClient& client, bool is_like_kubectl)
      : env_(env), client_(client), is_like_kubectl_(is_like_kubectl) {}

  // `is_strict`: an unknown field is an error, as it is for kubectl.
  awaitable<Result<void>> apply(const nlohmann::json& object, bool is_strict = false);

 private:
  const Env& env_;
  client::ApiClient& client_;
  bool is_like_kubectl_;
  std::set<std::string> applied_;  // "RESOURCE/NAMESPACE/NAME"
};

}  // namespace kubeloop::simulator
