// Answers the reviews that ask what somebody may do: one thing (`kubectl auth can-i`), or everything in a namespace
// (`can-i --list`). reviews.cpp has decoded and validated them.
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/registry/verbs.hpp"

namespace kubeloop::apiserver {

struct ReviewedUser {
  std::string user, uid;
  std::vector<std::string> groups;
  std::map<std::string, std::vector<std::string>> extra;
};
BOOST_DESCRIBE_STRUCT(ReviewedUser, (), (user, uid, groups, extra))

namespace {

// A few bindings of a huge role must not make an answer of any size.
constexpr std::size_t kMaxReviewedRules = 10'000;

// As the text of a query. Leaving out a requirement only makes the question wider.
std::string reviewed_selector(const Json& selector) {
  std::string text = text_at(selector, "rawSelector");
  for (const Json& term : member(selector, "requirements")) {
    const auto values = api::view_of<std::vector<std::string>>(member(term, "values"));
    if (text_at(term, "operator") != "In" || values.size() != 1 || values[0].contains(',')) continue;
    text += (text.empty() ? "" : ",") + text_at(term, "key") + "=" + values[0];
  }
  return text;
}

}  // namespace

awaitable<void> answer_access_review(Authorizer& authorizer, const User* sender, Json& review) {
  const Json& spec = member(review, "spec");
  auto named = api::view_of<ReviewedUser>(spec);
  const User other{std::move(named.user), std::move(named.groups), std::move(named.uid), std::move(named.extra)};
  Access access{.user = sender ? sender : &other, .is_path = member(spec, "resourceAttributes").is_null()};
  const Json& asked = member(spec, access.is_path ? "nonResourceAttributes" : "resourceAttributes");
  for (const auto& [name, field] : kAccessFields) access.*field = text_at(asked, name);
  const auto selector = reviewed_selector(member(asked, "fieldSelector"));
  access.field_selector = selector;
  const Decision decision = co_await authorizer.decide(access);
  Json& status = review["status"] = Json{{"allowed", decision.is_allowed}};
  if (decision.is_denied) status["denied"] = true;
  if (auto reason = decision.reason(); !reason.empty()) status["reason"] = std::move(reason);
  if (!decision.error.empty()) status["evaluationError"] = decision.error;
}

void answer_rules_review(const Authorizer& authorizer, const User& sender, Json& review) {
  Json status{{"resourceRules", Json::array()}, {"nonResourceRules", Json::array()}, {"incomplete", false}};
  auto give_up = [&](const char* why) {
    status["incomplete"] = true;
    status["evaluationError"] = why;
  };
  std::size_t count = 0;
  auto add = [&](const std::vector<PolicyRule>& rules) {
    if ((count += rules.size()) > kMaxReviewedRules) return give_up("there are too many rules to list them all");
    for (const auto& rule : rules) {
      status[rule.resources.empty() ? "nonResourceRules" : "resourceRules"].push_back(rule.document());
    }
  };
  using enum AuthorizationMode;
  for (const auto mode : authorizer.options().modes) {
    if (mode == kAlwaysAllow) add({{{"*"}, {"*"}, {"*"}}, {.verbs = {"*"}, .nonResourceURLs = {"*"}}});
    if (mode == kWebhook) give_up("webhook authorizer does not support user rule resolution");
    if (mode == kNode && node_of(sender)) give_up("node authorizer does not support user rule resolution");
    if (mode != kRbac) continue;
    const auto grants = authorizer.policy().grants(sender, text_at(review["spec"], "namespace"));
    for (const auto& grant : grants) {
      if (grant.role) add(grant.role->all());
    }
    if (auto missing = missing_roles(grants); !missing.empty()) status["evaluationError"] = std::move(missing);
  }
  review["spec"] = Json::object();
  review["status"] = std::move(status);
}

}  // namespace kubeloop::apiserver
