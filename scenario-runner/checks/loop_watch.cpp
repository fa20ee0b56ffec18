// Joins the flow log with the states of the objects, which arrive on other connections. Waits until the clients and the
// cluster rest, or until what they repeat has lasted long enough to be judged.
#include "scenario-runner/checks/loop_watch.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "clusters/faults/fault_client.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/checks/due_work.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kLoopPoll = 20ms;
constexpr Duration kLoopLogTimeout = 10s;
constexpr Duration kLoopStateTimeout = 2s;  // some states never come: they are older than the watch of their kind
constexpr Duration kLoopEndTimeout = 30s;   // a finalizer, writes or failures that end sooner are normal work
constexpr Duration kLongestBacklog = 1min;
constexpr Duration kLongestRetryWait = 2min;
constexpr int kBackedOffFailures = 10;  // a client that waits longer after so many has backed off, not given up
constexpr int kLoopTrials = 3;  // on a busy machine, a timer can pass one by chance
constexpr Duration kUnsettledPoll = 250ms;
constexpr Duration kLoopRestTimeout = 15s;
constexpr Duration kUsualLoopPatience = 2min;  // for one thing that is due
constexpr int kMostLoopWaits = 5;              // of that length, for all things together
constexpr std::size_t kMaxShownLoopFindings = 10;

bool is_forbidden(const ControlLoopsCheck& check, const LoopFinding& finding) {
  if (!check.actor.empty() && !finding.actors.empty() && !finding.actors.contains(check.actor)) return false;
  return std::ranges::count(check.without, loop_problem_name(finding.problem)) > 0;
}

std::vector<std::string> forbidden_findings(const ControlLoopsCheck& check, const std::vector<LoopFinding>& findings) {
  std::vector<std::string> sentences;
  for (const LoopFinding& finding : findings) {
    if (!is_forbidden(check, finding)) continue;
    sentences.push_back(loop_subject(finding) + " " + loop_predicate(finding));
    if (sentences.size() == kMaxShownLoopFindings) break;
  }
  return sentences;
}

bool has_lasted(const Repetition& times) {
  return times.last() - times.first() >= kLoopEndTimeout || times.count() >= std::int64_t{Repetition::kMaxTimes};
}

// Adds the requests that have kept failing, and do so again well after `since`, when the last step or the release of
// events no longer explains it. Returns whether others may yet do so.
bool add_failing_requests(std::vector<LoopFinding>& findings, const ControlLoopsCheck& check,
                          const FailingRequests& requests, WallTime since, WallTime now) {
  bool is_undecided = false;
  for (const auto& [request, failures] : requests.all()) {
    const Repetition& times = failures.times;
    const LoopFinding finding = finding_of_failures(request, failures);
    if (failures.is_denied || !is_forbidden(check, finding) || !times.goes_on(now, times.longest_pause())) continue;
    const bool is_overtime = now - since >= kLongestRetryWait;
    const bool has_retried = times.count() >= kRepeatedFailures && times.last() > since + kLongestStall;
    if (has_lasted(times) && (has_retried || (is_overtime && times.count() >= kBackedOffFailures))) {
      findings.push_back(finding);
    } else if (!is_overtime && times.first() < since + kLoopRestTimeout) {
      is_undecided = true;
    }
  }
  return is_undecided;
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

// A client that has just sent a request, or has received an event, may be about to write. One that has written may
// take a whole turn of a loop, or a pause before a retry, to do so again.
bool is_client_busy(const ControlLoopsCheck& check, const std::vector<FlowEvent>& events, WallTime now) {
  for (auto event = events.rbegin(); event != events.rend() && now - event->time < kLoopRestTimeout; ++event) {
    if (!is_checked_event(check, *event)) continue;
    const std::string& verb = event->verb();
    const bool is_write = event->kind == FlowKind::kRequest && verb != "get" && verb != "list" && verb != "watch";
    if (is_write || now - event->time < 1s) return true;
  }
  return false;
}

// Those of one client that have lasted long enough for a trial. The fastest client comes first: its trial is shortest.
std::vector<SeriesKey> ripe_series(const WriteLog& log, std::vector<SeriesKey> keys) {
  std::erase_if(keys, [&log](const SeriesKey& key) { return !has_lasted(log.series(key).writes); });
  if (keys.empty()) return keys;
  const auto pause = [&log](const SeriesKey& key) { return log.series(key).writes.mean_pause(); };
  const std::string actor = std::ranges::min(keys, {}, pause).actor;
  std::erase_if(keys, [&actor](const SeriesKey& key) { return key.actor != actor; });
  return keys;
}

// A client that writes twice for each event, and has no work queue that merges them, falls further and further behind.
// Returns for how long it could go on writing without a new event.
Duration longest_backlog(const WriteLog& log, const std::vector<LoopTrial>& trials) {
  Duration longest{};
  for (const LoopTrial& trial : trials) {
    const Repetition& writes = log.series(trial.key()).writes;
    const Duration work = log.watcher(trial.key().actor).own_events * writes.usual_pause();
    longest = std::max<Duration>(longest, work - (writes.last() - writes.first()));
  }
  return std::min(longest, kLongestBacklog);
}

// A client whose writes fail backs off, which would look like the end of a backlog.
bool stores_all_writes(const WriteLog& log, const std::vector<LoopTrial>& trials, WallTime since) {
  return std::ranges::all_of(trials, [&](const LoopTrial& trial) {
    const WriteSeries& series = log.series(trial.key());
    return series.writes.count_after(since) == series.attempts.count_after(since);
  });
}

// It ends by itself, in case the check is interrupted.
Fault fault_that_holds_events(const std::string& actor, Duration longest) {
  const Duration lasts = longest + kLongestStall;
  return {.kind = FaultKind::kWatchStale, .target = actor, .duration = lasts, .amount = lasts, .count = kMaxFaultWrite};
}

std::vector<std::string> slow_loop_sentences(const ControlLoopsCheck& check, const DueWork& work) {
  std::vector<std::string> sentences;
  for (const auto& [key, turns] : work.slow_loops()) {
    const LoopFinding finding = finding_of_series(key, {});
    if (!is_forbidden(check, finding)) continue;
    const std::string deed = key.verb == "update" ? "changed the pod template of" : key.verb + "d";
    sentences.push_back(fmt::format("{} wakes itself in a slow loop: it has {} {} {} times in a row, each time as soon "
                                    "as the cluster had done what was due [{}]",
                                    loop_subject(finding), deed, key.target, turns,
                                    loop_problem_name(finding.problem)));
  }
  return sentences;
}

// Why it is not worth waiting for what is due; "" if it is. `due` is not empty.
std::string why_too_far_off(const ControlLoopsCheck& check, const std::vector<DueWork::Item>& due, WallTime asked,
                            WallTime now) {
  const Duration patience = check.patience.value_or(kUsualLoopPatience);
  const auto is_far = [&](const DueWork::Item& item) {
    return item.until.value_or(now) - std::max(item.since, asked) > patience;
  };
  const bool is_overtime = now - asked > kMostLoopWaits * patience;
  if (!is_overtime && !std::ranges::all_of(due, is_far)) return "";
  const DueWork::Item& item = due.front();
  std::string fate = "is not over after " + format_duration(patience);
  if (item.until) fate = "ends in " + format_duration(std::chrono::ceil<std::chrono::seconds>(*item.until - now));
  if (is_overtime) fate = "is due, and the cluster has not rested for " + format_duration(kMostLoopWaits * patience);
  return fmt::format("{} {}, and may wake a client; shorten it, or raise \"patience\" (now {})", item.what, fate,
                     format_duration(patience));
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
      seen_ = std::max(seen_, events[next_].time);
      finder_.take(events[next_++], objects_);
    }
  }
  if (flow_.is_full() || objects_.is_full()) co_return failure(500, "", "more has happened than can be recorded");
  co_return Result<void>();
}

std::vector<SeriesKey> LoopWatch::running_series(const ControlLoopsCheck& check, WallTime asked) const {
  std::vector<SeriesKey> keys;
  for (const auto& [key, series] : finder_.writes().series()) {
    const Repetition& writes = series.writes;
    // New series are left out, or the check might never end. A long hold begins an old series anew.
    if (writes.count() < 2 || series.attempts.first() > asked + kLoopRestTimeout) continue;
    if (writes.first() > std::max(asked, released_at_) + kLoopRestTimeout) continue;
    if (!writes.goes_on(seen_, writes.usual_pause()) || !is_forbidden(check, finding_of_series(key, series))) continue;
    if (finder_.writes().watcher(key.actor).last_event < writes.last() - 2 * writes.usual_pause() - 1s) continue;
    // A timer stays cleared, unless it has become much faster.
    const auto cleared = cleared_.find(key);
    if (cleared == cleared_.end() || 4 * writes.mean_pause() < cleared->second) keys.push_back(key);
  }
  return keys;
}

awaitable<Result<std::optional<LoopTrial>>> LoopWatch::hold_events(std::vector<LoopTrial> trials) {
  const Duration longest = std::ranges::max(trials, {}, &LoopTrial::longest_hold).longest_hold();
  const Duration backlog = longest_backlog(finder_.writes(), trials);
  Fault fault = fault_that_holds_events(trials.front().key().actor, backlog + 2 * longest);
  const auto hold = co_await set_client_fault(hub_, std::move(fault));
  if (!hold) co_return failure(hold.error());
  const WallTime began = env_.clock.wall();
  held_at_ = began;
  Result<void> caught_up;
  auto stopped = trials.end();
  while (caught_up && stopped == trials.end()) {
    co_await sleep_for(env_, kUnsettledPoll);
    caught_up = co_await catch_up();
    const bool is_over = seen_ - held_at_ >= longest;
    if (!is_over && held_at_ != began) continue;
    stopped = std::ranges::find_if(trials, [this](const auto& trial) { return trial.has_stopped(held_at_, seen_); });
    if (!is_over || stopped != trials.end()) continue;
    // If a backlog explains its writes so far, the trial begins again, without a release.
    if (seen_ - began > backlog + longest / 2 || !stores_all_writes(finder_.writes(), trials, held_at_)) break;
    held_at_ = seen_;
  }
  released_at_ = env_.clock.wall();
  const auto removed = co_await remove_client_faults(hub_, hold->id);
  if (!removed) co_return failure(removed.error());
  if (!caught_up) co_return failure(caught_up.error());
  if (stopped == trials.end()) co_return std::nullopt;
  co_return *stopped;
}

awaitable<Result<bool>> LoopWatch::resumes(LoopTrial trial) {
  for (;;) {
    co_await sleep_for(env_, kUnsettledPoll);
    const auto caught_up = co_await catch_up();
    if (!caught_up) co_return failure(caught_up.error());
    const auto resumption = trial.resumption(held_at_, released_at_, seen_);
    if (resumption != LoopTrial::Resumption::kUndecided) co_return resumption == LoopTrial::Resumption::kResumed;
  }
}

awaitable<Result<std::optional<LoopFinding>>> LoopWatch::try_series(std::vector<SeriesKey> keys) {
  std::vector<LoopTrial> trials;
  std::map<SeriesKey, WriteSeries> before;
  for (const SeriesKey& key : keys) {
    trials.emplace_back(finder_.writes(), key);
    before[key] = finder_.writes().series(key);
  }
  for (int round = 0; round < kLoopTrials; ++round) {
    const WallTime began = env_.clock.wall();
    const auto stopped = co_await hold_events(trials);
    if (!stopped) co_return failure(stopped.error());
    Result<bool> has_resumed = false;
    if (*stopped) {
      trials.assign(1, **stopped);
      has_resumed = co_await resumes(trials.front());
    }
    if (!has_resumed) co_return failure(has_resumed.error());
    // It had a backlog, which would double with each round.
    if (*has_resumed && held_at_ - began >= kLongestLoopTurn) break;
    if (*has_resumed) continue;
    for (const LoopTrial& trial : trials)
      bounded_entry(cleared_, trial.key()) = before[trial.key()].writes.mean_pause();
    co_return std::nullopt;
  }
  co_return finding_of_series(trials.front().key(), before[trials.front().key()]);
}

awaitable<Result<std::string>> LoopWatch::problem(const ControlLoopsCheck& check) {
  const WallTime asked = env_.clock.wall();
  WallTime rested = asked;  // when the cluster last finished what was due; the clients then get their time anew
  DueWork work(asked);
  std::size_t taken = 0;
  std::vector<DueWork::Item> due;
  for (std::vector<LoopFinding> findings;;) {
    // Two trials at once would each see the effect of the other.
    while (is_trying_) co_await sleep_for(env_, kUnsettledPoll);
    const WallTime now = env_.clock.wall();
    const auto caught_up = co_await catch_up();
    for (; taken < next_; ++taken)
      work.take(flow_.events()[taken], is_checked_event(check, flow_.events()[taken]), objects_);
    const std::size_t were_due = std::exchange(due, work.due(now)).size();
    if (due.size() < were_due) rested = now;
    for (LoopFinding& finding : finder_.findings(now, kLoopEndTimeout)) findings.push_back(std::move(finding));
    const bool awaits_retry =
        add_failing_requests(findings, check, finder_.failures(), std::max(rested, released_at_), seen_);
    auto found = forbidden_findings(check, std::exchange(findings, {}));
    if (found.empty()) found = slow_loop_sentences(check, work);
    if (!found.empty()) co_return fmt::format("{}", fmt::join(found, "; "));
    if (!caught_up) co_return failure(caught_up.error());
    const bool is_starting = is_program_starting(check, flow_.events(), now);
    if (!is_starting && !check.actor.empty() && std::ranges::count(flow_.events(), check.actor, &FlowEvent::actor) == 0)
      co_return "no client named " + check.actor + " has sent a request; a client has the name of its ServiceAccount";
    const auto running = running_series(check, rested);
    if (auto ripe = ripe_series(finder_.writes(), running); !ripe.empty() && !is_trying_) {
      is_trying_ = true;
      const auto guard = std::unique_ptr<bool, void (*)(bool*)>(&is_trying_, [](bool* flag) { *flag = false; });
      const auto loop = co_await try_series(std::move(ripe));
      if (!loop) co_return failure(loop.error());
      if (*loop) findings.push_back(**loop);
      continue;
    }
    const bool is_busy = now - rested < kLoopRestTimeout &&
                         (is_starting || (rested > asked && now - rested < kLongestStall) ||
                          is_client_busy(check, flow_.events(), now));
    const bool awaits_finalizer = !forbidden_findings(check, finder_.findings(rested, Duration::zero())).empty();
    const bool is_quiet = !is_busy && !awaits_finalizer && !awaits_retry && running.empty();
    if (is_quiet && due.empty()) co_return std::string();
    const bool is_overtime = now - asked > kMostLoopWaits * check.patience.value_or(kUsualLoopPatience);
    if (!due.empty() && (is_quiet || is_overtime)) {
      if (auto why = why_too_far_off(check, due, asked, now); !why.empty()) co_return failure(cannot_tell_status(why));
    }
    co_await sleep_for(env_, kUnsettledPoll);
  }
}

std::vector<std::string> LoopWatch::untried_suspicions(const ControlLoopsCheck& check) const {
  auto suspicions = finder_.warnings(seen_);
  std::erase_if(suspicions, [this](const LoopFinding& finding) {
    const auto is_cleared = [&](const auto& entry) {
      return finding.actors.contains(entry.first.actor) && finding.object.starts_with(entry.first.target);
    };
    return !finding.is_suspicion || std::ranges::any_of(cleared_, is_cleared);
  });
  return forbidden_findings(check, suspicions);
}

}  // namespace kubeloop::simulator
