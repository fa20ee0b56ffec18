// The filters that every request passes before it is routed, in running order: request info, audit ID, readiness,
// deadline, limits on concurrent requests. The larger ones are in filters/.
#include "apiserver/hub/filters.hpp"

#include <algorithm>

#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/time.hpp"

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
  status.retry_after_seconds() = 1;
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

Verdict limit_concurrency(ServingState& serving, RequestContext& ctx) {
  const bool is_long_running = ctx.info.is_long_running();
  const FairnessOptions& options = serving.flow_control->options();
  if (ctx.info.is_resource && !is_long_running) {
    const bool is_write = ctx.info.is_write();
    int& in_flight = is_write ? serving.writes_in_flight : serving.reads_in_flight;
    const int limit = is_write ? options.max_mutating_requests_inflight : options.max_requests_inflight;
    const bool is_full = !options.is_enabled && limit > 0 && in_flight >= limit;
    if (is_full && !serving.options.is_insecure && !ctx.user.is_in("system:masters")) {
      return too_many_requests_response(1);
    }
    ++in_flight;
    ctx.in_flight = &in_flight;
  }
  // A watch has seats until its stream begins. Other streams have none.
  if (!options.is_enabled || (is_long_running && ctx.info.verb != "watch")) return std::nullopt;
  return serving.flow_control->admit(ctx, *ctx.ticket);
}

}  // namespace kubeloop::apiserver::filters
