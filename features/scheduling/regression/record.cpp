// Runs a scenario with a Recorder: directly if it is a plain replay, and otherwise on a cluster in virtual time.
// Declared in recording.hpp.
#include <fmt/format.h>

#include "apiserver/storage/object_header.hpp"
#include "clusters/cluster/virtual_cluster.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/regression/recorder.hpp"
#include "features/scheduling/replay/direct_replay.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/run/readers.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

// Tells the recorder of the pods that a cluster creates and deletes.
struct PodChanges final : Observer {
  explicit PodChanges(Recorder& r) : recorder(r) {}
  void committed(const apiserver::Change& change, Instant at) override {
    if (change.header->resource.starts_with("podgroups.") && change.kind == apiserver::Change::Kind::kPut)
      recorder.meter().groups().note_object(change.object->copy_document());
    if (change.header->resource != "pods") return;
    last = at;
    if (change.kind == apiserver::Change::Kind::kDelete) recorder.meter().end_wait(change.header->uid, at);
    if (change.kind != apiserver::Change::Kind::kPut || change.create_revision != change.revision) return;
    const bool has_node = !apiserver::header_field(*change.header, "spec.nodeName").empty();
    const std::string& text = change.object->stored()->json;
    recorder.coverage().note_pod(apiserver::header_field(*change.header, "spec.schedulerName"), has_node,
                                 text.contains(kPinnedAnnotation));
    if (text.contains("schedulingGates")) recorder.coverage().note_gate();
  }
  Recorder& recorder;
  Instant last;
};

bool heeds_gates(const nlohmann::json& document) {
  const auto configuration = scheduler::parse_configuration(document.dump());
  return !configuration || std::ranges::all_of(configuration->profiles, [](const auto& spec) {
    const auto profile = scheduler::make_profile(spec).value();
    return std::ranges::any_of(profile.pre_enqueue,
                               [](const auto& one) { return one.plugin->name() == "SchedulingGates"; });
  });
}

// The part of a configuration with which the built-in scheduler can stand in for the run's; "" if it cannot. That
// scheduler knows no argument that could be a credential.
std::string repeatable_configuration(nlohmann::json configuration, KubernetesRelease release) {
  if (configuration.contains("extenders")) return "";
  for (const char* part : {"clientConnection", "leaderElection"}) configuration.erase(part);
  std::string text = configuration.dump();
  return scheduler::check_configuration(text, release) ? text : "";
}

// The workloads of one step arrive together, so they trade places. Bare pods keep the order that their author chose.
void shuffle_workloads(ApplyStep& step, Rng& rng) {
  constexpr std::string_view kWorkloads[] = {"DaemonSet", "Deployment", "Job", "ReplicaSet", "StatefulSet"};
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < step.objects.size(); ++i) {
    if (std::ranges::count(kWorkloads, api::text_at(step.objects[i], "kind")) > 0) places.push_back(i);
  }
  auto drawn = places;
  rng.shuffle(drawn);
  const auto reorder = [&](auto& items) {
    auto before = items;
    for (std::size_t i = 0; i < places.size(); ++i) items[places[i]] = std::move(before[drawn[i]]);
  };
  reorder(step.objects);
  if (!step.origins.empty()) reorder(step.origins);
}

class ScenarioRecording {
 public:
  ScenarioRecording(const Scenario& scenario, const RecordOptions& options) : scenario_(scenario), options_(options) {
    if (options.spectator) spectator_ = *options.spectator;
    has_user_quit_ = spectator_.has_quit;
    spectator_.has_quit = [this] { return program_error() || (has_user_quit_ && has_user_quit_()); };
  }

  Result<RecordedRun> run() {
    if (auto prepared = prepare(); !prepared) return failure(prepared.error());
    const auto done = is_direct_replay(scenario_) ? record_directly() : record_on_cluster();
    if (const Status* error = program_error()) return failure(*error);
    if (!done)
      return failure(done.error().code(), done.error().reason(), scenario_.name + ": " + done.error().message());
    RecordedRun run = recorder_->finish(served_);
    run.failure = failure_;
    note_sides(run);
    if (!options_.is_further_run) note_reach(run);
    if (auto traced = trace_queues(run); !traced) return failure(traced.error());
    return run;
  }

 private:
  const RecordedRun* rival() const { return options_.leader ? options_.leader : options_.other; }

  static DecidedBy decided_by(const std::optional<Decider>& side) {
    if (!side || !side->program()) return DecidedBy::kKubeloop;
    return side->program()->tells_scores() ? DecidedBy::kFramework : DecidedBy::kSilentProgram;
  }

  void note_sides(RecordedRun& run) {
    run.decided_by = decided_by(program_);
    run.is_direct = is_direct_replay(scenario_);
    // B has no queue in lockstep.
    if (recorder_->coverage().has_gates() &&
        heeds_gates(configurations_.front()) != heeds_gates(configurations_.back()))
      run.queue_difference.change = "only one side holds back the pods with scheduling gates (SchedulingGates)";
    run.is_one_by_one = is_one_by_one_;
    if (is_release_named_ || release_ != KubernetesRelease()) run.release = release_;
    run.lockstep_releases = {release_, follower_ ? options_.follower_release : release_};
    if (options_.leader) run.lockstep_releases[0] = options_.leader->release.value_or(KubernetesRelease());
    run.settings = settings_of(configurations_.front());
    if (run.decided_by != DecidedBy::kSilentProgram)
      run.configuration = repeatable_configuration(configurations_.front(), release_);
    if (follower_) run.rival_settings = settings_of(configurations_.back());
    if (options_.leader) run.rival_settings = options_.leader->settings;
    if (!std::ranges::all_of(programs_, &SchedulerProgram::tells_scores))
      run.untested.emplace_back("whether a tie is one for the program too: it does not log its scores");
    std::set<std::string> absent;
    for (const auto* program : programs_) absent.merge(program->absent_resources());
    for (const auto& name : absent) {
      run.untested.push_back(fmt::format("{}: the program watches them, but they are not simulated", name));
    }
  }

  void note_reach(RecordedRun& run) {
    run.reach = recorder_->coverage().reach();
    for (const auto& configuration : configurations_) {
      if (run.idle_extenders.empty()) run.idle_extenders = scheduling::idle_extenders(run.reach, configuration);
    }
    const auto has_extenders = [](const auto& side) { return side.contains(scheduling::kExtendersSetting); };
    if (std::ranges::any_of(configurations_, has_extenders))
      run.reach.note_part(*served_.begin(), scheduling::kExtendersSetting, "", run.idle_extenders.empty());
    if (options_.leader != nullptr) run.reach.add(options_.leader->reach);
    run.reach.served = options_.follower ? served_names(*options_.follower).value() : served_;
  }

  Result<QueueTrace> trace_queue(const ComponentSetup& setup, KubernetesRelease release, DecidedBy by,
                                 const QueueTrace* other) const {
    std::vector<apiserver::Change> objects;
    const StateOptions options{rescheduled_names(scenario_.state, setup_).value(),
                               [&](const auto& kind, std::string key, nlohmann::json object) {
                                 objects.push_back(make_change(kind, std::move(key), std::move(object)));
                               }};
    auto start = load_start_state(scenario_.state, options);
    auto launch = start ? read_launch(setup) : failure(start.error());
    if (!launch) return failure(launch.error());
    launch->release = release;
    start->objects = std::move(objects);
    if (options.rescheduled.empty()) start->timeline.clear();
    return record_own_queue(*start, {*launch, by == DecidedBy::kFramework, options_.own_queue, has_user_quit_}, other);
  }

  Result<void> trace_queues(RecordedRun& run) {
    if (programs_.empty()) return {};
    const QueueTrace* other = rival() && rival()->queue ? &*rival()->queue : nullptr;
    const bool has_pair = follower_ ? programs_.size() == 2 : !rival() || other;
    const bool is_decided = std::ranges::any_of(run.divergences, [](const auto& one) { return !one.is_tie; });
    for (const auto& [applies, why] : {std::pair(options_.own_queue == 0, "--own-queue is 0"),
                                       {!is_direct_replay(scenario_), "that needs the replay of an import"},
                                       {!has_pair, "the other side has not run one"},
                                       {is_decided, "its decisions differ already"}}) {
      if (!applies) continue;
      run.untested.push_back(fmt::format("the program's own queue (queueSort, queueing hints, Permit): {}", why));
      return {};
    }
    const auto own = trace_queue(setup_, release_, run.decided_by, other);
    const auto second = own && options_.follower
                            ? trace_queue(*options_.follower, options_.follower_release, decided_by(follower_), &*own)
                            : own;
    if (!second) return failure(second.error());
    run.queue = *own;
    run.queue_difference = compare_queues(with_interchangeable_members(other ? *other : *own, run),
                                          with_interchangeable_members(*second, run));
    return {};
  }

  // In lockstep, both sides see the same objects, so these have only the fields that both know.
  Result<void> read_state_header() {
    if (scenario_.state.path.empty()) return {};
    header_ = peek_state_header(scenario_.state);
    const auto oldest = options_.follower ? std::min(release_, options_.follower_release) : release_;
    if (oldest >= header_.release) return {};
    auto lowered = lowered_state(scenario_.state, oldest);
    if (!lowered) return failure(lowered.error());
    scenario_.state = std::move(*lowered);
    header_ = peek_state_header(scenario_.state);
    return {};
  }

  Result<void> prepare() {
    is_release_named_ = scenario_.release.has_value();
    scenario_.release = release_ = release_of(scenario_);
    if (auto read = read_state_header(); !read) return read;
    const bool reschedules = scenario_.state.reschedules_all || !scenario_.state.rescheduled.empty();
    is_one_by_one_ = reschedules && !scenario_.state.path.empty();
    const ComponentSetup& setup = setup_ = scheduler_setup(scenario_.components);
    if (auto checked = check_names(setup); !checked) return checked;
    served_ = served_names(setup).value();
    if (!setup.program.line.empty()) {
      if (auto added = add_decider(setup, release_, program_); !added) return added;
      scenario_.components["scheduler"] = driver_setup(setup, served_);
    } else if (auto valid = scheduler::check_configuration(setup.config, release_); !valid) {
      return valid;
    }
    if (!options_.follower) return {};
    auto checked = check_names(*options_.follower);
    return checked ? add_decider(*options_.follower, options_.follower_release, follower_) : checked;
  }

  // With names that a redacted state no longer has, a configuration would score nothing, and the diff would pass.
  Result<void> check_names(const ComponentSetup& setup) {
    auto configuration = configuration_of(setup);
    if (!configuration) return failure(configuration.error());
    const std::string word = header_.is_redacted ? find_unredacted_name(*configuration) : "";
    configurations_.push_back(std::move(*configuration));
    if (word.empty()) return {};
    return failure(400, "BadRequest",
                   fmt::format("{} is redacted, but the scheduler's configuration still says \"{}\", which matches "
                               "nothing there; redact both together: kubeloop import DUMP --redact "
                               "--scheduler-config FILE",
                               scenario_.state.path, word));
  }

  Result<void> add_decider(const ComponentSetup& setup, KubernetesRelease release, std::optional<Decider>& place) {
    auto decider = Decider::make(setup, release, has_user_quit_);
    if (!decider) return failure(decider.error());
    place = std::move(*decider);
    if (place->program()) programs_.push_back(place->program());
    return {};
  }

  const Status* program_error() const {
    for (const auto* program : programs_) {
      if (program->error()) return &*program->error();
    }
    return nullptr;
  }

  // Returns what must see the cluster's changes.
  Observers begin() {
    RecordedRun run{scenario_.name, scenario_.seed};
    run.is_imported = !scenario_.state.path.empty();
    run.untested = header_.gaps;
    recorder_.emplace(std::move(run), options_, program_ ? &*program_ : nullptr, follower_ ? &*follower_ : nullptr);
    for (const auto& configuration : configurations_) recorder_->guard().note_configuration(configuration);
    Observers observers;
    for (auto* program : programs_) observers.add(*program);
    return observers;
  }

  Result<void> record_directly() {
    Observers observers = begin();
    ReplayHooks hooks;
    hooks.review = [this](const auto& attempt, auto& verdict) { recorder_->review(attempt, verdict); };
    hooks.on_new_pod = [this](const api::Pod& pod) {
      if (!pod.spec.schedulingGates.empty()) recorder_->coverage().note_gate();
      recorder_->coverage().note_pod(pod.spec.schedulerName, !pod.spec.nodeName.empty(),
                                     pod.metadata.annotations.contains(kPinnedAnnotation));
    };
    hooks.on_custom_object = std::bind_front(&PodGroups::note_object, &recorder_->meter().groups());
    hooks.on_gone_pod = std::bind_front(&OutcomeMeter::end_wait, &recorder_->meter());
    hooks.before_jump = std::bind_front(&OutcomeMeter::sample, &recorder_->meter());
    hooks.at_end = [this](const auto& cache, Instant now) { recorder_->measure(cache, now, configurations_); };
    hooks.is_one_by_one = is_one_by_one_;
    hooks.shuffles_arrivals = options_.is_further_run;
    if (!programs_.empty()) hooks.observer = &observers;
    hooks.spectator = spectator_;
    return replay_directly(scenario_, hooks);
  }

  Result<void> record_on_cluster() {
    Rng arrivals = Rng(scenario_.seed).fork("arrivals");
    for (Step& step : scenario_.steps) {
      auto* apply = std::get_if<ApplyStep>(&step.action);
      if (apply != nullptr && options_.is_further_run) shuffle_workloads(*apply, arrivals);
    }
    Observers observers = begin();
    PodChanges changes(*recorder_);
    observers.add(changes);
    recorder_->meter().is_period = std::ranges::any_of(
        scenario_.steps, [](const Step& step) { return std::holds_alternative<LoadStep>(step.action); });
    VirtualRunOptions options;
    options.seed = scenario_.seed;
    options.shuffle_seed = scenario_.shuffle_seed;
    options.has_checkers = false;
    options.detail = Detail::kSteps;
    options.may_skip_normal_events = !may_read_events(scenario_);
    options.spectator = spectator_;
    options.commit_observer = &observers;
    options.steering.review = [this](const auto& attempt, auto& verdict) { recorder_->review(attempt, verdict); };
    if (!programs_.empty()) options.steering.pause_after_plans = kPauseAfterPlans;
    Instant now, sampled;
    options.before_jump = [&](VirtualCluster& cluster, Instant from, Instant to) {
      now = to;
      // While the clock moves in small steps, requests are under way.
      const bool is_due = to - from > 10ms || from - sampled > 1s;
      if (cluster.scheduler() && is_due && sampled <= changes.last + 1s)
        recorder_->meter().sample(cluster.scheduler()->cache(), sampled = from);
    };
    options.after_steps = [&](VirtualCluster& cluster) {
      if (cluster.scheduler()) recorder_->measure(cluster.scheduler()->cache(), now, configurations_);
    };
    const RunReport report = run_in_virtual_time(scenario_, options);
    if (report.verdict == Verdict::kPassed) return {};
    if (report.steps.empty()) return failure(400, "BadRequest", report.message);
    failure_ = report.message;
    return {};
  }

  Scenario scenario_;  // with our own scheduler as the driver
  const RecordOptions& options_;
  Spectator spectator_;
  std::function<bool()> has_user_quit_;
  StateHeader header_;
  KubernetesRelease release_;
  bool is_one_by_one_ = false, is_release_named_ = false;
  ComponentSetup setup_;  // as it was given
  std::set<std::string> served_;
  std::vector<nlohmann::json> configurations_;
  std::optional<Decider> program_, follower_;
  std::vector<SchedulerProgram*> programs_;
  std::optional<Recorder> recorder_;
  std::string failure_;
};

}  // namespace

Result<RecordedRun> record_run(const Scenario& scenario, const RecordOptions& options) {
  return ScenarioRecording(scenario, options).run();
}

const RecordedRun* find_run(const SchedRecording& recording, const std::string& scenario) {
  const auto found = std::ranges::find(recording, scenario, &RecordedRun::scenario);
  return found == recording.end() ? nullptr : &*found;
}

}  // namespace kubeloop::simulator
