// Has custom objects converted by the webhook of their definition. Source: webhook_converter.go in
// k8s.io/apiextensions-apiserver/pkg/apiserver/conversion.
#pragma once
#include <string>
#include <vector>

#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Replaces each of `objects` whose apiVersion is not `api_version`. Of the metadata only labels and annotations change;
// nothing is pruned. `webhook` is the definition's spec.conversion.webhook. Many objects take several calls, each of at
// most 30 seconds. 500 with Kubernetes' message on failure; some objects may have been replaced then.
awaitable<Result<void>> convert_by_webhook(HubPtr hub, const nlohmann::json* webhook, std::string api_version,
                                           std::vector<nlohmann::json>* objects);

}  // namespace kubeloop::apiserver
