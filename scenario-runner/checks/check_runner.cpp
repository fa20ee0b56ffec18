// Runs checks against a live cluster. A check of the present reads its objects, and a longer wait watches them until it
// is worth reading again. Checks over a span of time and about the past see every change. What no watch shows, such as
// a log, is sampled.
#include "scenario-runner/checks/check_runner.hpp"

#include <boost/asio/this_coro.hpp>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "scenario-runner/checks/ask_containers.hpp"
#include "scenario-runner/checks/placement_decisions.hpp"
#include "scenario-runner/checks/stale_status.hpp"
#include "scenario-runner/language/pattern.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/served_kinds.hpp"

namespace kubeloop::simulator {
namespace {

// How long a check that is judged at once waits for a current status, and how often it looks.
constexpr Duration kStatusTimeout = std::chrono::seconds(3), kStatusInterval = std::chrono::milliseconds(20);
// A wait looks at its check after every commit, and after kPollInterval without one, but not more often than every
// kMinInterval, or kIntervalPerObject for each object of the check.
constexpr Duration kPollInterval = std::chrono::seconds(5);
constexpr Duration kMinInterval = std::chrono::milliseconds(20);
constexpr Duration kIntervalPerObject = std::chrono::milliseconds(1);
constexpr Duration kSampleInterval = std::chrono::seconds(1);
// Most waits end with their second read, and a watch begins with one more list.
constexpr int kReadsBeforeWatch = 2;
// The watch of a hub that has lost its store stays open and silent. So a wait reads again when its time has doubled.
constexpr Duration kLeastTrustInWatch = std::chrono::seconds(30);

struct WaitPauses {
  const Env& env;
  FlowRecord& flow;
  Instant deadline;

  awaitable<void> until_next_look(std::size_t objects) const {
    const Instant now = env.clock.now();
    const Duration pause = std::max(kMinInterval, kIntervalPerObject * static_cast<std::int64_t>(objects));
    co_await flow.changed().wait_until(env, std::min(deadline, now + kPollInterval));
    co_await sleep_until(env, std::min(deadline, now + pause));
  }

  // Passes the looks before `end` at which the watch shows that the check does not hold.
  awaitable<void> while_failing(SpanCheck& span, ClusterWatch& watch, std::size_t objects, Instant end) const {
    const auto can_tell = [&] { return env.clock.now() < std::min(end, deadline) && watch.apply_latest(); };
    co_await until_next_look(objects);
    if (!can_tell()) co_return;
    span.begin(watch.view());
    watch.add(span);
    while (!span.problem().empty() && !is_undecided(span.problem())) {
      objects = 0;
      for (const auto& kind : kinds_of(span.check())) objects += watch.view().objects(view_name_of(kind)).size();
      co_await until_next_look(objects);
      if (!can_tell()) co_return;
    }
  }

  awaitable<void> until_worth_reading(const Check& check, http::Transport& hub, std::size_t objects,
                                      Instant end) const {
    SpanCheck span(check, SpanCheck::Mode::kEventually, env.clock);
    ClusterWatch watch(env, hub, check);
    TaskGroup streams(env);
    watch.start(streams);
    std::exception_ptr error;
    try {
      co_await while_failing(span, watch, objects, end);
    } catch (...) {
      error = std::current_exception();
    }
    co_await asio::this_coro::throw_if_cancelled(false);
    co_await streams.stop_and_join();
    co_await asio::this_coro::throw_if_cancelled(true);
    if (error) std::rethrow_exception(error);
  }
};

}  // namespace

CheckRunner::CheckRunner(const Env& env, http::Transport& hub, client::ApiClient client, FlowRecord& flow,
                         TaskGroup& tasks, bool replays_history)
    : env_(env), hub_(hub), client_(std::move(client)), flow_(flow), tasks_(tasks), replays_history_(replays_history) {}

ClusterWatch& CheckRunner::watch() {
  if (!watch_) {
    watch_ = std::make_unique<ClusterWatch>(env_, hub_, flow_, replays_history_);
    watch_->start(tasks_);
  }
  return *watch_;
}

awaitable<void> CheckRunner::watch_loops() {
  if (loops_) co_return;
  loops_ = std::make_unique<LoopWatch>(env_, hub_, flow_);
  co_await loops_->start(tasks_, replays_history_);
}

awaitable<void> CheckRunner::catch_up() {
  if (watch_) co_await watch_->catch_up();
  std::vector<std::weak_ptr<SpanCheck>> sampled;
  for (const auto& span : spans_) {
    if (span->check().is_sampled()) sampled.push_back(span);
  }
  for (const auto& span : sampled) co_await sample(span);
}

awaitable<Result<std::string>> CheckRunner::ask(const Check& check) {
  if (const auto* loops = std::get_if<ControlLoopsCheck>(&check.what)) {
    co_await watch_loops();
    co_return co_await loops_->problem(*loops);
  }
  HubAccess hub{env_, hub_, client_};
  if (auto* access = std::get_if<AccessCheck>(&check.what)) co_return co_await ask_authorizer(hub, *access);
  std::string found;
  hub.found = &found;
  auto problem = co_await ask_containers(hub, std::get<ContainerCheck>(check.what));
  found_[&check] = std::move(found);
  co_return problem;
}

std::string CheckRunner::found_by(const Check& check) const {
  const auto found = found_.find(&check);
  return found == found_.end() ? "" : found->second;
}

std::string CheckRunner::with_decisions(const Check& check, std::string problem,
                                        std::vector<std::string> misplaced) const {
  if (problem.empty() || !std::holds_alternative<PlacementCheck>(check.what)) return problem;
  return with_scheduler_decisions(std::move(problem), std::move(misplaced), flow_.events());
}

awaitable<bool> CheckRunner::sample(std::weak_ptr<SpanCheck> span) {
  if (span.expired() || span.lock()->has_ended()) co_return false;
  const Check& check = span.lock()->check();
  auto answer = co_await ask(check);
  if (auto running = span.lock()) running->add_sample(answer);
  co_return true;
}

awaitable<void> CheckRunner::keep_sampling(std::weak_ptr<SpanCheck> span) {
  for (bool is_running = true; is_running;) {
    co_await sleep_for(env_, kSampleInterval);
    is_running = co_await sample(span);
  }
}

awaitable<Result<std::optional<Check>>> CheckRunner::with_served_kinds(const Check& check) {
  std::optional<Check> copy(check);
  bool has_custom_kind = false;
  for (ObjectPath* object : objects_named_by(*copy)) {
    if (find_served_kind(object->kind)) continue;
    auto served = co_await with_served_kind(client_, *object);
    if (!served) co_return failure(served.error());
    *object = std::move(*served);
    has_custom_kind = true;
  }
  if (!has_custom_kind) copy.reset();
  co_return copy;
}

awaitable<Result<const Check*>> CheckRunner::to_follow(const Check& check) {
  auto served = co_await with_served_kinds(check);
  if (!served) co_return failure(served.error());
  if (!*served) co_return &check;
  for (const ObjectPath* object : objects_named_by(**served)) {
    if (!find_served_kind(*object)) co_return failure(400, "BadRequest", no_such_kind(object->kind));
  }
  co_return &followed_.emplace_back(std::move(**served));
}

awaitable<Result<void>> CheckRunner::follow_history(std::vector<const Check*> checks) {
  std::vector<const Check*> added;
  for (const auto* check : checks) {
    if (std::holds_alternative<ControlLoopsCheck>(check->what)) co_await watch_loops();
    if (!needs_history(*check) || check->is_sampled() || history_.contains(check)) continue;
    const auto served = co_await to_follow(*check);
    if (!served) co_return failure(served.error());
    auto span = std::make_unique<SpanCheck>(**served, SpanCheck::Mode::kFollow, env_.clock);
    span->begin(watch().view());
    for (const auto& event : flow_.events()) {
      if (event.kind == FlowKind::kCommit) span->on_commit(event);
    }
    watch().add(*span);
    history_[check] = std::move(span);
    added.push_back(*served);
  }
  // Only now, because the history of a kind is delivered once, to those that listen by then.
  for (const auto* check : added) {
    auto followed = co_await watch().follow(kinds_of(*check));
    if (!followed) co_return followed;
  }
  co_return Result<void>();
}

awaitable<Result<CheckResult>> CheckRunner::check_now(const Check& check) {
  ReadView read;
  for (const Instant deadline = env_.clock.now() + kStatusTimeout;;) {
    auto found = co_await check_with(read, check);
    if (found) found->problem = with_decisions(check, std::move(found->problem), found->misplaced);
    if (!found || found->stale.empty()) co_return found;
    if (env_.clock.now() < deadline) {
      co_await sleep_for(env_, kStatusInterval);
      continue;
    }
    // Its controller does not run. A scenario may assert that the numbers stay, but an old condition never counts.
    if (found->problem.empty() && !std::get<Expectation>(check.what).condition.empty()) found->problem = found->stale;
    co_return found;
  }
}

awaitable<Result<CheckResult>> CheckRunner::check_with(ReadView& read, const Check& check) {
  if (check.is_sampled()) {
    auto problem = co_await ask(check);
    if (!problem) co_return failure(problem.error());
    co_return CheckResult(with_say(check, *problem));
  }
  auto past = history_.find(&check);
  if (past != history_.end()) {
    co_await watch_->catch_up();
    co_return CheckResult(with_say(check, past->second->problem()));
  }
  auto served = co_await with_served_kinds(check);
  if (!served) co_return failure(served.error());
  if (*served) {
    // With its group, an unknown name is no mistake: somebody may still apply the definition.
    for (const ObjectPath* object : objects_named_by(**served)) {
      if (!object->custom && api::is_custom_resource(object->kind))
        co_return CheckResult(with_say(check, no_such_kind(object->kind)));
    }
  }
  const Check& current = *served ? **served : check;
  auto done = co_await read.read(client_, current);
  if (!done) co_return std::unexpected(done.error());
  CheckResult result(with_say(check, evaluate(read.view(), current)), read.objects());
  if (const auto* placement = std::get_if<PlacementCheck>(&check.what); placement && !result.problem.empty())
    result.misplaced = misplaced_pods(read.view(), *placement);
  result.stale = with_say(check, find_stale_status(read.view(), current));
  co_return result;
}

awaitable<Result<void>> CheckRunner::wait_until_true(const Check& check, Duration within, Instant deadline) {
  const Instant began = env_.clock.now();
  const WaitPauses pauses{env_, flow_, deadline};
  ReadView read;
  for (int reads = 1;; ++reads) {
    auto found = co_await check_with(read, check);
    if (found && found->problem.empty()) found->problem = found->stale;
    if (found && found->problem.empty()) co_return Result<void>();
    if (!found && found.error().code() == 400) co_return failure(found.error());
    std::string message = found ? found->problem : found.error().message();
    Instant now = env_.clock.now();
    if (now >= deadline) {
      if (!found && is_cannot_tell(found.error())) co_return failure(found.error());
      if (found) message = with_decisions(check, std::move(message), found->misplaced);
      co_return failure(504, "Timeout", "not within " + format_duration(within) + ": " + message);
    }
    const std::size_t objects = found ? found->objects_read : 0;
    if (check.is_sampled()) {
      co_await sleep_until(env_, std::min(deadline, now + kSampleInterval));
    } else if (!found || reads < kReadsBeforeWatch || needs_history(check)) {
      co_await pauses.until_next_look(objects);
    } else {
      read = ReadView();
      const auto served = co_await with_served_kinds(check);
      const Check& current = served && *served ? **served : check;
      co_await pauses.until_worth_reading(current, hub_, objects, now + std::max(kLeastTrustInWatch, now - began));
    }
  }
}

awaitable<Result<void>> CheckRunner::assert_in_time(const Check& check, Duration within, Instant deadline) {
  const auto waited = co_await wait_until_true(check, within, deadline);
  if (waited || waited.error().code() != 504 || !needs_current_status(check)) co_return waited;
  const auto found = co_await check_now(check);
  co_return found && !found->stale.empty() && found->problem.empty() ? Result<void>() : waited;
}

awaitable<Result<SpanCheck*>> CheckRunner::start_span(const Check& written, SpanCheck::Mode mode,
                                                      std::function<void()> on_update) {
  const auto served = co_await to_follow(written);
  if (!served) co_return failure(served.error());
  const Check& check = **served;
  auto span = std::make_shared<SpanCheck>(check, mode, env_.clock);
  if (check.is_sampled()) {
    auto first = co_await ask(check);
    if (!first && mode != SpanCheck::Mode::kFollow) co_return failure(first.error());
    span->add_sample(first);
    tasks_.spawn("sample a check", keep_sampling(span));
  } else {
    auto followed = co_await watch().follow(kinds_of(check));
    if (!followed) co_return std::unexpected(followed.error());
    co_await watch_->catch_up();
    span->begin(watch_->view());
    watch_->add(*span);
  }
  span->on_update(std::move(on_update));
  spans_.push_back(span);
  co_return span.get();
}

void CheckRunner::stop_span(SpanCheck* span) {
  if (watch_) watch_->remove(*span);
  spans_.remove_if([span](const auto& held) { return held.get() == span; });
}

awaitable<Result<void>> CheckRunner::wait_until_sustained(const Check& check, Duration span, Duration within,
                                                          Instant deadline) {
  Signal updated;
  std::function<void()> notify = [&updated] { updated.notify(); };
  auto started = co_await start_span(check, SpanCheck::Mode::kFollow, notify);
  if (!started) co_return failure(started.error());
  SpanCheck* followed = *started;
  // Starting to follow takes time that must not count against the check.
  deadline = std::max(deadline, env_.clock.now() + span);
  // A guard, because this coroutine may be cancelled: the span must not call `notify` afterwards.
  auto guard = std::unique_ptr<SpanCheck, std::function<void(SpanCheck*)>>(
      followed, [this](SpanCheck* held) { stop_span(held); });
  for (;;) {
    Instant now = env_.clock.now();
    auto since = followed->holds_since();
    if (since && now >= *since + span) {
      // Changes written in the meantime may not have arrived yet.
      co_await catch_up();
      if (followed->holds_since() == since) co_return Result<void>();
      continue;
    }
    if (now >= deadline) break;
    Instant next = since ? std::min(deadline, *since + span) : deadline;
    co_await updated.wait_until(env_, next);
  }
  std::string why = followed->problem();
  if (why.empty()) {
    why = followed->last_failure().empty() ? "it became true too late" : "it last failed " + followed->last_failure();
  }
  co_return failure(504, "Timeout",
                    "not for " + format_duration(span) + " without interruption within " + format_duration(within) +
                        ": " + with_decisions(check, with_say(check, why)));
}

awaitable<Result<void>> CheckRunner::judge_in_time(const NamedCheck& named, Duration at_least) {
  Duration within = named.within.value_or(named.sustained.value_or(Duration::zero()));
  Instant deadline = env_.clock.now() + std::max(within, at_least);
  if (named.sustained) co_return co_await wait_until_sustained(named.check, *named.sustained, within, deadline);
  if (within + at_least > Duration::zero()) co_return co_await assert_in_time(named.check, within, deadline);
  auto found = co_await check_now(named.check);
  if (!found) co_return failure(found.error());
  if (!found->problem.empty()) co_return failure(500, "", found->problem);
  co_return Result<void>();
}

awaitable<CheckOutcome> CheckRunner::judge(const NamedCheck& named, Duration at_least) {
  CheckOutcome outcome;
  outcome.name = named.name;
  outcome.text = named.check.text;
  outcome.line = named.line;
  outcome.points = named.points;
  outcome.started = env_.clock.wall();
  auto judged = co_await judge_in_time(named, at_least);
  outcome.ended = env_.clock.wall();
  if (!judged) outcome.problem = judged.error().message();
  outcome.is_undecided = !judged && is_cannot_tell(judged.error());
  co_return outcome;
}

std::vector<std::string> CheckRunner::warnings(const Check& check) const {
  const auto* loops = std::get_if<ControlLoopsCheck>(&check.what);
  return loops != nullptr && loops_ ? loops_->untried_suspicions(*loops) : std::vector<std::string>();
}

}  // namespace kubeloop::simulator
