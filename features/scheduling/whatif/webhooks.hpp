// Lets the admission webhooks of a dump fail while their Services have no endpoint. Otherwise they allow everything.
// One more webhook stands in for all that they would change in a pod.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "apiserver/admission/webhooks/dialer.hpp"
#include "features/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {

// Keeps only the webhooks whose failure refuses a request, and gives each a URL that names its Service.
void prepare_webhooks(Dump& dump, std::vector<Release>& releases, std::vector<std::string>& notes);

// Whether a call fails. It gets a name like "Service shop/policy", and whether the webhook has matchConditions. Those
// are not imported, so the real API server might not make the call.
using WebhookFails = std::function<bool(const std::string&, bool)>;
// Returns the pod as it is to be created.
using AdmitPod = std::function<nlohmann::json(nlohmann::json)>;
// A MutatingWebhookConfiguration that sends every new pod to `admit`.
nlohmann::json webhook_for_new_pods();
// Answers at the URLs of all these webhooks.
std::shared_ptr<apiserver::WebhookDialer> dialer_by_endpoints(WebhookFails fails, AdmitPod admit);

}  // namespace kubeloop::simulator
