// Lets the admission webhooks of a dump fail while their Services have no endpoint. Otherwise they allow everything.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "apiserver/admission/webhooks/dialer.hpp"
#include "scenario-runner/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {

// Keeps only the webhooks whose failure refuses a request, and gives each a URL that names its Service.
void prepare_webhooks(Dump& dump, std::vector<Release>& releases, std::vector<std::string>& notes);

// Answers at those URLs. `is_down` gets a name like "Service shop/policy".
std::shared_ptr<apiserver::WebhookDialer> dialer_by_endpoints(std::function<bool(const std::string&)> is_down);

}  // namespace kubeloop::simulator
