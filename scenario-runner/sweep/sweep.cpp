// Distributes the runs of a sweep to worker processes and collects their results. A run whose worker dies counts as
// failed.
#include "scenario-runner/sweep/sweep.hpp"

#include <fmt/format.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <map>
#include <nlohmann/json.hpp>
#include <thread>

#include "scenario-runner/sweep/worker.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr int kQuitPollMs = 200;

struct Job {
  std::size_t scenario = 0;
  std::uint64_t seed = 0;
};

// Distributes the runs to the workers, ordered by seed and then by scenario.
class SweepRunner {
 public:
  SweepRunner(const std::vector<Scenario>& scenarios, const SweepOptions& options,
              const std::function<void(std::uint64_t, std::uint64_t, std::size_t)>& progress)
      : scenarios_(scenarios), options_(options), progress_(progress) {
    for (std::uint64_t i = 0; i < options.seeds; ++i) {
      for (std::size_t s = 0; s < scenarios.size(); ++s) jobs_.push_back(Job{s, options.first_seed + i});
    }
  }

  Result<SweepResult> run() {
    int wanted = options_.workers > 0 ? options_.workers : static_cast<int>(std::thread::hardware_concurrency());
    wanted = std::clamp<int>(wanted, 1, static_cast<int>(std::max<std::size_t>(1, jobs_.size())));
    for (int i = 0; i < wanted && has_job(); ++i) {
      if (!start_worker() && workers_.empty()) return failure(500, "InternalError", "no worker could be started");
    }
    while (!workers_.empty() && !(options_.has_quit && options_.has_quit())) wait();
    workers_.clear();
    if (is_out_of_workers_) return failure(500, "InternalError", "no worker could be started");
    std::ranges::sort(result_.failures, {}, [](const auto& f) { return std::pair(f.scenario, f.seed); });
    std::ranges::sort(result_.passes);
    return std::move(result_);
  }

 private:
  struct BusyWorker {
    Worker worker;
    Job job;
    std::string unread;
  };

  bool has_job() {
    while (next_ < jobs_.size() && is_skipped(jobs_[next_])) {
      ++next_;
      ++done_;
    }
    return next_ < jobs_.size();
  }
  bool is_skipped(const Job& job) const { return options_.stops_at_first && failed_.contains(job.scenario); }

  bool start_worker() {
    auto worker = Worker::start([this](const std::string& line) { return run_job(line); });
    if (!worker) return false;
    BusyWorker busy{std::move(*worker), {}, {}};
    if (!give_job(busy)) return false;
    workers_.push_back(std::move(busy));
    return true;
  }

  // False when no job is left, or when the worker has died; the job then waits for another worker.
  bool give_job(BusyWorker& busy) {
    if (!has_job()) return false;
    busy.job = jobs_[next_];
    if (!busy.worker.send(fmt::format("{}\n", next_))) return false;
    ++next_;
    return true;
  }

  // Called in the worker: makes one run and returns its result as one line of JSON.
  std::string run_job(const std::string& line) {
    const Job& job = jobs_[std::stoull(line)];
    RunReport report = run_once(scenarios_[job.scenario], options_, job.seed);
    json out = {{"verdict", static_cast<int>(report.verdict)},
                {"message", report.message},
                {"violation", report.violation ? report.violation->checker : ""},
                {"causes", report.causes},
                {"skipped", report.skipped()},
                {"faults", report.faults.size()},
                {"virtual", report.virtual_time.count()},
                {"steps", report.loop_steps}};
    return out.dump(-1, ' ', true, json::error_handler_t::replace);
  }

  void wait() {
    std::vector<pollfd> polled;
    for (const auto& busy : workers_) polled.push_back({busy.worker.reading_end(), POLLIN, 0});
    if (::poll(polled.data(), polled.size(), kQuitPollMs) < 0 && errno != EINTR) return;
    for (std::size_t i = polled.size(); i-- > 0;) {
      if (polled[i].revents != 0) read_from(i);
    }
  }

  void read_from(std::size_t index) {
    BusyWorker& busy = workers_[index];
    bool is_alive = busy.worker.read_into(busy.unread);
    auto end = busy.unread.find('\n');
    if (end != std::string::npos) {
      add_result(busy.job, busy.unread.substr(0, end));
      busy.unread.erase(0, end + 1);
      if (give_job(busy)) return;
      workers_.erase(workers_.begin() + static_cast<std::ptrdiff_t>(index));
      replace_worker();
      return;
    }
    if (is_alive) return;
    // The worker died in the middle of a run.
    Job job = busy.job;
    std::string why = busy.worker.reap();
    workers_.erase(workers_.begin() + static_cast<std::ptrdiff_t>(index));
    add_failure(SweepFailure{job.scenario, job.seed, Verdict::kError, "the run ended the process: " + why, "", {}});
    replace_worker();
  }

  // Starts another worker if jobs are left.
  void replace_worker() {
    if (has_job() && !start_worker() && workers_.empty()) is_out_of_workers_ = true;
  }

  void add_result(const Job& job, const std::string& line) {
    json result = json::parse(line, nullptr, false);
    if (!result.is_object()) result = json::object();
    result_.faults += result.value("faults", std::uint64_t{0});
    result_.virtual_time += Duration(result.value("virtual", std::int64_t{0}));
    result_.loop_steps += result.value("steps", std::uint64_t{0});
    for (const auto& name : result.value("skipped", std::vector<std::string>()))
      ++result_.skipped[{job.scenario, name}];
    auto verdict = static_cast<Verdict>(result.value("verdict", static_cast<int>(Verdict::kError)));
    SweepFailure failure{job.scenario,
                         job.seed,
                         verdict,
                         result.value("message", "the worker's response cannot be parsed"),
                         result.value("violation", ""),
                         result.value("causes", std::vector<std::string>())};
    if (verdict == Verdict::kPassed) {
      result_.passes.emplace_back(job.scenario, job.seed);
      ++result_.runs;
      ++done_;
      report_progress();
    } else {
      add_failure(std::move(failure));
    }
  }

  void add_failure(SweepFailure failure) {
    ++result_.runs;
    ++done_;
    failed_.insert(failure.scenario);
    result_.failures.push_back(std::move(failure));
    report_progress();
  }

  void report_progress() {
    if (progress_) progress_(done_, jobs_.size(), result_.failures.size());
  }

  const std::vector<Scenario>& scenarios_;
  const SweepOptions& options_;
  const std::function<void(std::uint64_t, std::uint64_t, std::size_t)>& progress_;
  std::vector<Job> jobs_;
  std::size_t next_ = 0;
  std::uint64_t done_ = 0;
  std::set<std::size_t> failed_;
  std::vector<BusyWorker> workers_;
  bool is_out_of_workers_ = false;
  SweepResult result_;
};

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
  return SweepRunner(scenarios, options, progress).run();
}

}  // namespace kubeloop::simulator
