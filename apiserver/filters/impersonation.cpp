// The filter that lets a user act as another one (`kubectl --as`). The sender needs the verb `impersonate` on each part
// of the other identity: name, groups, uid and extras. Source: WithImpersonation in k8s.io/apiserver.
#include <fmt/format.h>
#include <strings.h>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/hub/filters.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// The user that the headers ask for; empty without them.
User requested_user(const http::Headers& headers) {
  constexpr std::string_view kPrefix = "impersonate-", kExtra = "extra-";
  User user;
  for (const auto& [header, value] : headers.fields()) {
    if (strncasecmp(header.c_str(), kPrefix.data(), kPrefix.size()) != 0) continue;
    const auto part = to_lower(std::string_view(header).substr(kPrefix.size()));
    if (part == "user" && user.name.empty()) user.name = value;
    if (part == "uid" && user.uid.empty()) user.uid = value;
    if (part == "group") user.groups.push_back(value);
    // The key is percent-encoded like a path.
    if (part.starts_with(kExtra)) user.extra[http::parse_url(part.substr(kExtra.size())).path].push_back(value);
  }
  return user;
}

filters::Refusal refuse_parts_without_name(const User& user, const RequestContext& ctx) {
  std::vector<std::string> parts;
  for (const auto& group : user.groups) parts.push_back("{Group  " + group + "    }");
  for (const auto& [key, values] : user.extra) {
    parts.push_back("{UserExtra  " + values[0] + "  authentication.k8s.io/v1  " + key + "}");
  }
  if (!user.uid.empty()) parts.push_back("{UID  " + user.uid + "  authentication.k8s.io/v1  }");
  if (parts.empty()) return std::nullopt;
  const auto message = fmt::format("requested [{}] without impersonating a user", fmt::join(parts, " "));
  return status_response(ctx, api::bad_request(message));
}

// Two of our processes stand for many users. kubelet-sim may be any node, which no role can say. The controller manager
// may be the service accounts of its controllers, whose tokens its role lets it request anyway.
bool is_own_identity(const User& sender, const User& user) {
  if (!user.uid.empty() || !user.extra.empty()) return false;
  if (sender.name == "system:kubeloop:kubelet-sim") return user.groups.size() == 1 && node_of(user).value_or("") != "";
  return sender.name == "system:kube-controller-manager" && user.groups.empty() &&
         user.name.starts_with("system:serviceaccount:kube-system:");
}

std::vector<Access> rights_to_impersonate(const User& sender, const User& user, const std::optional<Subject>& account) {
  constexpr std::string_view kGroup = "authentication.k8s.io";
  std::vector<Access> rights;
  auto add = [&](std::string_view group, std::string_view resource, std::string_view name) -> Access& {
    return rights.emplace_back(
        Access{.user = &sender, .verb = "impersonate", .group = group, .resource = resource, .name = name});
  };
  if (account) {
    add("", "serviceaccounts", account->name).namespace_ = account->namespace_;
  } else {
    add("", "users", user.name);
  }
  for (const auto& group : user.groups) add("", "groups", group);
  for (const auto& [key, values] : user.extra) {
    for (const auto& value : values) add(kGroup, "userextras", value).subresource = key;
  }
  if (!user.uid.empty()) add(kGroup, "uids", user.uid);
  return rights;
}

filters::Refusal continue_as(User user, RequestContext& ctx) {
  add_implied_groups(user);
  ctx.user = std::move(user);
  return std::nullopt;
}

awaitable<filters::Refusal> impersonate_later(Authorizer& authorizer, RequestContext& ctx) {
  User user = requested_user(ctx.request.headers);
  const auto account = service_account_of(user.name);
  const auto rights = rights_to_impersonate(ctx.user, user, account);
  for (const auto& right : rights) {
    Decision decision = co_await authorizer.decide(right);
    if (!decision.is_allowed) co_return enforce(std::move(decision), right, ctx);
  }
  co_return continue_as(std::move(user), ctx);
}

}  // namespace

filters::Verdict filters::impersonate(ServingState& serving, RequestContext& ctx) {
  User user = requested_user(ctx.request.headers);
  if (user.name.empty()) return refuse_parts_without_name(user, ctx);
  if (is_own_identity(ctx.user, user)) return continue_as(std::move(user), ctx);
  const auto account = service_account_of(user.name);
  for (const auto& right : rights_to_impersonate(ctx.user, user, account)) {
    auto decision = serving.authorizer->decide_now(right);
    if (!decision) return impersonate_later(*serving.authorizer, ctx);
    if (!decision->is_allowed) return enforce(std::move(*decision), right, ctx);
  }
  return continue_as(std::move(user), ctx);
}

}  // namespace kubeloop::apiserver
