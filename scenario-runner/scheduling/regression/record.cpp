// Runs a scenario with a Recorder: directly if it is a plain replay, and otherwise on a cluster in virtual time.
// Declared in recording.hpp.
#include <fmt/format.h>

#include "apiserver/storage/object_header.hpp"
#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/import/import.hpp"
#include "scenario-runner/scheduling/regression/recorder.hpp"
#include "scenario-runner/scheduling/replay/direct_replay.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::simulator {
namespace {

// Tells the coverage of the pods that a cluster creates.
struct NewPods final : Observer {
  explicit NewPods(Coverage& c) : coverage(c) {}

  void committed(const apiserver::Change& change, Instant) override {
    const bool is_new = change.kind == apiserver::Change::Kind::kPut && change.create_revision == change.revision;
    if (!is_new || change.header->resource != "pods") return;
    const bool has_node = !apiserver::header_field(*change.header, "spec.nodeName").empty();
    coverage.note_pod(apiserver::header_field(*change.header, "spec.schedulerName"), has_node,
                      has_node && change.object->text().contains(kPinnedAnnotation));
  }

  Coverage& coverage;
};

class ScenarioRecording {
 public:
  ScenarioRecording(const Scenario& scenario, const RecordOptions& options) : scenario_(scenario), options_(options) {
    if (options.spectator) spectator_ = *options.spectator;
    has_user_quit_ = spectator_.has_quit;
    spectator_.has_quit = [this] { return program_error() || (has_user_quit_ && has_user_quit_()); };
  }

  Result<RecordedRun> run() {
    if (auto prepared = prepare(); !prepared) return failure(prepared.error());
    auto is_done = is_direct_replay(scenario_) ? record_directly() : false;
    if (is_done && !*is_done) is_done = record_on_cluster();
    if (const Status* error = program_error()) return failure(*error);
    if (!is_done)
      return failure(is_done.error().code, is_done.error().reason, scenario_.name + ": " + is_done.error().message);
    RecordedRun run = recorder_->finish(served_);
    run.failure = failure_;
    return run;
  }

 private:
  Result<void> prepare() {
    if (!scenario_.state.path.empty()) header_ = peek_state_header(scenario_.state);
    const ComponentSetup setup = scheduler_setup(scenario_.components);
    if (auto checked = check_names(setup); !checked) return checked;
    served_ = served_names(setup).value();
    if (!setup.program.line.empty()) {
      if (auto added = add_decider(setup, program_); !added) return added;
      scenario_.components["scheduler"] = driver_setup(setup, served_);
    }
    if (!options_.follower) return {};
    auto checked = check_names(*options_.follower);
    return checked ? add_decider(*options_.follower, follower_) : checked;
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
                               "nothing there; redact both together: kubeloop import DUMP --redact --config FILE",
                               scenario_.state.path, word));
  }

  Result<void> add_decider(const ComponentSetup& setup, std::optional<Decider>& place) {
    auto decider = Decider::make(setup, has_user_quit_);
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
    Observers observers;
    for (auto* program : programs_) observers.add(*program);
    return observers;
  }

  void measure(scheduler::Cache& cache) {
    recorder_->measure(cache.snapshot(), configurations_);
    if (options_.at_end) options_.at_end(cache);
  }

  Result<bool> record_directly() {
    Observers observers = begin();
    ReplayHooks hooks;
    hooks.review = [this](const auto& attempt, auto& verdict) { recorder_->review(attempt, verdict); };
    hooks.on_new_pod = [this](const api::Pod& pod) {
      recorder_->coverage().note_pod(pod.spec.schedulerName, !pod.spec.nodeName.empty(),
                                     pod.metadata.annotations.contains(kPinnedAnnotation));
    };
    hooks.at_end = [this](scheduler::Cache& cache) { measure(cache); };
    if (!programs_.empty()) hooks.observer = &observers;
    hooks.spectator = spectator_;
    hooks.replaces_victims = options_.replaces_victims;
    return replay_directly(scenario_, hooks);
  }

  Result<bool> record_on_cluster() {
    Observers observers = begin();
    NewPods new_pods(recorder_->coverage());
    observers.add(new_pods);
    VirtualRunOptions options;
    options.seed = scenario_.seed;
    options.shuffle_seed = scenario_.shuffle_seed;
    options.has_checkers = false;
    options.detail = Detail::kSteps;
    options.spectator = spectator_;
    options.commit_observer = &observers;
    options.steering.review = [this](const auto& attempt, auto& verdict) { recorder_->review(attempt, verdict); };
    if (!programs_.empty()) options.steering.pause_after_plans = kPauseAfterPlans;
    options.after_steps = [this](VirtualCluster& cluster) {
      if (cluster.scheduler()) measure(*cluster.scheduler()->cache().copy());
    };
    const RunReport report = run_in_virtual_time(scenario_, options);
    if (report.verdict == Verdict::kPassed) return true;
    if (report.steps.empty()) return failure(400, "BadRequest", report.message);
    failure_ = report.message;
    return true;
  }

  Scenario scenario_;  // with our own scheduler as the driver
  const RecordOptions& options_;
  Spectator spectator_;
  std::function<bool()> has_user_quit_;
  StateHeader header_;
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
