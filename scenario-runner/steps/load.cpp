// Runs the step `load`: creates objects at drawn times and deletes each after its lifetime.
#include "scenario-runner/steps/load.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <bit>
#include <map>

#include "scenario-runner/language/served_kinds.hpp"
#include "scenario-runner/steps/bulk.hpp"

namespace kubeloop::simulator {
namespace {

__extension__ using Wide = unsigned __int128;

constexpr std::uint64_t kLn2 = 2977044472;  // ln 2 in units of 2^-32

std::uint64_t as_count(Duration duration) {
  return static_cast<std::uint64_t>(std::max<Duration::rep>(duration.count(), 0));
}

Duration as_duration(Wide nanoseconds) {
  return Duration(static_cast<std::int64_t>(nanoseconds));
}

// Pause before a delete request that failed temporarily is repeated.
constexpr Duration kRemoveRetryInterval = std::chrono::seconds(1);

// Whether the hub has rejected the request as invalid; after any other error it may succeed when repeated.
bool is_refusal(const Status& status) {
  for (int code : {400, 401, 403, 404, 405, 415, 422}) {
    if (status.code() == code) return true;
  }
  return false;
}

}  // namespace

std::uint64_t minus_log(std::uint64_t u) {
  // log2 by repeated squaring: each squaring of the mantissa, which is in [1, 2), yields one binary digit.
  auto whole = static_cast<std::uint64_t>(63 - std::countl_zero(u));
  std::uint64_t mantissa = (u << (63 - whole)) >> 32;  // fixed-point: 2^31 stands for 1
  std::uint64_t fraction = 0;
  for (int digit = 0; digit < 32; ++digit) {
    mantissa = (mantissa * mantissa) >> 31;
    fraction <<= 1;
    if (mantissa >= (std::uint64_t{1} << 32)) {
      mantissa >>= 1;
      fraction |= 1;
    }
  }
  std::uint64_t log2 = (whole << 32) | fraction;
  std::uint64_t minus_log2 = (std::uint64_t{64} << 32) - log2;
  return static_cast<std::uint64_t>((Wide{minus_log2} * kLn2) >> 32);
}

Arrivals::Arrivals(const LoadStep& load, Rng rng)
    : distribution_(load.distribution),
      arrivals_(load.arrivals),
      per_(load.per),
      length_(load.length),
      lifetime_(load.lifetime.value_or(Duration::zero())),
      spread_(load.lifetime_spread),
      gaps_(rng.fork("gaps")),
      lifetimes_(rng.fork("lifetimes")) {}

std::optional<Duration> Arrivals::next() {
  if (distribution_ == LoadStep::Distribution::kConstant) {
    // Computed from the start, so that rounding errors do not add up.
    at_ =
        as_duration(Wide{as_count(per_)} * static_cast<std::uint64_t>(count_) / static_cast<std::uint64_t>(arrivals_));
  } else {
    at_ += draw_gap();
  }
  ++count_;
  if (at_ >= length_ || count_ > kMaxArrivals) return std::nullopt;
  return at_;
}

Duration Arrivals::draw_gap() {
  auto arrivals = static_cast<std::uint64_t>(arrivals_);
  if (distribution_ == LoadStep::Distribution::kPoisson) {
    std::uint64_t log = minus_log(gaps_.next() | 1);
    return as_duration((Wide{log} * as_count(per_) / arrivals) >> 32);
  }
  return as_duration(gaps_.below(2 * as_count(per_) / arrivals + 1));
}

Duration Arrivals::draw_lifetime() {
  if (spread_ == Duration::zero()) return lifetime_;
  return lifetime_ - spread_ + as_duration(lifetimes_.below(2 * as_count(spread_) + 1));
}

struct Load::State {
  State(const Env& e, TaskGroup& t, client::ApiClient& c, LoadStep s, Rng random)
      : env(e),
        tasks(t),
        client(c),
        step(std::move(s)),
        arrivals(step, random),
        writes(t, kMaxLoadWrites),
        removals(t, kMaxLoadWrites) {}

  const Env& env;
  TaskGroup& tasks;
  client::ApiClient& client;
  LoadStep step;
  Arrivals arrivals;
  BoundedWrites writes, removals;
  CustomKindPtr custom;  // `resource` may point into it
  std::optional<api::Resource> resource;
  bool has_ended = false;  // no more arrivals, and all requests are answered
  Signal ended;
  // (expiry, number) -> (namespace, name). The number separates objects that expire at the same time.
  std::map<std::pair<Instant, std::int64_t>, std::pair<std::string, std::string>> expiring;
  Signal expiring_changed;
  std::optional<Status> error;
};

Load::Load(const Env& env, TaskGroup& tasks, client::ApiClient& client, LoadStep step, Rng random)
    : state_(std::make_shared<State>(env, tasks, client, std::move(step), random)) {}

void Load::start() {
  state_->tasks.spawn("load " + state_->step.what.name, create_arrivals(state_));
  if (state_->step.lifetime) state_->tasks.spawn("end of load " + state_->step.what.name, remove_expired(state_));
}

awaitable<void> Load::create_arrivals(std::shared_ptr<State> state) {
  for (;;) {
    const auto custom = co_await await_kind_of(state->env, state->client, state->step.what.manifest);
    if (custom) state->custom = *custom;
    if (custom || is_refusal(custom.error())) break;
    co_await sleep_for(state->env, kRemoveRetryInterval);
  }
  Instant begin = state->env.clock.now();
  std::int64_t number = 0;
  for (auto at = state->arrivals.next(); at && !state->error; at = state->arrivals.next()) {
    if (begin + *at > state->env.clock.now()) co_await sleep_until(state->env, begin + *at);
    if (state->error) break;
    Duration lifetime = state->step.lifetime ? state->arrivals.draw_lifetime() : Duration::zero();
    auto write = create(state, ++number, lifetime);
    co_await state->writes.start(std::move(write));
  }
  Instant end = begin + state->step.length;
  if (!state->error && end > state->env.clock.now()) co_await sleep_until(state->env, end);
  co_await state->writes.wait_for_all();
  state->has_ended = true;
  state->ended.notify();
  state->expiring_changed.notify();
}

awaitable<void> Load::create(std::shared_ptr<State> state, std::int64_t number, Duration lifetime) {
  auto object = make_object(state->step.what, number);
  auto target = object ? target_of(*object, state->custom) : Result<ObjectTarget>(std::unexpected(object.error()));
  if (!target) {
    state->error = target.error();
    co_return;
  }
  state->resource = target->resource;
  std::string name = (*object)["metadata"]["name"].get<std::string>();
  std::string body = object->dump();
  client::Cause cause;
  auto creator = state->client.identity();
  if (!state->step.user.empty()) creator.impersonate_user = state->step.user;
  auto client = state->client.as(std::move(creator));
  auto created = co_await client.create(target->resource, target->namespace_, std::move(body), cause);
  if (!created && is_refusal(created.error())) {
    if (!state->error) {
      state->error = Status(created.error().code(), created.error().reason(), name + ": " + created.error().message());
    }
    co_return;
  }
  // After any other error the object may exist although the answer was lost, so it is deleted later as well.
  if (!state->step.lifetime) co_return;
  state->expiring[{state->env.clock.now() + lifetime, number}] = {target->namespace_, name};
  state->expiring_changed.notify();
}

awaitable<void> Load::remove_expired(std::shared_ptr<State> state) {
  while (!state->has_ended || !state->expiring.empty()) {
    if (state->expiring.empty()) {
      co_await state->expiring_changed.wait();
      continue;
    }
    Instant first = state->expiring.begin()->first.first;
    if (first > state->env.clock.now()) {
      co_await state->expiring_changed.wait_until(state->env, first);
      continue;
    }
    auto [namespace_, name] = state->expiring.begin()->second;
    state->expiring.erase(state->expiring.begin());
    auto write = remove(state, namespace_, name);
    co_await state->removals.start(std::move(write));
  }
}

awaitable<void> Load::remove(std::shared_ptr<State> state, std::string namespace_, std::string name) {
  for (;;) {
    client::Cause cause;
    auto removed = co_await state->client.remove(*state->resource, namespace_, name, "", cause);
    if (removed || is_refusal(removed.error())) co_return;
    co_await sleep_for(state->env, kRemoveRetryInterval);
  }
}

awaitable<Result<void>> Load::wait_for_end() {
  auto state = state_;
  while (!state->has_ended) co_await state->ended.wait();
  if (state->error) co_return failure(*state->error);
  co_return Result<void>();
}

std::optional<Status> Load::error() const {
  return state_->error;
}

}  // namespace kubeloop::simulator
