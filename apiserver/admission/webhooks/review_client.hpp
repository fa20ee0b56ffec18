// Posts an AdmissionReview or a ConversionReview to a webhook, and decodes the answer as client-go does. Source:
// k8s.io/apiserver/pkg/util/webhook, and Request of k8s.io/client-go/rest.
#pragma once
#include <string>

#include "apiserver/admission/webhooks/sending.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

// A webhook's clientConfig.
struct ClientConfig {
  std::string url;  // "": the service
  ServiceAddress service;
  std::string path;
  std::string ca_pem;
};
ClientConfig read_client_config(const Json& config);

// "v1" or "v1beta1", whichever comes first in the list; "" if it has neither.
std::string first_review_version(const Json& versions);

struct ReviewCall {
  ClientConfig config;
  std::string group, version, kind;  // of the review
  std::string body;
  Duration timeout{};
};
// The answer: a JSON object of no other kind than the review's. The error has only a message, which is Go's; its code
// is 400 if the caBundle is unusable, so that nothing was sent.
awaitable<Result<Json>> post_review(HubPtr hub, ReviewCall call);

// About the length of the value's text, but it stops counting a little above kLongWork: enough for run_aside().
std::size_t rough_size(const Json* value);

}  // namespace kubeloop::apiserver
