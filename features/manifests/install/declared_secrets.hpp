// Stands in for the operators that create Secrets and volumes, so that the pods which use them can be checked.
#pragma once
#include <nlohmann/json.hpp>

#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {

// Writes a placeholder for the Secret that `manifest` declares, if any. It replaces only an earlier placeholder. `all`
// are the manifests that may use it. A failure is left to the diagnosis, which then misses the Secret.
// If `manifest` is a StorageClass whose provisioner does not run here, kubeloop's storage driver takes its place.
awaitable<void> provide_declared_secret(client::ApiClient& client, const nlohmann::json& manifest,
                                        const std::vector<nlohmann::json>& all);

}  // namespace kubeloop::simulator
