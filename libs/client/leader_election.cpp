// Runs leader election: acquires, renews and releases the Lease as leader_election_plan.cpp decides. LeaderFence blocks
// the writes of a component that may have lost the lease.
#include "libs/client/leader_election.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/views/node.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/metrics.hpp"
#include "libs/base/ticks.hpp"
#include "libs/client/event_recorder.hpp"

namespace kubeloop::client {

namespace {

using nlohmann::json;

// Time limits at a stop: for releasing the lease, and then for the event about it.
constexpr Duration kReleaseLimit = std::chrono::seconds(2);
constexpr Duration kLastEventLimit = std::chrono::seconds(1);

ApiClient elector_client(const ApiClient& client) {
  ClientIdentity identity = client.identity();
  identity.actor += "/leader-election";
  return client.as(std::move(identity));
}

ElectionRecord record_of(const api::Lease& lease) {
  ElectionRecord record;
  record.holder = lease.spec.holderIdentity;
  record.duration_seconds = std::clamp<std::int64_t>(lease.spec.leaseDurationSeconds.value_or(0), 0, INT32_MAX);
  record.acquired = lease.spec.acquireTime;
  record.renewed = lease.spec.renewTime;
  record.transitions = lease.spec.leaseTransitions.value_or(0);
  return record;
}

// Updates the fields of the election in the lease that was read, and keeps everything else.
std::string with_record(const std::string& document, const ElectionRecord& record, const LeaderElectionOptions& own) {
  json lease = document.empty() ? json::object() : api::parse_document(document);
  if (!lease.is_object()) lease = json::object();
  lease["apiVersion"] = api::kLeases.api_version();
  lease["kind"] = std::string(api::kLeases.kind);
  auto& metadata = lease["metadata"];
  if (!metadata.is_object()) metadata = json::object();
  metadata["name"] = own.lease_name;
  metadata["namespace"] = own.lease_namespace;
  auto& spec = lease["spec"];
  if (!spec.is_object()) spec = json::object();
  spec["holderIdentity"] = record.holder;
  spec["leaseDurationSeconds"] = record.duration_seconds;
  spec["acquireTime"] = record.acquired;
  spec["renewTime"] = record.renewed;
  spec["leaseTransitions"] = record.transitions;
  return api::json_text(lease);
}

}  // namespace

struct LeaderElector::State {
  State(Env e, const ApiClient& c, LeaderElectionOptions o)
      : env(std::move(e)),
        client(elector_client(c)),
        options(std::move(o)),
        tasks(env, TaskGroup::OnException::kEnd),
        events(env.child("events"), tasks, client, options.event_source, "") {
    if (options.heartbeats) heartbeat = &options.heartbeats->of_lease(options.lease_namespace, options.lease_name);
  }

  Env env;
  ApiClient client;
  LeaderElectionOptions options;
  TaskGroup tasks;
  EventRecorder events;
  ElectionView view;
  std::string document;  // the lease as last read or written; "" = there is none
  api::Lease lease;      // the same, decoded
  bool is_lost = false;
  bool may_hold = false;  // a write was sent, even if its response never arrived
  bool is_stopping = false;
  std::uint64_t slow_paths = 0;
  api::Heartbeat* heartbeat = nullptr;

  std::string lease_path() const { return options.lease_namespace + "/" + options.lease_name; }
  bool is_leading() const { return !is_lost && view.leads_until && env.clock.now() < *view.leads_until; }

  // Time limit for one request. A leader's request never lasts beyond the moment at which it must stop acting.
  Duration limit() const {
    Duration most = request_limit(options.timing);
    return view.leads_until ? std::min(most, *view.leads_until - env.clock.now()) : most;
  }

  void record_event(const char* what) {
    api::ObjectReference about;
    about.kind = api::kLeases.kind;
    about.apiVersion = api::kLeases.api_version();
    about.namespace_ = options.lease_namespace;
    about.name = options.lease_name;
    about.uid = lease.metadata.uid;
    about.resourceVersion = lease.metadata.resourceVersion;
    events.event(about, "Normal", "LeaderElection", options.identity + " " + what, Cause(lease.metadata.revision()));
  }

  // Stores the lease. Returns false when the text is not a lease.
  bool remember_lease(std::string text) {
    auto decoded = api::decode_view<api::Lease>(text);
    if (!decoded) return false;
    lease = std::move(*decoded);
    document = std::move(text);
    return true;
  }

  // Reads the lease from the API server. Returns false when that failed.
  awaitable<bool> read_lease(Duration most) {
    auto request = client.get(api::kLeases, options.lease_namespace, options.lease_name, Cause());
    auto answer = co_await with_deadline(env, most, std::move(request));
    if (answer && *answer) {
      if (!remember_lease(std::move(**answer))) co_return false;
      view = after_read(std::move(view), record_of(lease), env.clock.now());
      co_return true;
    }
    if (answer && answer->error().code() == 404) {
      document.clear();
      lease = api::Lease();
      view = after_read(std::move(view), std::nullopt, env.clock.now());
      co_return true;
    }
    env.log.warning("the lease {} cannot be read: {}", lease_path(), answer ? answer->error().message() : "timed out");
    co_return false;
  }

  // Creates the lease, or updates the one that was read. Returns true when the write was accepted.
  awaitable<bool> write(ElectionRecord record, Duration most) {
    std::string body = with_record(document, record, options);
    Cause cause;
    auto request = document.empty() ? client.create(api::kLeases, options.lease_namespace, std::move(body), cause)
                                    : client.update(api::kLeases, options.lease_namespace, options.lease_name,
                                                    std::move(body), cause);
    auto answer = co_await with_deadline(env, most, std::move(request));
    if (answer && *answer && remember_lease(std::move(**answer))) co_return true;
    env.log.info("the lease {} was not written: {}", lease_path(),
                 !answer   ? "timed out"
                 : *answer ? "the response is not a Lease"
                           : answer->error().message());
    co_return false;
  }

  // Writes `record`. Returns true when this candidate is the leader as a result.
  awaitable<bool> claim(ElectionRecord record) {
    Instant sent = env.clock.now();
    may_hold = true;
    bool is_written = co_await write(record, limit());
    if (!is_written) co_return false;
    view = after_write(std::move(view), std::move(record), options.timing, sent, env.clock.now());
    co_return true;
  }

  ElectionDecision decide_now() const {
    return decide(view, options.identity, options.timing, env.clock.now(), env.clock.wall());
  }
  static bool is_claim(const ElectionDecision& decision) {
    return decision.kind == ElectionDecision::Kind::kAcquire || decision.kind == ElectionDecision::Kind::kRenew;
  }

  // Reads the lease once, and claims it if it is free.
  awaitable<bool> try_to_acquire() {
    bool is_known = co_await read_lease(limit());
    if (!is_known) co_return false;
    auto decision = decide_now();
    if (!is_claim(decision)) {
      env.log.debug("the lease {} is held by {}", lease_path(), view.record->holder);
      co_return false;
    }
    co_return co_await claim(std::move(decision.record));
  }

  bool skip_renewal(Instant due) {
    if (heartbeat == nullptr || !heartbeat->skip(env.clock.wall_at(due))) return false;
    view.leads_until = end_of_lead(options.timing, due, due + heartbeat->round_trip());
    return true;
  }

  // First updates the lease as last seen, since normally nobody else has written to it. If that fails, reads it again.
  awaitable<bool> try_to_renew() {
    auto decision = decide_now();
    if (decision.kind == ElectionDecision::Kind::kRenew) {
      const Instant sent = env.clock.now();
      if (heartbeat != nullptr) {
        if (auto settled = heartbeat->take_settled_object(); !settled.empty()) remember_lease(std::move(settled));
        heartbeat->note_sending();
      }
      bool is_renewed = co_await claim(std::move(decision.record));
      if (is_renewed && heartbeat != nullptr) heartbeat->note_success(env.clock.now() - sent);
      if (is_renewed) co_return true;
    }
    if (!is_leading()) co_return false;
    ++slow_paths;
    bool is_known = co_await read_lease(limit());
    if (!is_known || !is_leading()) co_return false;
    decision = decide_now();
    if (!is_claim(decision)) co_return false;
    co_return co_await claim(std::move(decision.record));
  }

  // Returns true when the lease was released.
  awaitable<bool> release() {
    // Twice, because a renewal that was cancelled may still arrive between the read and the write.
    for (int tries = 0; tries < 2; ++tries) {
      bool is_known = co_await read_lease(kReleaseLimit);
      if (!is_known || !view.record || view.record->holder != options.identity) break;
      ElectionRecord record = released(*view.record, env.clock.wall());
      bool is_released = co_await write(std::move(record), kReleaseLimit);
      if (is_released) co_return true;
    }
    co_return false;
  }
};

std::string make_identity(const std::string& host, Rng rng) {
  return host + "_" + rng.uuid();
}

LeaderElector::LeaderElector(Env env, const ApiClient& client, LeaderElectionOptions options)
    : state_(std::make_shared<State>(std::move(env), client, std::move(options))) {}

LeaderElector::~LeaderElector() = default;

awaitable<void> LeaderElector::acquire() {
  auto state = state_;
  state->env.log.info("attempting to acquire leader lease {} as {}", state->lease_path(), state->options.identity);
  while (true) {
    bool is_acquired = co_await state->try_to_acquire();
    if (is_acquired) break;
    Instant at = next_attempt(state->options.timing, state->env.clock.now(), state->env.rng);
    co_await sleep_until(state->env, at);
  }
  state->env.log.info("leading by lease {}", state->lease_path());
  state->record_event("became leader");
}

awaitable<void> LeaderElector::hold(TaskGroup& acting) {
  auto state = state_;
  auto& clock = state->env.clock;
  state->tasks.report_to(acting);
  if (state->heartbeat != nullptr) state->heartbeat->interrupt();  // it may be that of the leader before
  IdleTicks ticks(clock, state->options.timing.retry_period,
                  [&] { return state->is_leading() && state->skip_renewal(clock.now()); },
                  {.catch_up = [&](const SkippedRings& rings) { state->skip_renewal(rings.last); }});
  for (Instant began = clock.now();;) {
    const Instant next = std::min(next_renewal(state->options.timing, began, clock.now()), *state->view.leads_until);
    began = co_await ticks.sleep_from(next);
    if (state->decide_now().kind == ElectionDecision::Kind::kLost) break;
    co_await state->env.faults.reach("before-renew");
    bool is_renewed = co_await state->try_to_renew();
    // Another holder in the lease means that it is lost immediately; any other failure is retried until the deadline.
    if (!is_renewed && state->decide_now().kind == ElectionDecision::Kind::kLost) break;
  }
  state->is_lost = true;
  acting.fail(std::make_exception_ptr(LeadershipLost()));
  state->record_event("stopped leading");
}

awaitable<void> LeaderElector::stop() {
  auto state = state_;
  if (std::exchange(state->is_stopping, true)) {
    co_await state->tasks.join();
    co_return;
  }
  bool has_new_event = state->is_lost;
  if (!state->is_lost && state->may_hold) {
    bool has_led = state->view.leads_until.has_value();
    state->is_lost = true;  // from here on it does not lead, whether or not the release succeeds
    auto releasing = state->release();
    auto is_released = co_await with_deadline(state->env, kReleaseLimit, std::move(releasing));
    if (is_released && *is_released && has_led) {
      state->record_event("stopped leading");
      has_new_event = true;
    }
  }
  state->is_lost = true;
  if (has_new_event) co_await state->events.drain(kLastEventLimit);
  co_await state->tasks.stop_and_join();
}

awaitable<bool> LeaderElector::release_for_dead() {
  auto state = state_;
  co_return co_await state->release();
}

bool LeaderElector::is_leading() const {
  return state_->is_leading();
}

const std::string& LeaderElector::identity() const {
  return state_->options.identity;
}

std::string LeaderElector::metrics() const {
  static constexpr metrics::Definition kStatus{metrics::Type::kGauge, "leader_election_master_status", "name",
                                               "Whether this process leads by the lease: 0 standby, 1 leader."};
  static constexpr metrics::Definition kSlowPaths{metrics::Type::kCounter, "leader_election_slowpath_total", "name",
                                                  "Renewals that had to read the lease again."};
  metrics::Registry out;
  out.series(kStatus, {state_->options.lease_name}).set(state_->is_leading() ? 1 : 0);
  out.series(kSlowPaths, {state_->options.lease_name}).set(state_->slow_paths);
  return out.text();
}

LeaderFence::LeaderFence(http::Transport& hub, std::function<bool()> is_leading)
    : hub_(hub), is_leading_(std::move(is_leading)) {}

awaitable<Result<http::Response>> LeaderFence::send(http::Request request) {
  if (request.method != "GET" && !is_leading_()) {
    co_return failure(503, "ServiceUnavailable", "not sent: this process does not lead");
  }
  co_return co_await hub_.send(std::move(request));
}

}  // namespace kubeloop::client
