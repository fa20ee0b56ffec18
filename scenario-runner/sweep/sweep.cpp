// Distributes the runs of a sweep to worker processes and collects their results. A run whose worker dies counts as
// failed.
#include "scenario-runner/sweep/sweep.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "scenario-runner/sweep/worker_pool.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// The result of a run as one line of JSON, in which it leaves its worker.
std::string line_of_run(const RunReport& report) {
  const auto open = std::ranges::find(report.left_out, std::optional<std::string>(), &LeftOut::accepted);
  const auto message = report.message.empty() && open != report.left_out.end() ? open->sentence() : report.message;
  json out = {{"verdict", static_cast<int>(report.verdict)},
              {"message", message},
              {"violation", report.violation ? report.violation->checker : ""},
              {"causes", report.causes},
              {"skipped", report.skipped()},
              {"faults", report.faults.size()},
              {"virtual", report.virtual_time.count()},
              {"steps", report.loop_steps}};
  return out.dump(-1, ' ', true, json::error_handler_t::replace);
}

void add_run(SweepResult& sum, std::size_t scenario, std::uint64_t seed, const Result<std::string>& line) {
  json result = line ? json::parse(*line, nullptr, false) : json{{"message", line.error().message()}};
  if (!result.is_object()) result = json::object();
  ++sum.runs;
  sum.faults += result.value("faults", std::uint64_t{0});
  sum.virtual_time += Duration(result.value("virtual", std::int64_t{0}));
  sum.loop_steps += result.value("steps", std::uint64_t{0});
  for (const auto& name : result.value("skipped", std::vector<std::string>())) ++sum.skipped[{scenario, name}];
  const auto verdict = static_cast<Verdict>(result.value("verdict", static_cast<int>(Verdict::kError)));
  if (verdict == Verdict::kPassed) return void(sum.passes.emplace_back(scenario, seed));
  sum.failures.push_back({scenario, seed, verdict, result.value("message", "the worker's response cannot be parsed"),
                          result.value("violation", ""), result.value("causes", std::vector<std::string>())});
}

}  // namespace

Verdict SweepResult::verdict() const {
  Verdict worst = Verdict::kPassed;
  for (const auto& failure : failures) {
    worst = worse(worst, failure.verdict);
  }
  return worst;
}

VirtualRunOptions options_of(const SweepOptions& options, std::uint64_t seed) {
  VirtualRunOptions out;
  out.seed = seed;
  if (options.shuffles) out.shuffle_seed = seed;
  out.draws_faults = options.draws_faults;
  out.fault_areas = options.fault_areas;
  out.fidelity = options.fidelity;
  out.plays_all_heartbeats = options.plays_all_heartbeats;
  out.medium = options.medium;
  out.detail = Detail::kSteps;
  return out;
}

RunReport run_once(const Scenario& scenario, const SweepOptions& options, std::uint64_t seed) {
  return run_and_compare(scenario, options_of(options, seed), options.is_twice);
}

Result<SweepResult> sweep(const std::vector<Scenario>& scenarios, const SweepOptions& options,
                          const std::function<void(std::uint64_t, std::uint64_t, std::size_t)>& progress) {
  // The jobs are ordered by seed, and then by scenario.
  const auto scenario_of = [&](std::size_t job) { return job % scenarios.size(); };
  const auto seed_of = [&](std::size_t job) { return options.first_seed + options.shard.nth(job / scenarios.size()); };
  SweepResult result;
  WorkerJobs jobs{.count = options.shard.size_of(options.seeds) * scenarios.size(), .workers = options.workers};
  jobs.has_quit = options.has_quit;
  jobs.work = [&](std::size_t job) {
    return line_of_run(run_once(scenarios[scenario_of(job)], options, seed_of(job)));
  };
  jobs.on_result = [&](std::size_t job, const Result<std::string>& line) {
    add_run(result, scenario_of(job), seed_of(job), line);
    if (progress) progress(result.runs, jobs.count, result.failures.size());
  };
  jobs.skips = [&](std::size_t job) {
    return options.stops_at_first && std::ranges::count(result.failures, scenario_of(job), &SweepFailure::scenario) > 0;
  };
  if (auto done = run_in_workers(jobs); !done) return failure(done.error());
  std::ranges::sort(result.failures, {}, [](const auto& f) { return std::pair(f.scenario, f.seed); });
  std::ranges::sort(result.passes);
  return result;
}

}  // namespace kubeloop::simulator
