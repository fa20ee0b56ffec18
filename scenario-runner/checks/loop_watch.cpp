// Joins the flow log with the states of the objects, which arrive on other connections.
#include "scenario-runner/checks/loop_watch.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/client/api_client.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kLoopPoll = 20ms;
constexpr Duration kLoopLogTimeout = 10s;
constexpr Duration kLoopStateTimeout = 2s;  // some states never come: they are older than the watch of their kind
constexpr Duration kLoopEndTimeout = 30s;    // for a finalizer, or a series of creates
constexpr Duration kLongestLoopWatch = 2min;  // enough for ten slow turns
constexpr Duration kUnsettledPoll = 250ms;
constexpr Duration kLoopRestTimeout = 15s;
constexpr std::size_t kMaxShownLoopFindings = 10;

bool is_forbidden(const ControlLoopsCheck& check, LoopProblem problem) {
  return std::ranges::count(check.without, loop_problem_name(problem)) > 0;
}

std::vector<std::string> forbidden_findings(const ControlLoopsCheck& check, const std::vector<LoopFinding>& findings) {
  std::vector<std::string> sentences;
  for (const LoopFinding& finding : findings) {
    if (!check.actor.empty() && !finding.actors.empty() && !finding.actors.contains(check.actor)) continue;
    if (!is_forbidden(check, finding.problem)) continue;
    sentences.push_back(loop_subject(finding) + " " + loop_predicate(finding));
    if (sentences.size() == kMaxShownLoopFindings) break;
  }
  return sentences;
}

bool is_checked_event(const ControlLoopsCheck& check, const FlowEvent& event) {
  return (check.actor.empty() ? is_external(event) : event.actor() == check.actor) && !is_background(event);
}

// A scenario requests a token for each program that it starts. That is starting until it watches or writes.
bool is_program_starting(const ControlLoopsCheck& check, const std::vector<FlowEvent>& events, WallTime now) {
  for (auto event = events.rbegin(); event != events.rend() && now - event->time < kLoopRestTimeout; ++event) {
    if (is_checked_event(check, *event) && (event->kind == FlowKind::kCommit || event->verb() == "watch")) return false;
    if (event->actor() == "kubeloop" && event->verb() == "create" && event->object_name().ends_with("/token"))
      return true;
  }
  return false;
}

// A loop that has just begun has not repeated often enough to be found. After a conflict, a client backs off.
// One that has just begun to watch, or has received an event, may be about to write.
bool is_client_busy(const ControlLoopsCheck& check, const std::vector<FlowEvent>& events, WallTime now) {
  constexpr Duration kAfterWrite = 1s;
  constexpr Duration kAfterConflict = 2s;
  for (auto event = events.rbegin(); event != events.rend() && now - event->time < kAfterConflict; ++event) {
    if (!is_checked_event(check, *event)) continue;
    const bool is_active = event->kind == FlowKind::kCommit || event->kind == FlowKind::kDelivery ||
                           (event->kind == FlowKind::kRequest && event->verb() == "watch");
    if (event->code == 409 || (is_active && now - event->time < kAfterWrite)) return true;
  }
  return false;
}

}  // namespace

awaitable<void> LoopWatch::start(TaskGroup& tasks, bool replays_history) {
  if (!replays_history) since_ = std::chrono::floor<std::chrono::microseconds>(env_.clock.wall());
  return recorder_.start(tasks, replays_history);
}

bool LoopWatch::lacks_state(const FlowEvent& event) const {
  return event.kind == FlowKind::kCommit && !is_background(event) && event.actor() != "apiserver" &&
         objects_.find(event.revision, event.object_name()) == nullptr;
}

awaitable<Result<void>> LoopWatch::catch_up() {
  const WallTime now = std::chrono::floor<std::chrono::microseconds>(env_.clock.wall());
  const auto& events = flow_.events();
  // The log has all earlier events when it has this request.
  client::ApiClient client(hub_, {.actor = "kubeloop"});
  const auto marked = co_await client.raw("GET", "/api/v1/namespaces?limit=1", "", "", client::Cause());
  if (!marked) co_return failure(marked.error());
  Instant deadline = env_.clock.now() + kLoopLogTimeout;
  while (!flow_.is_full() && (events.empty() || events.back().time < now)) {
    if (env_.clock.now() >= deadline) co_return failure(504, "Timeout", "the flow log does not arrive");
    co_await sleep_for(env_, kLoopPoll);
  }
  deadline = env_.clock.now() + kLoopStateTimeout;
  for (const std::size_t end = events.size(); next_ < end;) {
    if (events[next_].time < since_) {
      ++next_;
    } else if (lacks_state(events[next_]) && env_.clock.now() < deadline) {
      co_await sleep_for(env_, kLoopPoll);
    } else {
      finder_.take(events[next_++], objects_);
    }
  }
  if (flow_.is_full() || objects_.is_full()) co_return failure(500, "", "more has happened than can be recorded");
  co_return Result<void>();
}

awaitable<Result<std::string>> LoopWatch::problem(const ControlLoopsCheck& check) {
  const WallTime asked = env_.clock.wall();
  for (;;) {
    const WallTime now = env_.clock.wall();
    const auto caught_up = co_await catch_up();
    const auto found = forbidden_findings(check, finder_.findings(now, kLoopEndTimeout, asked));
    if (!found.empty()) co_return fmt::format("{}", fmt::join(found, "; "));
    if (!caught_up) co_return failure(caught_up.error());
    const bool is_starting = is_program_starting(check, flow_.events(), now);
    if (!is_starting && !check.actor.empty() && std::ranges::count(flow_.events(), check.actor, &FlowEvent::actor) == 0)
      co_return "no client named " + check.actor + " has sent a request; a client has the name of its ServiceAccount";
    const bool is_busy = now - asked < kLoopRestTimeout && (is_starting || is_client_busy(check, flow_.events(), now));
    const bool awaits_finalizer = !forbidden_findings(check, finder_.findings(asked, Duration::zero(), now)).empty();
    const bool awaits_create = now - asked < kLongestLoopWatch && is_forbidden(check, LoopProblem::kEndlessCreation) &&
                               finder_.may_create_again(check.actor, now);
    if (!is_busy && !awaits_finalizer && !awaits_create) co_return std::string();
    co_await sleep_for(env_, kUnsettledPoll);
  }
}

}  // namespace kubeloop::simulator
