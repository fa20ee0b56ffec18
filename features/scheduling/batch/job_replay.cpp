// Sets up the cluster and the programs of a replay of jobs, and moves its clock.
#include "features/scheduling/batch/job_replay.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "apiserver/storage/object_header.hpp"
#include "features/scheduling/batch/built_in_placer.hpp"
#include "features/scheduling/batch/job_runner.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::Change;
using nlohmann::json;

constexpr int kMaxTurnsOfInstant = 1000;
constexpr Duration kLongestSilenceAtStart = 15s;  // of a queueing controller, before it has noticed the first job

// Volcano sends its bindings every 20 ms. Kueue looks at waiting workloads one second after quota was freed. Any other
// program gets the time of kube-scheduler's shortest back-off, which it rounds up.
Pace pace_of(const JobTrace& trace, bool has_scheduler_program) {
  const bool is_known = trace.groups == GroupKind::kVolcano || (trace.is_for_kueue && !has_scheduler_program);
  const Duration usual = trace.is_for_kueue ? 100ms : 60ms;
  return {trace.quiet.value_or(is_known ? usual : Duration(2100ms)),
          trace.requeue_delay.value_or(trace.is_for_kueue ? 1100ms : 0ms)};
}

std::unexpected<Status> refuse_job_scenario(const std::string& why) {
  return failure(400, "BadRequest", why);
}

Result<void> check_job_scenario(const Scenario& scenario) {
  for (const Step& step : scenario.steps) {
    const auto* program = std::get_if<ProgramStep>(&step.action);
    const bool prepares = std::holds_alternative<ApplyStep>(step.action) || (program != nullptr && !program->stops);
    const bool is_last = &step == &scenario.steps.back();
    if ((is_last ? std::holds_alternative<JobsStep>(step.action) : prepares) && !step.at && !step.refusal) continue;
    return refuse_job_scenario(fmt::format(
        "line {}: `jobs` must be the last step, and only plain `apply` and `program: {{start}}` can come before it",
        step.line));
  }
  if (!scenario.faults.empty() || !scenario.checks.empty())
    return refuse_job_scenario("a scenario with a `jobs` step cannot have faults or checks");
  return {};
}

class JobReplay {
 public:
  JobReplay(const Scenario& scenario, const Spectator& spectator)
      : scenario_(scenario),
        trace_(*job_trace_of(scenario)),
        spectator_(spectator),
        run_{scenario.name, scenario.seed} {}

  Result<RecordedRun> run() {
    auto done = check_job_scenario(scenario_);
    if (done) done = open();
    if (done) done = load_state();
    for (const Step& step : scenario_.steps) {
      if (spectator_.on_step) spectator_.on_step(step.text);
      if (done) done = prepare(step);
    }
    if (done) done = begin();
    if (done) done = play();
    if (!done) return failure(done.error());
    describe();
    return std::move(run_);
  }

 private:
  Result<void> open() {
    const ComponentSetup setup = scheduler_setup(scenario_.components);
    auto launch = setup.program.line.empty() ? Result<ProgramLaunch>() : read_launch(setup);
    if (!launch) return failure(launch.error());
    if (launch->words.empty() && configuration_of(setup).value().contains("extenders"))
      return refuse_job_scenario("the built-in scheduler calls no extenders in a replay of jobs");
    if (launch->words.empty()) placer_ = std::make_unique<BuiltInPlacer>(scenario_);
    const bool is_volcano = !placer_ && trace_.groups == GroupKind::kVolcano;
    objects_ = {trace_.groups, trace_.is_for_kueue};
    objects_.scheduler_name = is_volcano && setup.program.names.empty() ? "volcano" : *served_names(setup)->begin();
    auto server = MirrorServer::open(release_of(scenario_), MirrorServer::Use::kJobs);
    if (!server) return failure(server.error());
    pace_ = pace_of(trace_, !placer_);
    programs_.emplace(std::move(*server), std::move(*launch), pace_, spectator_.has_quit);
    cluster_.emplace(programs_->server(), placer_.get());
    runner_.emplace(*cluster_, placer_.get(), objects_, log_);
    return {};
  }

  // The pods that run in an imported cluster stay for the whole replay.
  Result<void> load_state() {
    machines_ = batch_nodes(scenario_);
    if (scenario_.state.path.empty()) return {};
    const auto state = load_start_state(scenario_.state, {.release = release_of(scenario_)});
    if (!state) return failure(state.error());
    if (!state->timeline.empty()) run_.untested.emplace_back("the later changes of the imported cluster");
    for (const Change& object : state->objects) {
      const std::string& resource = object.header->resource;
      if (resource == "pods" && apiserver::header_field(*object.header, "spec.nodeName").empty()) continue;
      if (resource == "nodes" || resource == "pods") {
        machines_.push_back(object);
      } else if (auto put = is_mirrored(*object.header) ? cluster_->put(object) : Result<void>(); !put) {
        return put;
      }
    }
    return {};
  }

  Result<void> prepare(const Step& step) {
    if (const auto* program = std::get_if<ProgramStep>(&step.action))
      return programs_->start(*std::ranges::find(scenario_.programs, program->name, &ProgramSpec::name));
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    if (apply == nullptr) return {};
    for (const json& manifest : apply->objects) {
      const std::string& kind = api::text_at(manifest, "kind");
      // No pod runs that could answer the API server's calls.
      if (is_webhook_configuration(kind) || kind == "APIService") {
        has_skipped_calls_ = true;
      } else if (kind == "Node" || kind == "Pod" || kind == "Job") {
        return refuse_job_scenario(fmt::format(
            "line {}: a replay of jobs cannot apply a {}; it takes them from spec.cluster and the CSV file", step.line,
            kind));
      } else if (auto applied = cluster_->apply(manifest); !applied) {
        return applied;
      }
    }
    return runner_->take_writes();
  }

  Result<void> find_definitions() {
    const auto missing = [](const char* name) {
      return refuse_job_scenario(fmt::format("the jobs need the CRD {}; apply it before the `jobs` step", name));
    };
    if (trace_.groups != GroupKind::kNone && !kind_in_dump(objects_.group({}), cluster_->definitions())) {
      return missing(trace_.groups == GroupKind::kVolcano ? "podgroups.scheduling.volcano.sh"
                                                          : "podgroups.scheduling.x-k8s.io");
    }
    if (!trace_.is_for_kueue || std::ranges::all_of(trace_.jobs, [](const auto& job) { return job.priority == 0; }))
      return {};
    constexpr const char* kClasses = "workloadpriorityclasses.kueue.x-k8s.io";
    const auto kind = cluster_->definitions().find(kClasses);
    if (!kind) return missing(kClasses);
    objects_.kueue_version = kind->info.api_version();
    return {};
  }

  // Any extended resource with "gpu" in its name is a GPU; the jobs ask for the first that a node has.
  void note_node(const Change& node) {
    const json object = node.object->copy_document();
    const json& allocatable = api::member_of(api::member_of(object, "status"), "allocatable");
    for (const auto& [name, amount] : allocatable.items()) {
      if (objects_.gpu_resource.empty() && name.contains('/') && name.contains("gpu")) objects_.gpu_resource = name;
    }
    json labels = api::member_of(object["metadata"], "labels");
    if (labels.is_object()) labels.erase("kubernetes.io/hostname");
    log_.add_node(node.header->name, leading_number<std::int64_t>(api::text_at(allocatable, objects_.gpu_resource)),
                  short_digest(labels));
  }

  Result<void> begin() {
    for (const Change& object : machines_) {
      if (object.header->resource == "nodes") note_node(object);
    }
    if (objects_.gpu_resource.empty() && std::ranges::any_of(trace_.jobs, &BatchJob::gpus))
      return refuse_job_scenario("the jobs need GPUs, but no node has a resource such as nvidia.com/gpu");
    auto done = find_definitions();
    json account = {{"apiVersion", "v1"}, {"kind", "ServiceAccount"}};
    account["metadata"] = {{"namespace", kJobsNamespace}, {"name", "default"}};
    if (done) done = cluster_->apply(account);
    std::set<std::int64_t> priorities = {0};
    for (const BatchJob& job : trace_.jobs) {
      if (done && priorities.insert(job.priority).second) done = cluster_->apply(objects_.priority_class(job.priority));
    }
    const PacedPrograms::MakeGroup empty_group = [this](const std::string& name) {
      json group = objects_.group({.name = name, .queue = trace_.jobs.front().queue});
      group["spec"].erase("minResources");
      return cluster_->custom_change(std::move(group));
    };
    const bool works_in_cycles = trace_.groups == GroupKind::kVolcano;
    if (done) done = runner_->take_writes();
    if (done) done = programs_->start_scheduler(works_in_cycles ? empty_group : nullptr, *runner_);
    // Only now, one by one: from a list, kube-scheduler takes nodes in any order.
    for (const Change& object : machines_) {
      if (done) done = cluster_->put(object);
    }
    return done;
  }

  Result<void> play() {
    for (std::size_t next = 0; next < trace_.jobs.size() || runner_->next_end();) {
      const auto next_time = [&] {
        const Duration arrival = next < trace_.jobs.size() ? trace_.jobs[next].arrival : Duration::max();
        return std::min(arrival, runner_->next_end().value_or(Duration::max()));
      };
      cluster_->set_time(next_time());
      const bool is_end = runner_->next_end() == cluster_->now();
      auto done = is_end ? runner_->finish_next() : runner_->submit(trace_.jobs[next++]);
      if (done && !is_end && next == 1) done = await_controllers();
      // Controllers are not paused, so they get the events of one instant one by one.
      if (done && (!scenario_.programs.empty() || next_time() > cluster_->now())) done = settle();
      if (!done) return done;
      if (is_end && spectator_.on_progress) spectator_.on_progress(++finished_, std::ssize(trace_.jobs));
    }
    return {};
  }

  // While it starts, a controller may sleep for seconds.
  Result<void> await_controllers() {
    if (scenario_.programs.empty() || !trace_.is_for_kueue) return {};
    const auto has_started = [this] { return runner_->was_noticed(); };
    const auto waited = programs_->wait_for(*runner_, kLongestSilenceAtStart, has_started);
    return waited ? programs_->wait_for(*runner_, 2 * pace_.requeue_delay, nullptr) : waited;
  }

  // Lets the programs and the runner react to each other until neither does anything.
  Result<void> settle() {
    // A queueing controller must see a new or finished Job before anything else happens.
    auto goes_on = scenario_.programs.empty() ? runner_->act() : true;
    bool is_extra_turn = false;
    for (int turn = 0; goes_on && turn < kMaxTurnsOfInstant; ++turn) {
      if (spectator_.has_quit && spectator_.has_quit()) return failure(500, "Interrupted", kInterruptedMessage);
      const auto may_get_further = programs_->give_turn(*runner_);
      goes_on = may_get_further ? runner_->act() : failure(may_get_further.error());
      if (goes_on && !*goes_on && (is_extra_turn || !*may_get_further)) return {};
      is_extra_turn = goes_on && !*goes_on;
    }
    if (!goes_on) return failure(goes_on.error());
    return failure(500, "InternalError",
                   fmt::format("at {} of the replay, jobs are started and stopped again without end",
                               format_duration(cluster_->now())));
  }

  void describe() {
    BatchHistory history = log_.take(std::chrono::duration<double>(cluster_->now()).count());
    if (std::ranges::all_of(history.jobs, [](const JobHistory& job) { return job.runs.empty(); })) {
      run_.failure = fmt::format(
          "no pod of any job got a node; do their queues exist, and does the scheduler serve the schedulerName {}?",
          objects_.scheduler_name);
    }
    run_.outcome = outcome_of_jobs(std::move(history));
    run_.illegal = cluster_->illegal_bindings();
    if (placer_ && scenario_.programs.empty()) run_.is_repeatable = true;
    run_.decided_by = placer_ ? DecidedBy::kKubeloop : DecidedBy::kSilentProgram;
    if (scenario_.release || release_of(scenario_) != KubernetesRelease()) run_.release = release_of(scenario_);
    auto& untested = run_.untested;
    if (!placer_ || !scenario_.programs.empty()) {
      untested.emplace_back("the programs' own timers (timeouts, back-off, aging), because the clock jumps");
      untested.emplace_back("the programs' own lastTransitionTime in status.conditions: it becomes the simulated time");
    }
    if (!scenario_.programs.empty()) untested.emplace_back("the programs' RBAC rules: they may do everything");
    if (has_skipped_calls_) untested.emplace_back("webhooks and APIServices: they were not applied");
    if (std::ranges::any_of(scenario_.node_pools, [](const NodePool& pool) { return pool.scaling.has_value(); }))
      untested.emplace_back("autoscaling: the node pools keep their first size");
    if (!trace_.ignored_columns.empty())
      untested.push_back(fmt::format("these columns of the jobs: {}", fmt::join(trace_.ignored_columns, ", ")));
  }

  const Scenario& scenario_;
  const JobTrace& trace_;
  const Spectator& spectator_;
  RecordedRun run_;
  Pace pace_;
  JobObjects objects_;
  JobLog log_;
  std::vector<Change> machines_;  // the nodes, and the pods that are on them from the start
  bool has_skipped_calls_ = false;
  std::int64_t finished_ = 0;
  std::unique_ptr<BuiltInPlacer> placer_;
  std::optional<PacedPrograms> programs_;
  std::optional<BatchCluster> cluster_;
  std::optional<JobRunner> runner_;
};

}  // namespace

Result<RecordedRun> replay_jobs(const Scenario& scenario, const Spectator& spectator) {
  auto run = JobReplay(scenario, spectator).run();
  if (!run) run.error().message().insert(0, scenario.name + ": ");
  return run;
}

}  // namespace kubeloop::simulator
