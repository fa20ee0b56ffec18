// Implements the phases of a run in virtual time. The cluster is at rest when only background writes (is_background)
// have happened for longer than the longest timeout in Kubernetes.
#include "scenario-runner/run/virtual_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>
#include <exception>
#include <functional>
#include <ranges>

#include "clusters/cluster/first_fault.hpp"
#include "clusters/faults/fault_plan.hpp"
#include "clusters/sim_loop.hpp"
#include "clusters/spec/component_options.hpp"
#include "scenario-runner/checks/placement_decisions.hpp"
#include "scenario-runner/run/readers.hpp"
#include "scenario-runner/steps/check_steps.hpp"
#include "scenario-runner/views/moments/decision_notes.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scenario-runner/views/story/story.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {
namespace {

// After the last step, waits this long for the events that it has caused to reach the flow log.
constexpr Duration kVirtualSettle = std::chrono::milliseconds(200);
// Faults in spec.faults are healed at the latest this long after the last one has begun.
constexpr Duration kAfterLastFault = std::chrono::seconds(90);
// The cluster is at rest when only background writes have happened for kRest. This is longer than the longest default
// timeout in Kubernetes, a Deployment's progress deadline (10 minutes). The checker "quiet" then watches it for kQuiet.
constexpr Duration kRest = std::chrono::minutes(11);
constexpr Duration kQuiet = std::chrono::minutes(3);
constexpr Duration kRestWithin = std::chrono::minutes(40);
// Where rest is not required, a run also stops waiting for it after this many writes: a controller that keeps replacing
// refused pods would make tens of thousands of them. Their number is compared with the limit at this interval.
constexpr std::ptrdiff_t kMostWritesBeforeRest = 3000;
constexpr Duration kWriteCountInterval = std::chrono::seconds(15);
// Under faults, steps get this many times their timeout, counted from the healing.
constexpr int kPatienceUnderFaults = 4;

bool is_activity(const FlowEvent& event) {
  return event.kind == FlowKind::kCommit && !is_background(event);
}

std::string last_activity(const std::vector<FlowEvent>& events) {
  for (const auto& event : std::views::reverse(events)) {
    if (!is_activity(event)) continue;
    return fmt::format("{}: {} {} -> rev {}", event.actor(), event.verb(), event.object_name(), event.revision);
  }
  return "nothing";
}

// Runs whose story is not needed read only the commits, unless that would change their course: a watch of changes and
// the merge of several hubs' logs both wait until they know that nothing earlier will come.
FlowInterest interest_of(const Scenario& scenario, const VirtualRunOptions& options, bool shows_events) {
  const bool is_watched = options.spectator.on_event && !options.spectator.needs_only_commits;
  const bool steers_run = follows_changes(scenario) || scenario.control_plane.apiservers > 1;
  bool is_short = options.detail == Detail::kSteps && !steers_run && !shows_events && !is_watched;
  return is_short ? FlowInterest::kCommits : FlowInterest::kEverything;
}

// What the views of a run read of an event.
std::optional<FlowEvent> abridged_event(bool has_raw_log, const FlowEvent& last, const FlowEvent& event) {
  if (adds_no_happening(last, event, {.keeps_deliveries = has_raw_log})) return std::nullopt;
  FlowEvent kept = event;
  if (!has_raw_log && event.kind == FlowKind::kNote && event.data && event.actor() == "scheduler")
    kept.data = std::make_shared<const std::string>(with_best_scores(*event.data));
  return kept;
}

// Whether a `fault` step that no `heal` follows has disturbed the control plane in the last minute. Then a component
// may be behind, through no fault of its own.
bool has_open_fault(const Scenario& scenario, std::span<const FaultDriver::Attempt> attempts, Instant now) {
  std::size_t unhealed = 0;
  for (const Step& step : scenario.steps) {
    if (std::holds_alternative<HealStep>(step.action)) unhealed = 0;
    if (std::holds_alternative<FaultStep>(step.action)) ++unhealed;
  }
  return std::ranges::any_of(attempts.last(std::min(unhealed, attempts.size())), [now](const auto& attempt) {
    const Fault& fault = attempt.fault;
    if (fault.duration > Duration::zero()) return attempt.at + fault.duration + std::chrono::minutes(1) > now;
    using enum FaultKind;
    constexpr std::array kEndByThemselves = {kKill, kPowerCut, kWatchCut, kWatchExpire};
    return std::ranges::count(kEndByThemselves, fault.kind) == 0;
  });
}

// Past the hub, so that the run is the same with and without them.
void read_logs(const kubelet_sim::KubeletSim* kubelets, std::vector<RecordedLog>& logs) {
  if (!kubelets) return;
  for (auto& log : logs) {
    const auto target =
        fmt::format("/containerLogs/{}/{}/{}?{}", log.namespace_, log.pod, log.container, kShownLogLines);
    const auto response = kubelet_sim::serve_log(*kubelets, http::Request("GET", target), false);
    if (response.code == 200) log.text = response.text();
  }
}

}  // namespace

std::vector<PlannedFault> planned_faults(const Scenario& scenario, const VirtualRunOptions& options) {
  if (options.faults) return *options.faults;
  std::vector<PlannedFault> plan = scenario.faults;
  if (!options.draws_faults) return plan;
  FaultPlanOptions wanted;
  wanted.areas = options.fault_areas;
  for (const auto& name : component_names(scenario.control_plane)) wanted.components.insert(name);
  for (const auto& node : machines_of(scenario).nodes) wanted.nodes.push_back(node.name);
  for (auto& planned : plan_faults(Rng(options.seed).fork("faults"), wanted)) plan.push_back(std::move(planned));
  return plan;
}

VirtualRun::VirtualRun(SimLoop& loop, const Env& env, VirtualCluster& cluster, Checkers& checkers,
                       ObjectRecord& objects, const Scenario& scenario, const VirtualRunOptions& options,
                       RunReport& report, AtEnd at_end)
    : env_(env),
      cluster_(cluster),
      checkers_(checkers),
      scenario_(scenario),
      options_(options),
      report_(report),
      at_end_(std::move(at_end)),
      observer_env_(loop.observer_executor(), env.clock, env.rng.fork("onlooker"), env.log, env.faults),
      flow_(observer_env_, interest_of(scenario, options, at_end_ && !options.begins_at)),
      objects_(objects),
      faults_(env, cluster),
      readers_(observer_env_),
      healing_(env) {
  const bool is_log_inspected = at_end_ || reads_history(scenario);
  if (!is_log_inspected) flow_.set_abridge(std::bind_front(abridged_event, options.detail >= Detail::kStory));
}

std::optional<Instant> VirtualRun::begin_faults() {
  auto plan = planned_faults(scenario_, options_);
  if (plan.empty()) return std::nullopt;
  Instant now = env_.clock.now();
  Instant healed = now + FaultPlanOptions().span;
  for (const auto& planned : plan) {
    healed = std::max(healed, now + planned.at + std::max(planned.fault.duration, kAfterLastFault));
  }
  faults_.start(plan, now);
  return healed;
}

awaitable<void> VirtualRun::heal_at(Instant at) {
  co_await sleep_until(env_, at);
  co_await faults_.heal();
}

awaitable<void> VirtualRun::wait_for_rest(Instant deadline) {
  Instant beginning = env_.clock.now();
  const bool is_required = report_.healed != WallTime{};  // only after faults
  auto counted = std::ssize(flow_.events());
  for (std::ptrdiff_t writes = 0;;) {
    writes += std::count_if(flow_.events().begin() + counted, flow_.events().end(), is_activity);
    counted = std::ssize(flow_.events());
    Instant rest_at = std::max(flow_.last_activity(), beginning) + kRest;
    if (env_.clock.now() >= rest_at) break;
    if (!is_required && (rest_at > deadline || writes > kMostWritesBeforeRest)) co_return;
    if (rest_at > deadline) {
      report_.verdict = Verdict::kLiveness;
      report_.message = "the cluster never settled (set \"restless: true\" if it never should); its last write was " +
                        last_activity(flow_.events());
      co_return;
    }
    const Instant next = is_required ? rest_at : std::min(rest_at, env_.clock.now() + kWriteCountInterval);
    co_await sleep_until(env_, next);
  }
  if (!is_required && has_open_fault(scenario_, faults_.attempts(), env_.clock.now())) co_return;
  RestScope scope;
  scope.has_controllers = cluster_.is_alive("controller-manager");
  scope.has_kubelets = cluster_.is_alive("kubelet-sim");
  checkers_.set_rest_scope(scope);
  auto read = cluster_.read_store();
  if (read) checkers_.came_to_rest(cluster_.stored_objects(), env_.clock.now());
  checkers_.begin_quiet();
  co_await sleep_for(env_, kQuiet);
  checkers_.end_quiet();
}

awaitable<void> VirtualRun::run_phases() {
  auto started = co_await cluster_.start();
  if (options_.spectator.on_event) flow_.set_spectator(options_.spectator.on_event);
  readers_.spawn("flow log", cluster_.follow_flow(&flow_));
  if (started && !scenario_.starts_cold) started = co_await wait_until_ready(env_, cluster_.admin(), scenario_);
  if (started && timeline_) started = co_await timeline_->play(&env_, &cluster_);
  if (!started) {
    report_.verdict = Verdict::kError;
    report_.message = started.error().message();
    co_return;
  }
  WaitPolicy patience;
  patience.factor = options_.patience;
  auto healed = begin_faults();
  if (healed) {
    patience.is_lenient = true;
    patience.healed_at = *healed;
    patience.factor = std::max(patience.factor, kPatienceUnderFaults);
    report_.healed = env_.clock.wall() + (*healed - env_.clock.now());
    healing_.spawn("healing", heal_at(*healed));
    // So that the first fault still comes before a step of the same moment.
    co_await sleep_for(env_, kFirstFaultDelay);
  }
  std::function<void(const Step&)> on_step = [this](const Step& step) {
    note_begun_step(begun_steps_, step, env_.clock.wall());
    if (options_.spectator.on_step) options_.spectator.on_step(step.text);
  };
  StepContext context{env_, cluster_, flow_, faults_, patience};
  context.explain = answer_explain_step;
  context.progress = options_.spectator.on_progress;
  context.outlasts_failed_checks = !scenario_.question.empty() && !healed;
  auto outcome = co_await run_steps(context, scenario_, on_step);
  const Instant end = std::max(env_.clock.now() + kVirtualSettle, Instant{} + options_.lasts);
  co_await sleep_until(env_, end);
  note_outcome(report_, std::move(outcome));
  bool is_late = report_.verdict == Verdict::kTimeout || report_.verdict == Verdict::kAssertion;
  if (healed && is_late) report_.verdict = Verdict::kLiveness;
  if (!healed) fill_report();
  if (options_.after_steps || at_end_) co_await cluster_.settle_heartbeats();
  if (options_.after_steps) options_.after_steps(cluster_);
  if (at_end_) {
    auto read = cluster_.read_store();
    if (!read) throw std::runtime_error(read.error().message());
    at_end_(cluster_, flow_.events());
  }
  if (report_.verdict != Verdict::kPassed) co_return;
  if (healed) {
    co_await healing_.join();
    co_await faults_.heal();
  }
  bool must_rest = scenario_.comes_to_rest && options_.has_checkers && !at_end_ && scenario_.state.path.empty();
  if (must_rest) co_await wait_for_rest(env_.clock.now() + kRestWithin);
}

void VirtualRun::fill_report() {
  if (is_report_filled_) return;
  is_report_filled_ = true;
  report_.faults.clear();  // an earlier call filled them when the steps had finished
  WallTime zero =
      env_.clock.wall() - (env_.clock.now() - Instant{});  // the report may begin later: with its first event
  for (const auto& attempt : faults_.attempts()) {
    std::string text = describe(attempt.fault);
    if (!attempt.error.empty()) text += " (not done: " + attempt.error + ")";
    report_.faults.push_back({zero + (attempt.at - Instant{}), std::move(text)});
  }
  const bool has_quit = options_.spectator.has_quit && options_.spectator.has_quit();
  if (has_quit && report_.steps.empty()) report_.steps = begun_steps_;
  StoryFrame frame;
  if (options_.detail != Detail::kSteps)
    frame = frame_of(report_.steps.empty() ? begun_steps_ : report_.steps, scenario_, cluster_.store_name(), objects_);
  frame.level = options_.story_level;
  if (report_.verdict == Verdict::kPassed && !report_.steps.empty() && !checkers_.first())
    frame.end = std::max(frame.last_step + kVirtualSettle, zero + options_.lasts);
  // A violation becomes the verdict only when the cluster has stopped.
  const bool will_fail = options_.detail == Detail::kFailureStory && checkers_.first() != nullptr;
  complete_report(report_, frame, flow_, objects_, will_fail ? Detail::kPlainStory : options_.detail);
  read_logs(cluster_.kubelet_sim(), report_.stage.logs);
  report_.history = cluster_.history_hash();
  if (options_.detail == Detail::kSteps) report_.flow_events = cluster_.flow_events();  // `flow_` has only the commits
  if (has_quit || (report_.verdict == Verdict::kPassed && !checkers_.first())) return;
  const Violation* first = checkers_.first();
  const auto names_causes = [](const StepOutcome& step) {
    return step.diagnosis || step.message.contains(kSchedulerDecisionLine);
  };
  if (!first && !report_.steps.empty() && names_causes(report_.steps.back())) return;
  if (!first && !scenario_.question.empty() && report_.healed == WallTime{}) return;  // the story has the failures
  std::uint64_t revision = first ? first->revision : 0;
  WallTime when = first ? zero + (first->at - Instant{}) : env_.clock.wall();
  if (revision == 0) revision = last_revision(flow_.events(), when);
  report_.causes = causes_of(flow_.events(), revision, report_.began);
}

awaitable<void> VirtualRun::drive() {
  std::exception_ptr error;
  try {
    co_await run_phases();
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  if (error || report_.verdict != Verdict::kPassed)
    is_report_filled_ = false;  // after a failure, the report must also have the events since the last step
  fill_report();
  readers_.stop();
  healing_.stop();
  co_await readers_.join();
  co_await healing_.join();
  co_await faults_.stop();
  co_await cluster_.stop();
  is_done_ = !error;
  if (error) std::rethrow_exception(error);
}

}  // namespace kubeloop::simulator
