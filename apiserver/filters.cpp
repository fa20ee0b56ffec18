// The filters that every request passes before it is routed, in running order: request info, audit ID, readiness,
// deadline, impersonation, limits on concurrent requests, authorization. Authentication is in filters/.
#include "apiserver/filters.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "apiserver/responses.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver::filters {
namespace {

// "kubectl" of "kubectl/v1.33.1 (linux/amd64)".
std::string program_of(std::string_view user_agent) {
  auto name = user_agent.substr(0, user_agent.find_first_of("/ "));
  constexpr std::size_t kMaxLength = 64;
  return std::string(name.substr(0, kMaxLength));
}

bool is_cause(std::string_view text) {
  if (text == "timer") return true;
  // Must be a valid JSON number, because it is copied unchanged into the flow log.
  if (text.empty() || text.size() > 19 || (text[0] == '0' && text.size() > 1)) return false;
  return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace

Verdict read_info(ServingState& serving, RequestContext& ctx) {
  ctx.info = read_request_info(ctx.request, ctx.url);
  ctx.id = std::to_string(++serving.last_request);
  ctx.schema = serving.schema;
  ctx.started = serving.clock.now();
  auto actor = ctx.request.headers.get("Kubeloop-Actor");
  ctx.is_actor_named = !actor.empty() && actor.size() <= 200;
  ctx.actor = ctx.is_actor_named ? std::string(actor) : program_of(ctx.request.headers.get("User-Agent"));
  auto cause = ctx.request.headers.get("Kubeloop-Cause");
  if (is_cause(cause)) ctx.cause = cause;
  return std::nullopt;
}

Verdict set_audit_id(ServingState& serving, RequestContext& ctx) {
  auto given = ctx.request.headers.get("Audit-ID");
  constexpr std::size_t kMaxLength = 128;
  ctx.audit_id = given.empty() || given.size() > kMaxLength ? serving.audit_ids.uuid() : std::string(given);
  return std::nullopt;
}

Verdict check_serving(ServingState& serving, RequestContext& ctx) {
  if (!ctx.info.is_resource && ctx.info.path != "/kubeloop/v1/flow") return std::nullopt;
  if (serving.is_started && !serving.is_stopping) return std::nullopt;
  Status status(503, "ServiceUnavailable",
                serving.is_stopping ? "apiserver is shutting down" : "apiserver is starting: its data is being read");
  status.retry_after_seconds = 1;
  return status_response(ctx, status);
}

// ?timeout=0, or more than the server's own limit, means that limit. Source: WithRequestDeadline in k8s.io/apiserver.
Verdict set_deadline(ServingState& serving, RequestContext& ctx) {
  // The limit for writes, even if the client asks for more (requestTimeoutUpperBound).
  constexpr Duration kLongestWrite = std::chrono::seconds(34);
  ctx.timeout = serving.options.request_timeout;
  if (ctx.info.is_write() && ctx.info.verb != "deletecollection") ctx.timeout = std::min(ctx.timeout, kLongestWrite);
  if (ctx.info.is_long_running()) return std::nullopt;
  auto asked = ctx.url.get("timeout");
  if (asked.empty()) return std::nullopt;
  auto parsed = api::parse_signed_duration(asked);
  if (!parsed) {
    return status_response(ctx, api::bad_request("invalid timeout specified in the request URL - " + parsed.error()));
  }
  if (*parsed > Duration::zero()) ctx.timeout = std::min(ctx.timeout, *parsed);
  return std::nullopt;
}

namespace {

constexpr std::string_view kKubeletSim = "system:kubeloop:kubelet-sim";
constexpr std::string_view kNodeUser = "system:node:";

// kubelet-sim simulates many nodes: it may impersonate any node, but nobody else.
bool is_node_of_kubelet_sim(const User& caller, std::string_view user, const std::vector<std::string_view>& groups) {
  return caller.name == kKubeletSim && user.starts_with(kNodeUser) && user.size() > kNodeUser.size() &&
         groups.size() == 1 && groups[0] == "system:nodes";
}

// The controller manager acts as the service accounts of its controllers, whose tokens it could request anyway.
bool is_controller_account(const User& caller, std::string_view user, const std::vector<std::string_view>& groups) {
  return caller.name == "system:kube-controller-manager" && user.starts_with("system:serviceaccount:kube-system:") &&
         groups.empty();
}

User impersonated_user(const http::Headers& headers, std::string_view name,
                       const std::vector<std::string_view>& groups) {
  constexpr std::string_view kAccount = "system:serviceaccount:", kExtra = "impersonate-extra-";
  User user;
  user.name = name;
  user.uid = headers.get("Impersonate-Uid");
  user.groups.assign(groups.begin(), groups.end());
  if (groups.empty() && name.starts_with(kAccount)) {
    const auto rest = name.substr(kAccount.size());
    user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + std::string(rest.substr(0, rest.find(':')))};
  }
  for (const auto& [header, value] : headers.fields()) {
    const auto lower = to_lower(header);
    if (lower.starts_with(kExtra)) user.extra[lower.substr(kExtra.size())].push_back(value);
  }
  return user;
}

}  // namespace

Verdict impersonate(ServingState& serving, RequestContext& ctx) {
  const auto& headers = ctx.request.headers;
  auto user = headers.get("Impersonate-User");
  auto groups = headers.all("Impersonate-Group");
  if (user.empty()) {
    if (groups.empty() && !headers.has("Impersonate-Uid")) return std::nullopt;
    std::string listed;
    for (auto group : groups) listed += fmt::format("{}{{Group  {}    }}", listed.empty() ? "" : " ", group);
    return status_response(ctx, api::bad_request(fmt::format("requested [{}] without impersonating a user", listed)));
  }
  bool is_trusted = ctx.user.is_in("system:masters") || serving.options.is_insecure;
  if (!is_trusted && !is_node_of_kubelet_sim(ctx.user, user, groups) &&
      !is_controller_account(ctx.user, user, groups)) {
    Status status(
        403, "Forbidden",
        fmt::format(R"(users "{}" is forbidden: User "{}" cannot impersonate resource "users" in API group "" at )"
                    "the cluster scope",
                    user, ctx.user.name));
    status.name = user;
    status.kind = "users";
    return status_response(ctx, status);
  }
  ctx.user = impersonated_user(headers, user, groups);
  if (user != "system:anonymous" && !ctx.user.is_in("system:authenticated")) {
    ctx.user.groups.push_back("system:authenticated");
  }
  return std::nullopt;
}

namespace {

// kube-apiserver's --max-requests-inflight and --max-mutating-requests-inflight.
constexpr int kMaxReads = 400;
constexpr int kMaxWrites = 200;

}  // namespace

Verdict limit_concurrency(ServingState& serving, RequestContext& ctx) {
  if (!ctx.info.is_resource || ctx.info.is_long_running()) return std::nullopt;
  bool is_write = ctx.info.is_write();
  int& in_flight = is_write ? serving.writes_in_flight : serving.reads_in_flight;
  const bool is_limited = !serving.options.is_insecure && !ctx.user.is_in("system:masters");
  if (in_flight >= (is_write ? kMaxWrites : kMaxReads) && is_limited) {
    auto response = text_response(429, "Too many requests, please try again later.\n");
    response.headers.set("Retry-After", "1");
    return response;
  }
  ++in_flight;
  ctx.in_flight = &in_flight;
  return std::nullopt;
}

namespace {

// The paths that the role system:public-info-viewer allows to everybody.
bool is_public(std::string_view path) {
  auto is_check = [&](std::string_view root) {
    return path == root || (path.starts_with(root) && path.substr(root.size()).starts_with('/'));
  };
  return is_check("/healthz") || is_check("/livez") || is_check("/readyz") || is_check("/version");
}

std::string quoted_resource(const RequestInfo& info) {
  return info.subresource.empty() ? info.resource : info.resource + "/" + info.subresource;
}

Status forbidden(const RequestContext& ctx) {
  const auto& info = ctx.info;
  if (!info.is_resource) {
    return Status(403, "Forbidden",
                  fmt::format(R"(forbidden: User "{}" cannot {} path "{}")", ctx.user.name, info.verb, info.path));
  }
  auto group_resource = info.group.empty() ? info.resource : info.resource + "." + info.group;
  auto subject = info.name.empty() ? group_resource : fmt::format(R"({} "{}")", group_resource, info.name);
  auto scope = info.namespace_.empty() ? std::string("at the cluster scope")
                                       : fmt::format(R"(in the namespace "{}")", info.namespace_);
  Status status(403, "Forbidden",
                fmt::format(R"({} is forbidden: User "{}" cannot {} resource "{}" in API group "{}" {})", subject,
                            ctx.user.name, info.verb, quoted_resource(info), info.group, scope));
  status.name = info.name;
  status.group = info.group;
  status.kind = info.resource;
  return status;
}

}  // namespace

Verdict authorize(ServingState& serving, RequestContext& ctx) {
  if (serving.options.is_insecure || ctx.user.is_in("system:authenticated") || is_public(ctx.info.path))
    return std::nullopt;
  auto response = status_response(ctx, forbidden(ctx));
  response.headers.set("X-Content-Type-Options", "nosniff");
  return response;
}

}  // namespace kubeloop::apiserver::filters
