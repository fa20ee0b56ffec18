// Implements handle_request(): runs the filters, calls the router under the request's deadline, turns exceptions into a
// 500, converts the response into the wanted format, and adds the common headers.
#include "apiserver/server/handler_chain.hpp"

#include <exception>

#include "apiserver/audit/auditor.hpp"
#include "apiserver/authentication/authentication.hpp"
#include "apiserver/authentication/container_requests.hpp"
#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/filters/client_faults.hpp"
#include "apiserver/hub/answer_format.hpp"
#include "apiserver/hub/metrics.hpp"
#include "apiserver/registry/owed_heartbeats.hpp"
#include "apiserver/request/responses.hpp"
#include "apiserver/server/catch_up.hpp"
#include "libs/api/codec/lenient_text.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::apiserver {
namespace {

struct Filter {
  const char* stage;  // the name in the flow log; "": not recorded
  filters::Verdict (*run)(ServingState&, RequestContext&);
};

// In running order.
constexpr Filter kFilters[] = {
    {"", filters::read_info},                   //
    {"", filters::set_audit_id},                //
    {"", filters::check_serving},               //
    {"", filters::set_deadline},                //
    {"authentication", filters::authenticate},  //
    {"", filters::audit},                       //
    {"impersonation", filters::impersonate},    //
    {"", filters::limit_concurrency},           //
    {"authorization", filters::authorize},      //
    {"", filters::wait_for_audit},
};

// These read no stored object, and never wait.
constexpr std::size_t kFiltersBeforeCatchingUp = 4;
static_assert(kFilters[kFiltersBeforeCatchingUp].run == filters::authenticate);

// Runs the filters from the one with the number `next`, until one refuses or must wait.
filters::Verdict run_filters(const HubPtr& hub, const RequestPtr& ctx, std::size_t& next,
                             std::size_t end = std::size(kFilters)) {
  while (next < end) {
    const auto& filter = kFilters[next++];
    bool is_recorded = filter.run != filters::impersonate || ctx->request.headers.has("Impersonate-User");
    StageTimer timer(hub->flow, *ctx, is_recorded ? filter.stage : "");
    auto verdict = filter.run(hub->serving, *ctx);
    if (next == 1) hub->flow.record_arrival(*ctx);
    if (verdict.refusal || verdict.must_wait()) return verdict;
  }
  return std::nullopt;
}

http::Response timeout_response(const RequestContext& ctx) {
  return status_response(ctx, Status(504, "Timeout", "Timeout: request did not complete within the allotted timeout"));
}

// Waits for the decision of a filter, then runs the remaining ones.
awaitable<filters::Refusal> resume_filters(HubPtr hub, RequestPtr ctx, awaitable<filters::Refusal> later,
                                           std::size_t next) {
  auto decided = co_await with_deadline(hub->env, ctx->timeout, std::move(later));
  if (!decided) co_return timeout_response(*ctx);
  if (*decided) co_return std::move(*decided);
  auto verdict = run_filters(hub, ctx, next);
  if (!verdict.must_wait()) co_return std::move(verdict.refusal);
  co_return co_await resume_filters(hub, ctx, std::move(verdict.later), next);
}

// All filters, on a shared store. What is wrong with the store is told only to those who may send the request.
awaitable<filters::Refusal> catch_up_and_filter(HubPtr hub, RequestPtr ctx) {
  std::size_t next = 0;
  auto early = run_filters(hub, ctx, next, kFiltersBeforeCatchingUp);
  if (early.refusal) co_return std::move(early.refusal);
  const auto caught_up = co_await catch_up(hub, ctx);
  auto verdict = run_filters(hub, ctx, next);
  if (verdict.must_wait()) verdict.refusal = co_await resume_filters(hub, ctx, std::move(verdict.later), next);
  if (verdict.refusal) co_return std::move(verdict.refusal);
  if (!caught_up) co_return status_response(*ctx, caught_up.error());
  if (const auto damage = find_needed_damage(*hub, *ctx)) co_return status_response(*ctx, *damage);
  co_return std::nullopt;
}

// The answer when a handler has thrown. Rethrows the exception of a cancelled request.
http::Response panic_response(HubState& hub, const RequestContext& ctx, std::exception_ptr error) {
  try {
    std::rethrow_exception(error);
  } catch (const boost::system::system_error& e) {
    if (e.code() == asio::error::operation_aborted) throw;
    hub.env.log.error("{} {}: {}", ctx.request.method, ctx.request.target, e.what());
  } catch (const std::exception& e) {
    hub.env.log.error("{} {}: {}", ctx.request.method, ctx.request.target, e.what());
  }
  ++hub.metrics->panics;
  audit_panic(ctx);
  return text_response(500, "This request caused apiserver to panic. Look in the logs for details.\n");
}

// Warnings take at most 4,096 characters, as in kube-apiserver. If there are more, each is truncated.
void add_warnings(const RequestContext& ctx, http::Response& response) {
  constexpr std::size_t kMaxCharacters = 4096;
  constexpr std::size_t kMaxCharactersEach = 256;
  std::size_t total = 0;
  for (const auto& warning : ctx.warnings) total += utf8_length(warning);
  bool is_cut = total > kMaxCharacters;
  std::size_t sent = 0;
  for (const auto& warning : ctx.warnings) {
    std::string quoted;
    std::size_t characters = 0;
    for (char c : api::with_whole_characters(warning)) {
      if (!is_utf8_continuation(c) && ++characters > kMaxCharactersEach && is_cut) break;
      if (c == '"' || c == '\\') quoted += '\\';
      if (static_cast<unsigned char>(c) >= 0x20 && c != 0x7f) quoted += c;
    }
    sent += utf8_length(quoted);
    if (sent > kMaxCharacters) return;
    response.headers.add("Warning", "299 - \"" + quoted + "\"");
  }
}

void add_headers(const RequestContext& ctx, http::Response& response) {
  response.headers.set("Audit-Id", ctx.audit_id);
  if (!response.headers.has("Cache-Control")) response.headers.set("Cache-Control", "no-cache, private");
  add_warnings(ctx, response);
}

// One allocation for both.
struct TicketedRequest {
  explicit TicketedRequest(http::Request request) : ctx(std::move(request)) { ctx.ticket = &ticket; }
  RequestContext ctx;
  Ticket ticket{ctx};
};

http::Request as_its_sender_made_it(const HubState& hub, http::Request request) {
  unwrap_container_request(request, hub.serving.authentication->service_accounts(), hub.objects);
  return request;
}

RequestPtr make_context(http::Request request) {
  auto both = std::make_shared<TicketedRequest>(std::move(request));
  RequestContext* ctx = &both->ctx;
  return {std::move(both), ctx};
}

// Gives back the request's seats and completes the audit log, however the request ends.
struct InFlight {
  RequestPtr ctx;
  explicit InFlight(RequestPtr c) : ctx(std::move(c)) {}
  ~InFlight() {
    if (ctx->in_flight) --*ctx->in_flight;
    if (ctx->ticket) std::exchange(ctx->ticket, nullptr)->release();
    audit_if_cancelled(*ctx);
  }
};

void finish(HubState& hub, const RequestContext& ctx, http::Response& response, std::string_view why_refused) {
  add_headers(ctx, response);
  ctx.ticket->add_headers(response);
  hub.metrics->count_request(ctx, response.code, hub.env.clock.now() - ctx.started);
  hub.flow.record_response(ctx, response.code, why_refused);
  interrupt_heartbeats_after(hub, ctx, response.code);
}

// Uses only filters that leave no trace, because the request will pass all of them later.
bool is_sender_refused(ServingState& serving, const http::Request& head) {
  RequestContext ctx(head);
  ctx.info = read_request_info(ctx.request, ctx.url);
  for (auto filter : {filters::authenticate, filters::impersonate, filters::authorize}) {
    auto verdict = filter(serving, ctx);
    if (verdict.refusal || verdict.must_wait()) return !verdict.must_wait();
  }
  return false;
}

}  // namespace

std::optional<http::Response> refuse_sender(const HubPtr& hub, const http::Request& given) {
  const auto head = as_its_sender_made_it(*hub, given);
  // Another hub may just have made the sender's account or role, and catching up would mean to wait.
  const bool has_credentials =
      head.headers.has("Authorization") || head.peer.certificate || !head.peer.common_name.empty();
  if (hub->store.shared() && has_credentials) return std::nullopt;
  if (!is_sender_refused(hub->serving, head)) return std::nullopt;
  auto ctx = make_context(head);
  InFlight in_flight(ctx);
  std::size_t next = 0;
  auto refusal = run_filters(hub, ctx, next).refusal;
  if (!refusal) return refusal;
  audit_answer(hub->options.auditor, *ctx, *refusal);
  const std::string why_refused = refusal_message(*ctx, *refusal);
  refusal = in_wanted_format_now(*ctx, std::move(*refusal));
  audit_delivery(ctx, *refusal);
  finish(*hub, *ctx, *refusal, why_refused);
  return refusal;
}

awaitable<std::string> identify_sender(HubPtr hub, http::Request head) {
  RequestContext ctx(std::move(head));
  auto verdict = filters::authenticate(hub->serving, ctx);
  if (verdict.must_wait()) co_await with_deadline(hub->env, hub->options.request_timeout, std::move(verdict.later));
  co_return ctx.user.is_in("system:authenticated") ? ctx.user.name : "";
}

awaitable<http::Response> handle_request(HubPtr hub, http::Request request) {
  auto ctx = make_context(as_its_sender_made_it(*hub, std::move(request)));
  InFlight in_flight(ctx);
  http::Response response;
  std::size_t next = 0;
  filters::Verdict verdict = std::nullopt;
  if (hub->store.shared()) {
    verdict.refusal = co_await catch_up_and_filter(hub, ctx);
  } else {
    verdict = run_filters(hub, ctx, next);
  }
  if (verdict.must_wait()) verdict.refusal = co_await resume_filters(hub, ctx, std::move(verdict.later), next);
  if (verdict.refusal) {
    response = std::move(*verdict.refusal);
  } else {
    std::exception_ptr error;
    try {
      const bool may_meet_fault = ctx->info.is_resource && !hub->client_faults->entries.empty();
      ctx->is_reviewed = may_meet_fault;
      if (may_see_heartbeats(*hub, *ctx)) co_await settle_heartbeats(hub, ctx);
      auto handler = may_meet_fault ? route_under_faults(hub, ctx, route) : route(hub, ctx);
      if (ctx->info.is_long_running()) {
        response = co_await std::move(handler);
        expose_watch_to_faults(hub, ctx, response);
      } else {
        auto in_time = co_await with_deadline(hub->env, ctx->timeout, std::move(handler));
        response = in_time ? std::move(*in_time) : timeout_response(*ctx);
      }
    } catch (...) {
      error = std::current_exception();
    }
    if (error) response = panic_response(*hub, *ctx, error);
  }
  audit_answer(hub->options.auditor, *ctx, response);
  const std::string why_refused = refusal_message(*ctx, response);
  if (wants_other_format(*ctx)) response = co_await in_wanted_format(hub, ctx, std::move(response));
  audit_delivery(ctx, response);
  if (ctx->audited && ctx->audited->must_wait()) co_await ctx->audited->written();
  finish(*hub, *ctx, response, why_refused);
  if (ctx->ticket->takes_turns() && response.code == 200) {
    auto owner = std::make_shared<std::pair<HubPtr, RequestPtr>>(hub, ctx);
    keep_until_written(*std::exchange(ctx->ticket, nullptr), std::move(owner), response);
  }
  co_return response;
}

}  // namespace kubeloop::apiserver
