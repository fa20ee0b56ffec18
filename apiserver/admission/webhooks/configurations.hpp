// The webhooks of the stored configurations, in the order in which they are called, and the choice of those that a
// request calls.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/admission/expressions.hpp"
#include "apiserver/admission/matching.hpp"
#include "apiserver/admission/review.hpp"
#include "apiserver/admission/webhooks/review_client.hpp"

namespace kubeloop::apiserver {

// Immutable, but for its conditions, which the first request that needs them compiles.
struct Webhook {
  std::string configuration, name;
  bool is_mutating = false;
  RequestMatcher matcher;
  Json conditions;
  mutable std::optional<MatchConditions> compiled_conditions;
  ClientConfig client;
  std::string review_version;
  Duration timeout{};
  bool ignores_failures = false;
  bool takes_dry_runs = false;
  bool is_reinvoked = false;

  // As the flow log names it: `webhook "a.example.com" of "sidecars"`.
  std::string rule() const;
};
using WebhookPtr = std::shared_ptr<const Webhook>;
// A request keeps the list with which it began.
using WebhookList = std::shared_ptr<const std::vector<WebhookPtr>>;

// The configurations of one kind.
class WebhookConfigurations {
 public:
  explicit WebhookConfigurations(bool is_mutating) : is_mutating_(is_mutating) {}

  // `stored` is null if the configuration has been deleted.
  void replace(const std::string& name, const StoredObjectPtr& stored);
  // Sorted by the name of the configuration.
  const WebhookList& all() const { return all_; }
  // Whether the rules and selectors of one match the request, or cannot tell.
  bool may_call(const AdmissionAttributes& attributes, const ObjectMap& objects) const;

 private:
  bool is_mutating_;
  std::map<std::string, std::vector<WebhookPtr>> by_configuration_;
  WebhookList all_ = std::make_shared<const std::vector<WebhookPtr>>();
};

class Webhooks {
 public:
  WebhookConfigurations mutating{/*is_mutating=*/true};
  WebhookConfigurations validating{/*is_mutating=*/false};
};

// A webhook that is to be called, with the request in the version that it has asked for.
struct Invocation {
  WebhookPtr webhook;
  const api::KindInfo* version = nullptr;
  VersionedObjects objects;
  Json request;  // without uid and objects
};
// Nothing if the webhook is not about this request. An error refuses the request.
awaitable<Result<std::optional<Invocation>>> plan_invocation(HubPtr hub, const AdmissionAttributes* attributes,
                                                             WebhookPtr webhook);

}  // namespace kubeloop::apiserver
