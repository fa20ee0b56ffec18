// Sets up a cluster in virtual time, runs a scenario on it and reports the result. virtual_run.cpp has the phases of
// the run. Declared in run_scenario.hpp and pausable_run.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/hub/hub.hpp"
#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/observe/observer.hpp"
#include "clusters/sim_loop.hpp"
#include "clusters/spec/component_options.hpp"
#include "clusters/spec/program_launch.hpp"
#include "clusters/spec/start_state.hpp"
#include "libs/api/heartbeats.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/base/noted_texts.hpp"
#include "scenario-runner/language/rules_step.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/run/pausable_run.hpp"
#include "scenario-runner/run/readers.hpp"
#include "scenario-runner/run/rules_runner.hpp"
#include "scenario-runner/run/run_features.hpp"
#include "scenario-runner/run/size_guard.hpp"
#include "scenario-runner/run/virtual_run.hpp"
#include "scheduler/config/configuration.hpp"

namespace kubeloop::simulator {
namespace {

// The virtual time that an aborted run has for stopping its components.
constexpr Duration kStopTime = std::chrono::minutes(10);
constexpr Duration kShortRun = std::chrono::minutes(10);

// Records the states of the objects when the report needs them.
struct Recording final : Observer {
  void committed(const apiserver::Change& change, Instant) override { objects.take_change(change); }
  ObjectRecord objects;
};

// Without a Recording, which does so too, notes the Secrets that are created during the run.
struct StoredSecrets final : Observer {
  void committed(const apiserver::Change& change, Instant /*at*/) override {
    if (change.object && change.key.starts_with("/registry/secrets/")) note_secret(change.object->copy_document());
  }
};

// Whether somebody looks at the run, in a story or in the web UI.
bool is_run_shown(const VirtualRunOptions& options) {
  return options.detail != Detail::kSteps || options.spectator.on_event;
}

VirtualClusterOptions cluster_options(const Scenario& scenario, const VirtualRunOptions& options) {
  VirtualClusterOptions out;
  out.machines = machines_of(scenario);
  out.components = scenario.components;
  out.plane = scenario.control_plane;
  out.steering = options.steering;
  out.skips_normal_events = options.may_skip_normal_events && !is_run_shown(options);
  out.steering.skips_normal_events = out.skips_normal_events;
  out.adjust_hub = [dialer = options.webhook_dialer,
                    may_skip = options.may_skip_normal_events](apiserver::HubOptions& hub) {
    if (dialer) hub.webhook_dialer = dialer;
    hub.has_own_event_uids = may_skip;
    return Result<void>();
  };
  out.kill = options.kill;
  out.hold_first_binding = options.hold_first_binding;
  out.throws_at = options.throws_at;
  out.fidelity = options.fidelity;
  out.medium = options.medium;
  bool has_plan = options.draws_faults || !options.faults.value_or(scenario.faults).empty();
  bool has_steps = std::ranges::any_of(scenario.steps,
                                       [](const Step& step) { return std::holds_alternative<FaultStep>(step.action); });
  out.has_faults = has_plan || has_steps;
  out.restarts_dead = out.has_faults;
  return out;
}

// The run of an imported cluster is mostly the scheduling of its Pending pods, so these are its progress. Only for a
// run that hears the decisions anyway: doing so takes them out of the flow log.
void count_decisions(VirtualClusterOptions& cluster, const StepProgress& progress) {
  const std::int64_t pending = std::ranges::count_if(cluster.objects, [](const apiserver::Change& change) {
    return change.key.starts_with("/registry/pods/") && !change.object->text().contains(R"("nodeName":)");
  });
  cluster.steering.review = [inner = cluster.steering.review, progress, pending, done = std::int64_t{0}](
                                const auto& attempt, auto& verdict) mutable {
    inner(attempt, verdict);
    if (done < pending) progress(++done, pending);
  };
}

// A safety violation outweighs any other verdict.
void add_violations(const Checkers& checkers, const SimLoop& loop, RunReport& report) {
  const Violation* first = checkers.first();
  if (!first) return;
  report.verdict = Verdict::kSafety;
  WallTime zero = loop.wall() - (loop.now() - Instant{});  // the report may start later, with its first event
  WallTime when = zero + (first->at - Instant{});
  report.violation = ReportedViolation{first->checker, first->text, first->revision, when};
  report.message = first->checker + ": " + first->text;
  if (checkers.count() > 1) report.message += fmt::format(" (and {} more)", checkers.count() - 1);
}

Result<StartState> start_state_of(const Scenario& scenario, const StartState* given, KubernetesRelease release) {
  const ComponentSetup setup = scheduler_setup(scenario.components);
  if (auto valid = scheduler::check_configuration(setup.config, release); !valid) return failure(valid.error());
  if (given) {
    StartState own = *given;  // a store packs its objects, so only their texts are shared
    for (auto& one : own.objects) one.object = std::make_shared<api::Object>(one.object->stored(), one.revision);
    return own;
  }
  if (scenario.state.path.empty()) return StartState();
  const auto rescheduled = rescheduled_names(scenario.state, setup);
  if (!rescheduled) return failure(rescheduled.error());
  auto start = state_reader().load(scenario.state, {.rescheduled = *rescheduled, .release = release});
  if (start && rescheduled->empty()) start->timeline.clear();
  return start;
}

void start_from(StartState& start, const Spectator& spectator, VirtualClusterOptions& cluster) {
  const bool is_imported = !start.objects.empty();
  cluster.objects = std::move(start.objects);
  cluster.orders_by_creation = is_imported;
  cluster.is_one_by_one = start.is_one_by_one;
  cluster.steering.ends_victims = is_imported && cluster.is_off("kubelet-sim");
  if (spectator.on_progress && cluster.steering.review) count_decisions(cluster, spectator.on_progress);
}

// For how long after its start a run sends all heartbeats.
Duration time_with_all_heartbeats(const Scenario& scenario, const VirtualRunOptions& options) {
  // Most scenarios act within this time, and the drawn order or faults should meet heartbeats there.
  constexpr Duration kStartOfDrawnRun = std::chrono::minutes(2);
  if (options.skips_all_heartbeats) return {};
  if (options.plays_all_heartbeats || options.before_jump || options.begins_at || reads_history(scenario))
    return Duration::max();
  // A failure that a sweep finds must come again in the run that shows it, so here it does not matter who looks.
  if (options.shuffle_seed || options.draws_faults || options.faults) return kStartOfDrawnRun;
  if (options.spectator.on_event || options.observer != nullptr || options.commit_observer != nullptr)
    return Duration::max();
  return options.shows_revisions || options.detail == Detail::kObjects ? kShortRun : Duration();
}

RunReport empty_report(const Scenario& scenario, const VirtualRunOptions& options) {
  RunReport report;
  report.scenario = scenario.name;
  report.description = scenario.description;
  report.question = scenario.question;
  report.answer = scenario.answer;
  report.setup_steps = scenario.setup_steps;
  report.is_virtual = true;
  report.seed = options.seed;
  report.shuffle_seed = options.shuffle_seed;
  return report;
}

RunReport with_error(RunReport report, const Status& error) {
  report.verdict = Verdict::kError;
  report.message = error.message();
  return report;
}

RunReport beyond_horizon(RunReport report, const Scenario& scenario, Duration horizon) {
  report.verdict = Verdict::kTimeout;
  report.message = fmt::format("the steps take at least {}, but the horizon is {}; raise spec.horizon",
                               format_duration(least_duration(scenario)), format_duration(horizon));
  return report;
}

}  // namespace

struct PausableRun::Running {
  Running(const Scenario& played, const VirtualRunOptions& chosen, StartState& start)
      : scenario(played),
        options(chosen),
        timeline(std::move(start.timeline)),
        limit(scenario.horizon.value_or(options.horizon) * options.patience + options.lasts + timeline.length()),
        loop(options.shuffle_seed),
        env(loop.executor(), loop, Rng(options.seed), Log(), no_faults, release_of(scenario)),
        checkers(set_clock(start), scenario.control_plane.has_etcd) {}

  WallTime set_clock(const StartState& start) {
    if (start.taken_at > loop.wall() || timeline.length() > Duration::zero()) loop.begin_at(start.taken_at);
    if (options.begins_at) loop.begin_at(*options.begins_at);
    return loop.wall();
  }

  void begin(StartState& start, RunReport& report, AtEnd at_end) {
    note_seed(options.seed);
    report.began = loop.wall();
    report.release = env.release;
    observers.add(size);
    // The checkers judge a history from its beginning, and a real cluster may well break their rules.
    if (options.has_checkers && scenario.state.path.empty()) observers.add(checkers);
    if (options.detail != Detail::kSteps) observers.add(recording);
    if (options.detail == Detail::kSteps && is_noting_texts()) observers.add(secrets);
    for (Observer* observer : std::initializer_list<Observer*>{options.observer, options.commit_observer, &timeline}) {
      if (observer != nullptr) observers.add(*observer);
    }
    auto chosen = cluster_options(scenario, options);
    start_from(start, options.spectator, chosen);
    const auto heartbeats = chosen.heartbeats = std::make_shared<api::Heartbeats>();
    heartbeats->are_ignored = options.skips_all_heartbeats;
    const Duration sending = time_with_all_heartbeats(scenario, options);
    if (sending == Duration::max()) {
      all_heartbeats = heartbeats->hold_all();
    } else if (sending > Duration()) {
      loop.arm(Instant(sending), [held = heartbeats->hold_all()] {});
    }
    if (options.plays_all_heartbeats || options.before_jump) loop.skip_no_rings();
    chosen.runs_all_probes = options.plays_all_heartbeats || options.shuffle_seed;
    chosen.observer = &observers;
    chosen.observes_requests = options.observer != nullptr || options.has_checkers || options.detail != Detail::kSteps;
    cluster = std::make_unique<VirtualCluster>(loop, env.child("cluster"), std::move(chosen));
    driver = std::make_unique<TaskGroup>(env);
    run = std::make_unique<VirtualRun>(loop, env, *cluster, checkers, recording.objects, scenario, options, report,
                                       std::move(at_end));
    run->set_timeline(timeline);
    driver->spawn("scenario", run->drive());
    if (options.spectator.on_jump) loop.on_jump(options.spectator.on_jump);
    if (options.before_jump)
      loop.on_jump([this](Duration jump) { options.before_jump(*cluster, loop.now(), loop.now() + jump); });
  }

  [[nodiscard]] bool has_quit() const { return options.spectator.has_quit && options.spectator.has_quit(); }
  [[nodiscard]] bool is_over() const {
    return has_quit() || size.is_exceeded() || run->is_done() || driver->live() == 0 || !cluster->defect().empty() ||
           checkers.count() > 0;
  }

  [[nodiscard]] std::string why_aborted() const {
    if (has_quit()) return kInterruptedMessage;
    if (size.is_exceeded()) return size.message();
    if (!cluster->defect().empty()) return cluster->defect();
    return is_over() ? "the scenario's driver failed" : "the virtual clock reached its horizon";
  }

  void end(RunReport& report) {
    report.virtual_time = loop.now() - Instant{};
    if (!run->is_done()) {
      report.verdict = is_over() ? Verdict::kError : Verdict::kTimeout;
      report.message = why_aborted();
      loop.on_jump(nullptr);
      driver->stop();
      loop.run_until(Instant{} + limit + kStopTime, [this] { return driver->live() == 0; });
    }
    loop.run_ready();
    report.loop_steps = loop.steps();
    run.reset();
    driver.reset();
    cluster.reset();
    add_violations(checkers, loop, report);
    note_unrun_steps(report, scenario);
    note_left_out(report, scenario);
  }

  const Scenario& scenario;
  const VirtualRunOptions& options;
  Timeline timeline;
  Duration limit;
  SimLoop loop;
  NoFaults no_faults;
  Env env;
  Checkers checkers;
  Recording recording;
  StoredSecrets secrets;
  SizeGuard size{kMaxRunPods, kMaxRunObjects};
  Observers observers;
  api::Heartbeats::Hold all_heartbeats;
  std::unique_ptr<VirtualCluster> cluster;
  std::unique_ptr<TaskGroup> driver;
  std::unique_ptr<VirtualRun> run;
};

PausableRun::PausableRun(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end)
    : report_(empty_report(scenario, options)) {
  auto start = start_state_of(scenario, options.start, release_of(scenario));
  if (!start) {
    report_ = with_error(std::move(report_), start.error());
    return;
  }
  auto running = std::make_unique<Running>(scenario, options, *start);
  if (least_duration(scenario) >= running->limit) {
    report_ = beyond_horizon(std::move(report_), scenario, running->limit);
    return;
  }
  running->begin(*start, report_, std::move(at_end));
  running_ = std::move(running);
}

PausableRun::~PausableRun() {
  if (running_) running_->end(report_);
}

bool PausableRun::run_until(const bool& is_paused) {
  if (running_) running_->loop.run_until(Instant{} + running_->limit, [&] { return is_paused || running_->is_over(); });
  return is_paused;
}

RunReport PausableRun::finish() {
  run_until(false);
  if (const auto running = std::move(running_)) running->end(report_);
  return std::move(report_);
}

RunReport run_in_virtual_time(const Scenario& scenario, const VirtualRunOptions& options, AtEnd at_end) {
  const ComponentSetup setup = scheduler_setup(scenario.components);
  const bool has_rules = rules_runner() != nullptr && std::ranges::any_of(scenario.steps, rule_choice_of);
  if (!has_rules && setup.program.line.empty()) return PausableRun(scenario, options, std::move(at_end)).finish();
  const auto run = has_rules ? rules_runner() : run_features().run_with_scheduler_program;
  auto report = run ? run(scenario, options, std::move(at_end)) : missing_feature("a scheduler program", "scheduling");
  return report ? std::move(*report) : with_error(empty_report(scenario, options), report.error());
}

RunReport run_and_compare(const Scenario& scenario, VirtualRunOptions options, bool is_twice) {
  RunReport report = run_in_virtual_time(scenario, options);
  auto has_quit = options.spectator.has_quit;
  if (!is_twice || (has_quit && has_quit())) return report;
  options.spectator = Spectator();
  options.spectator.has_quit = has_quit;
  RunReport again = run_in_virtual_time(scenario, options);
  if (has_quit && has_quit()) return again;
  if (to_json_text({report}) != to_json_text({again})) {
    report.verdict = Verdict::kDiverged;
    report.message = fmt::format("the same seed gave a different history: {} and {}", report.history, again.history);
  }
  return report;
}

}  // namespace kubeloop::simulator
