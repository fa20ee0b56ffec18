// The filters that every request passes before it is routed, and the state that they share. Each filter checks one
// aspect of the request and fills in its context. It returns a response only to refuse the request. Called by the
// handler chain.
#pragma once
#include <cstdint>
#include <optional>

#include "apiserver/hub/hub.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/base/rng.hpp"

namespace kubeloop::apiserver {

class Authentication;  // authentication/authentication.hpp
class Authorizer;      // authorization/authorizer.hpp
class FlowControl;     // fairness/flow_control.hpp

// The state of request handling: the kinds that are served, and how many requests are running. `clock` and `options`
// must outlive it.
struct ServingState {
  ServingState(const Clock& c, const HubOptions& o, Rng ids) : clock(c), options(o), audit_ids(ids) {}

  const Clock& clock;
  const HubOptions& options;
  std::shared_ptr<Authentication> authentication;
  api::SchemaPtr schema = api::Schema::builtin_snapshot();  // for new requests
  Rng audit_ids;
  std::shared_ptr<Authorizer> authorizer;
  std::shared_ptr<FlowControl> flow_control;
  std::uint64_t last_request = 0;
  int reads_in_flight = 0, writes_in_flight = 0;
  bool is_started = false;
  bool is_stopping = false;
  std::vector<std::string_view> finished_checks;  // of the parts that the hub has created (kSystemParts)
};

namespace filters {

using Refusal = std::optional<http::Response>;  // nothing: the request may go on

// A filter decides at once, or returns a coroutine that decides, for example after it has asked a webhook. The filter's
// arguments outlive that coroutine; it may be destroyed without having been started.
struct Verdict {
  Verdict(std::nullopt_t) {}
  Verdict(http::Response r) : refusal(std::move(r)) {}
  Verdict(Refusal r) : refusal(std::move(r)) {}
  Verdict(awaitable<Refusal> l) : later(std::move(l)) {}

  bool must_wait() const { return later.valid(); }

  Refusal refusal;
  awaitable<Refusal> later;
};

// Reads verb, resource and names from the path, and actor and cause from the headers.
Verdict read_info(ServingState& serving, RequestContext& ctx);
// Uses the Audit-ID header, or a new random id.
Verdict set_audit_id(ServingState& serving, RequestContext& ctx);
// 503 for resources while the hub starts or stops.
Verdict check_serving(ServingState& serving, RequestContext& ctx);
// Applies ?timeout= and the server's own limit. 400 when it cannot be parsed.
Verdict set_deadline(ServingState& serving, RequestContext& ctx);
// Finds the user by client certificate or bearer token. 401 for invalid credentials, and for none at all unless
// anonymous requests are allowed.
Verdict authenticate(ServingState& serving, RequestContext& ctx);
// Asks the audit policy about the authenticated user's request, and records that it was received. Refuses nothing.
Verdict audit(ServingState& serving, RequestContext& ctx);
// Applies Impersonate-User and Impersonate-Group. 403 for callers who may not impersonate.
Verdict impersonate(ServingState& serving, RequestContext& ctx);
// Lets the request wait until it may run, or answers 429.
Verdict limit_concurrency(ServingState& serving, RequestContext& ctx);
// 403 unless an authorizer allows the request.
Verdict authorize(ServingState& serving, RequestContext& ctx);
// With --audit-log-mode=blocking-strict, waits until the request is on record. 500 if it cannot be.
Verdict wait_for_audit(ServingState& serving, RequestContext& ctx);

}  // namespace filters
}  // namespace kubeloop::apiserver
