// Decides what a user may do. Members of system:masters may do everything. For the others, it asks the authorizers of
// --authorization-mode in order, until one allows or denies: Node (node_authorizer.cpp), RBAC (policy.hpp), Webhook
// (webhook.cpp). Owned by the hub; single-threaded.
#pragma once
#include "apiserver/authorization/policy.hpp"
#include "apiserver/request/expiring_cache.hpp"
#include "libs/base/env.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::apiserver {

struct Change;
struct HubOptions;
struct RequestContext;
class ObjectMap;
class OutsideServer;

enum class AuthorizationMode { kAlwaysAllow, kAlwaysDeny, kNode, kRbac, kWebhook };

struct AuthorizationOptions {
  std::vector<AuthorizationMode> modes{AuthorizationMode::kNode, AuthorizationMode::kRbac};
  std::shared_ptr<OutsideServer> webhook;  // required by kWebhook
  std::string webhook_version = "v1beta1";
  Duration allowed_ttl = std::chrono::minutes(5);  // how long the webhook's answers are cached
  Duration refused_ttl = std::chrono::seconds(30);
  // The default roles always apply. But to write their 150 objects takes as long as a whole small simulation, so it can
  // wait until a client asks for them (needs_default_roles() in background.hpp).
  bool defers_default_roles = true;

  bool has(AuthorizationMode mode) const;
};

// A right that a request needs beyond the one for its verb and path.
struct NeededRight {
  Access access;
  std::vector<std::string> names;  // for `access`; any one of them is enough
  Status refusal;
};

class Authorizer {
 public:
  // `objects` and the clock of `env` must outlive it.
  Authorizer(const HubOptions& options, const ObjectMap& objects, const Env& env);

  // Call it for every change of the store, in order.
  void apply(const Change& change);

  // Nothing if the webhook has to be asked: call decide() then.
  std::optional<Decision> decide_now(const Access& access) { return ask_modes(access, nullptr); }
  awaitable<Decision> decide(const Access& access);
  // The refusal of the first right that is missing.
  awaitable<Result<void>> require(std::vector<NeededRight> rights);

  const AuthorizationOptions& options() const { return options_; }
  const Policy& policy() const { return policy_; }

  bool has_stored_default_roles = false;

 private:
  static constexpr std::size_t kMaxCachedAnswers = 8192;

  std::optional<Decision> ask_modes(const Access& access, const Decision* webhook_answer);
  const Decision* cached_answer(const Access& access);
  awaitable<Decision> ask_webhook(const Access& access);

  AuthorizationOptions options_;
  const ObjectMap& objects_;
  const Clock& clock_;
  Policy policy_;
  ExpiringCache<Decision> answers_{kMaxCachedAnswers};
};

// What the verb and the path of a request ask for. It points into `ctx`.
Access access_of(const RequestContext& ctx);
// The same, where a list or watch that selects one name counts as a request for that name. `selected_name` keeps it.
Access access_with_selector(const RequestContext& ctx, std::string& selected_name);
// Notes the decision in the request's context. Returns the response if it is a refusal (filters/authorization.cpp).
std::optional<http::Response> enforce(Decision decision, const Access& access, RequestContext& ctx);
// For requests that create something although their verb is another one: the refusal if the user may not `create`.
awaitable<Result<void>> require_create(Authorizer& authorizer, const RequestContext& ctx);

// The names of a question's parts in a SubjectAccessReview.
inline constexpr std::pair<const char*, std::string_view Access::*> kAccessFields[] = {
    {"verb", &Access::verb},
    {"group", &Access::group},
    {"version", &Access::version},
    {"resource", &Access::resource},
    {"subresource", &Access::subresource},
    {"namespace", &Access::namespace_},
    {"name", &Access::name},
    {"path", &Access::path}};
// The spec of the SubjectAccessReview that asks this.
nlohmann::json review_spec(const Access& access);
// Explains the `status` of that review. `objects` has the lists of all roles and bindings, each under its plural.
std::string explain_access(const Access& access, const nlohmann::json& status, const nlohmann::json& objects);

// NAME for the user system:node:NAME in the group system:nodes; nothing for other users.
std::optional<std::string_view> node_of(const User& user);
// The Node authorizer. It never denies.
Decision decide_for_node(const Access& access, const ObjectMap& objects);
// The names of the objects that a pod uses: "secrets", "configmaps", "persistentvolumeclaims" or "resourceclaims".
std::vector<std::string> names_used_by(const nlohmann::json& pod, std::string_view resource);

}  // namespace kubeloop::apiserver
