// Decides whether a webhook, a policy or a policy's binding is about a request: by its rules, its match policy and its
// two selectors. Source: k8s.io/apiserver/pkg/admission/plugin/{webhook/predicates,policy/matching}.
#pragma once
#include <string>
#include <vector>

#include "apiserver/admission/plugins.hpp"
#include "libs/api/selectors/label_selector.hpp"

namespace kubeloop::apiserver {

// Whether no webhook and no policy sees this request: it is the hub's own, or it writes their configuration, so that a
// broken one can always be deleted.
bool is_exempt_from_webhooks(const AdmissionAttributes& attributes);
// Policies do see the configurations of webhooks, but no reviews.
bool is_exempt_from_policies(const AdmissionAttributes& attributes);

struct ResourceRule {
  std::vector<std::string> operations, groups, versions;
  std::vector<std::string> resources;  // "pods", "pods/exec", "*/status"
  std::vector<std::string> names;      // empty: all
  std::string scope;                   // "Cluster", "Namespaced"; anything else is both
};

// Made once for each stored configuration. Immutable.
class RequestMatcher {
 public:
  // Matches nothing.
  RequestMatcher() = default;
  // `webhook` is an item of `webhooks`. Without rules it matches nothing.
  static RequestMatcher of_webhook(const nlohmann::json& webhook);
  // `resources` is a policy's matchConstraints or a binding's matchResources, or null. Without rules it matches all.
  static RequestMatcher of_match_resources(const nlohmann::json& resources);

  // The version of the resource that has matched: attributes.requested, or with the match policy Equivalent another
  // one. Null if the request does not match. 404 if it depends on the labels of a namespace that does not exist, 500 if
  // on a selector that is invalid. Allocates nothing unless a rule matches.
  Result<const api::KindInfo*> match(const AdmissionAttributes& attributes, const ObjectMap& objects) const;

 private:
  explicit RequestMatcher(const nlohmann::json& source);
  const api::KindInfo* match_rules(const std::vector<ResourceRule>& rules, const AdmissionAttributes& attributes) const;

  std::vector<ResourceRule> rules_, excluded_;
  bool matches_without_rules_ = false;
  bool takes_equivalents_ = false;
  Result<api::LabelSelector> namespaces_, objects_;
};

}  // namespace kubeloop::apiserver
