// Runs a scenario against real daemons and reports the result. Declared in run_scenario.hpp.
#include "scenario-runner/run/run_scenario.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>
#include <exception>

#include "clusters/cluster/process_cluster.hpp"
#include "clusters/flow/object_recorder.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/several_hubs.hpp"
#include "clusters/programs/cluster_with_programs.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/task_group.hpp"
#include "scenario-runner/language/workload.hpp"
#include "scenario-runner/run/live_story.hpp"
#include "scenario-runner/views/questions/answers.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {
namespace {

// After the last step, waits this long for the events that it has caused to reach the flow log.
constexpr Duration kRealSettle = std::chrono::milliseconds(300);

Verdict verdict_of(const Status& status) {
  if (status.reason() == "AddressInUse") return Verdict::kInUse;
  return status.code() == 504 ? Verdict::kTimeout : Verdict::kError;
}

void report_step(const RealRunOptions& options, const std::string& text) {
  if (options.progress) options.progress(text);
}

struct Started {
  ClusterDirectory directory;
  ClusterRecord record;
};

awaitable<Result<Started>> find_or_start_cluster(const Env& env, boost::asio::io_context& context,
                                                 const Scenario& scenario, const RealRunOptions& options) {
  std::string name = options.on.empty() ? fmt::format("run-{}{}", getpid(), options.cluster_suffix) : options.on;
  auto directory = ClusterDirectory::of(name);
  if (!directory) co_return failure(directory.error());
  Started started{*directory, {}};
  if (!options.on.empty()) {
    auto record = directory->read();
    if (!record) co_return failure(record.error());
    started.record = std::move(*record);
    co_return started;
  }
  UpOptions up = up_options_of(scenario);
  up.components["apiserver"].flags.push_back({"call-webhook-urls", "false"});  // as in virtual time
  up.store.etcd = options.etcd;
  if (!options.etcd.servers.empty()) {
    up.store.etcd_members.reset();
    up.store.etcd.prefix = fmt::format("/kubeloop/{}-{}", name, env.clock.wall().time_since_epoch().count());
  }
  up.dies_with_parent = !options.keeps_cluster;
  up.rejoins_elections = std::ranges::any_of(
      scenario.steps, [](const Step& step) { return std::holds_alternative<FaultStep>(step.action); });
  up.seed = options.seed;
  up.bin_dir = options.bin_dir;
  Progress progress = options.progress;
  if (!progress) progress = [](const std::string&) {};
  auto record = co_await start_cluster(env, context, *directory, up, progress);
  if (!record) {
    ClusterRecord nothing;
    auto removed = directory->remove(nothing);
    co_return failure(record.error());
  }
  started.record = std::move(*record);
  co_return started;
}

// A log that does not come at once is left out, with all that follow.
awaitable<void> fetch_logs(const Env& env, http::Transport& hub, std::vector<RecordedLog>& logs) {
  for (auto& log : logs) {
    auto fetching = fetch_shown_log(hub, log.namespace_, log.pod, log.container);
    const auto text = co_await with_deadline(env, 1s, std::move(fetching));
    if (!text) co_return;
    log.text = text->value_or("");
  }
}

// A fault of the scenario that has affected nothing has tested nothing.
void note_missed_faults(RunReport& report, const ClusterWithPrograms& cluster) {
  for (const auto& [id, aimed] : cluster.faults()) {
    if (aimed.status.began && aimed.status.has_hit) continue;
    report.left_out.push_back({.stage = LeftOut::Stage::kNotApplied,
                               .subject = "the fault " + describe(aimed.fault),
                               .cause = "missed",
                               .text = aimed.status.began ? "it hit nothing" : "it never began",
                               .remedy = "correct its client, resource or write, or remove it"});
  }
  settle_verdict(report);
}

void note_programs(RunReport& report, const ClusterWithPrograms& cluster) {
  for (const UserProgram& program : cluster.programs()) {
    report.program_logs.push_back({program.spec().name, printable(program.log())});
    if (program.crash().empty() || report.verdict != Verdict::kPassed) continue;
    report.verdict = Verdict::kError;
    report.message = fmt::format("the program {} {}", program.spec().name, program.crash());
  }
  for (const auto& [id, aimed] : cluster.faults()) {
    const auto& writes = aimed.status.writes;
    std::string text = describe(aimed.fault);
    const bool is_listed = writes.size() < kMaxListedWrites || writes.size() == aimed.fault.at_write;
    if (aimed.status.began && !writes.empty() && is_listed) {
      // A sweep numbers the changes in its own way.
      const std::string write = aimed.fault.change.empty() ? fmt::format("write {}", writes.size()) : "a write";
      text = fmt::format("{} at {} of {} ({})", client_fault_name(aimed.fault.kind), write, aimed.fault.target,
                         writes.back().request);
    }
    if (aimed.status.began) {
      report.faults.push_back({*aimed.status.began, (aimed.status.has_hit ? "" : "hit nothing: ") + text});
    } else if (aimed.fault.at_write != kMaxFaultWrite && !report.steps.empty()) {
      report.faults.push_back({report.steps.back().ended, "never began: " + text});
    }
  }
}

// Runs the steps, fills the report, and stops the cluster.
awaitable<void> run_on_daemons(const Env& env, boost::asio::io_context& context, const Scenario& scenario,
                               const RealRunOptions& options, const Started& started, ClusterWithPrograms& cluster,
                               RunReport& report) {
  WallTime since = options.on.empty() ? WallTime{} : report.began;  // a running cluster has a history before this run
  TaskGroup readers(env);
  FlowRecord flow(env, is_perf_workload(scenario) ? FlowInterest::kCommits : FlowInterest::kEverything);
  ObjectRecord objects;
  ObjectRecorder recorder(env, cluster.admin(), objects);
  FaultDriver faults(env, cluster);
  LiveStory live{env, scenario, options, flow, objects, report, cluster.store_name(), since, StoryTeller(objects)};
  std::exception_ptr error;
  try {
    auto hubs = connect_to_apiservers(env, context, started.directory, started.record);
    if (!hubs) throw std::runtime_error(hubs.error().message());
    readers.spawn("flow log", record_flow_of(env, std::move(*hubs), flow));
    if (options.detail != Detail::kSteps) co_await recorder.start(readers, options.on.empty());
    if (options.beside) readers.spawn("beside", options.beside(started.directory.name()));
    std::function<void(const Step&)> on_step = [&](const Step& step) {
      note_begun_step(report.steps, step, env.clock.wall());
      report_step(options, step.text);
    };
    StepContext context{env, cluster, flow, faults, options.wait_policy};
    context.explain = answer_explain_step;
    context.progress = options.step_progress;
    if (options.on.empty() && !scenario.starts_cold) {
      auto ready = co_await wait_until_ready(env, cluster.admin(), scenario);
      if (!ready) throw std::runtime_error(ready.error().message());
    }
    if (options.fault) {
      const auto set = co_await cluster.begin_fault(*options.fault);
      if (!set) throw std::runtime_error(set.error().message());
      context.fault_time = [&cluster, id = *set] { return cluster.faults().at(id).status.began; };
    }
    readers.spawn("story", live.follow());
    auto outcome = co_await run_cancellable(env.executor, run_steps(context, scenario, on_step), cluster.crash_gate());
    const RealRunView view{cluster, flow, objects};
    if (options.after_steps && outcome.verdict == Verdict::kPassed) co_await options.after_steps(view);
    co_await sleep_for(env, kRealSettle);
    note_outcome(report, std::move(outcome));
  } catch (...) {
    if (!cluster.has_crash()) error = std::current_exception();
    if (!error) report.steps.back().message = cluster.ended();
    report.verdict = Verdict::kError;
  }
  // Cleans up even when the run is interrupted, so that no process or file of a private cluster remains.
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  co_await cluster.stop_programs();
  note_programs(report, cluster);
  live.tell(WallTime::max());
  StoryFrame frame = frame_of(report.steps, scenario, cluster.store_name(), objects);
  frame.level = options.story_level;
  if (options.fault && !cluster.faults().empty() &&
      cluster.faults().begin()->second.status.began)  // no step tells of it
    frame.outside.push_back(
        {outside_moment(fact::Step{"fault", report.faults.front().text}, report.faults.front().time)});
  report.unrun.clear();
  note_unrun_steps(report, scenario);
  complete_report(report, frame, flow, objects, options.detail, since);
  note_left_out(report, scenario);
  if (!options.fault && !error) note_missed_faults(report, cluster);  // a sweep counts its own misses
  if (error && options.on_interruption) options.on_interruption(report);
  if (!error) co_await fetch_logs(env, cluster.admin(), report.stage.logs);
  readers.stop();
  co_await readers.join();
  co_await faults.stop();
  co_await cluster.stop();
  if (error) std::rethrow_exception(error);
}

}  // namespace

awaitable<RealRunResult> run_in_real_time(const Env& env, boost::asio::io_context& context, Scenario scenario,
                                          RealRunOptions options) {
  RealRunResult result;
  RunReport& report = result.report;
  report.scenario = scenario.name;
  report.description = scenario.description;
  report.question = scenario.question;
  report.answer = scenario.answer;
  report.setup_steps = scenario.setup_steps;
  report.seed = options.seed;
  report.began = env.clock.wall();
  if (options.on.empty()) report.shortened = scenario.real_timings;
  note_unrun_steps(report, scenario);  // corrected once steps have run
  auto started = co_await find_or_start_cluster(env, context, scenario, options);
  auto admin = started ? connect_to_hub(env, context, started->directory.file("credentials/admin.conf"))
                       : failure(started.error());
  auto servers =
      admin ? connect_to_apiservers(env, context, started->directory, started->record) : failure(admin.error());
  if (!servers) {
    report.verdict = verdict_of(servers.error());
    report.message = servers.error().message();
    co_return result;
  }
  report.release = release_of(started->record);
  bool owns = options.on.empty() && !options.keeps_cluster;
  ProcessCluster daemons(env, context, started->directory, started->record, std::move(*admin), owns);
  ClusterWithPrograms cluster(env, daemons, std::move(*servers), scenario.programs);
  co_await run_on_daemons(env, context, scenario, options, *started, cluster, report);
  if (options.fault) result.fault = cluster.faults().begin()->second.status;
  if (options.keeps_cluster && options.on.empty()) result.kept_cluster = started->directory.name();
  co_return result;
}

}  // namespace kubeloop::simulator
