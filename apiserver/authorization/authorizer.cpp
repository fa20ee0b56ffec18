// Asks the authorizers in order, and keeps the policy of RBAC the same as the objects in the store.
#include "apiserver/authorization/authorizer.hpp"

#include "apiserver/authorization/default_policy.hpp"
#include "apiserver/hub/hub.hpp"
#include "apiserver/request/request_context.hpp"

namespace kubeloop::apiserver {

bool AuthorizationOptions::has(AuthorizationMode mode) const {
  return std::ranges::count(modes, mode) > 0;
}

Authorizer::Authorizer(const HubOptions& options, const ObjectMap& objects, const Env& env)
    : objects_(objects), clock_(env.clock), policy_(default_policy(env.release)) {
  if (options.authorization) options_ = *options.authorization;
  if (options.is_insecure) options_.modes = {AuthorizationMode::kAlwaysAllow};
}

void Authorizer::apply(const Change& change) {
  const std::string_view resource = change.header->resource;
  const auto dot = resource.find('.');
  if (resource.substr(dot + 1) != kRolesGroup) return;
  if (change.kind == Change::Kind::kPut) {
    policy_.put(resource.substr(0, dot), change.object->stored()->json);
  } else {
    policy_.erase(resource.substr(0, dot), change.header->namespace_, change.header->name);
  }
}

std::optional<Decision> Authorizer::ask_modes(const Access& access, const Decision* webhook_answer) {
  if (access.user->is_in("system:masters")) return Decision{.is_allowed = true, .by = "Group system:masters"};
  auto ask = [&](AuthorizationMode mode) -> std::optional<Decision> {
    using enum AuthorizationMode;
    if (mode == kNode) return decide_for_node(access, objects_);
    if (mode == kRbac) return policy_.decide(access);
    if (mode == kAlwaysAllow) return Decision{.is_allowed = true, .by = "AlwaysAllow"};
    // As in Kubernetes, it has no opinion despite its name: a later authorizer can still allow.
    if (mode == kAlwaysDeny) return Decision{.message = "Everything is forbidden."};
    const Decision* known = webhook_answer ? webhook_answer : cached_answer(access);
    return known ? std::optional(*known) : std::nullopt;
  };
  Decision undecided;
  for (const auto mode : options_.modes) {
    auto decision = ask(mode);
    if (!decision || decision->is_allowed || decision->is_denied) return decision;
    if (!decision->message.empty()) undecided.message += (undecided.message.empty() ? "" : "\n") + decision->message;
    undecided.error += decision->error;
  }
  return undecided;
}

awaitable<Decision> Authorizer::decide(const Access& access) {
  if (auto decision = decide_now(access)) co_return std::move(*decision);
  const Decision answer = co_await ask_webhook(access);
  co_return ask_modes(access, &answer).value();
}

awaitable<Result<void>> Authorizer::require(std::vector<NeededRight> rights) {
  for (auto& right : rights) {
    Decision decision;
    for (const auto& name : right.names) {
      right.access.name = name;
      if (!decision.is_allowed) decision = co_await decide(right.access);
    }
    if (!decision.is_allowed) co_return failure(std::move(right.refusal));
  }
  co_return Result<void>();
}

Access access_of(const RequestContext& ctx) {
  const auto& info = ctx.info;
  if (!info.is_resource) return {.user = &ctx.user, .verb = info.verb, .is_path = true, .path = info.path};
  return {&ctx.user, info.verb, info.group, info.version, info.resource, info.subresource, info.namespace_, info.name};
}

awaitable<Result<void>> require_create(Authorizer& authorizer, const RequestContext& ctx) {
  Access access = access_of(ctx);
  access.verb = "create";
  const Decision decision = co_await authorizer.decide(access);
  if (!decision.is_allowed) co_return failure(decision.refusal(access));
  co_return Result<void>();
}

}  // namespace kubeloop::apiserver
