// Finds the jobs that run at other times or in other places, and says how.
#include "features/scheduling/regression/job_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "features/scheduling/regression/job_outcome.hpp"

namespace kubeloop::simulator {
namespace {

// Where a run is, without the names of the nodes. For each node: what it is like, how many pods of the job it has, and
// how many of its GPUs are requested when the run starts.
using RunPlace = std::multiset<std::tuple<BatchNode, std::int64_t, std::int64_t>>;

struct ComparedJobs {
  explicit ComparedJobs(const BatchHistory& side) : history(side) {
    visit_gpu_use(history, [this](const GpuUse& use) {
      for (const JobRun* run : use.started) {
        std::map<std::string, std::int64_t> pods;
        for (const auto& node : run->nodes) ++pods[node];
        RunPlace& place = places[run];
        for (const auto& [node, count] : pods) place.emplace(history.nodes.at(node), count, use.requested.at(node));
      }
    });
  }

  const BatchHistory& history;
  std::unordered_map<const JobRun*, RunPlace> places;
};

std::string span_text(double seconds) {
  return figure_text(outcome_figure("job-wait-max"), seconds);
}

// "waits 20m (preempted once)"
std::string course_of(const JobHistory& job, const BatchHistory& history) {
  const double wait = job_wait(job, history);
  std::string text = !job.is_finished() ? "never finishes" : wait == 0 ? "runs at once" : "waits " + span_text(wait);
  if (!job.is_finished() && is_too_large(job, history)) return text + " (too large for the nodes)";
  std::optional<double> in_part;
  for (const auto& run : job.runs) {
    if (!job.is_whole(run)) in_part = in_part.value_or(0) + run.end - run.start;
  }
  if (in_part) text += " (placed in part for " + span_text(*in_part) + ")";
  if (const auto times = preemptions_of(job); times > 0)
    text += times == 1 ? " (preempted once)" : fmt::format(" (preempted {} times)", times);
  return text;
}

// "gpu-1 (4 of 8 GPUs in use)", "2 nodes (12 of 16 GPUs in use)"
std::string run_place_text(const JobRun& run, const RunPlace& place) {
  std::int64_t gpus = 0;
  std::int64_t requested = 0;
  for (const auto& [node, pods, in_use] : place) {
    gpus += node.gpus;
    requested += in_use;
  }
  std::string text = place.size() == 1 ? run.nodes.front() : fmt::format("{} nodes", place.size());
  return gpus == 0 ? text : fmt::format("{} ({} of {} GPUs in use)", text, requested, gpus);
}

std::optional<JobChange> change_of_job(const JobHistory& a, const ComparedJobs& side_a, const JobHistory& b,
                                       const ComparedJobs& side_b) {
  // A run that is still open ends with the replay, which says nothing about this job.
  const auto times = [](const JobRun& run) {
    return std::tuple(run.start, run.how == JobRun::End::kOpen ? 0 : run.end, run.how, run.nodes.size());
  };
  if (!std::ranges::equal(a.runs, b.runs, {}, times, times)) {
    const auto end = [](const JobHistory& job) {
      return std::pair(!job.is_finished(), job.is_finished() ? job.runs.back().end : 0);
    };
    const char* effect = end(b) > end(a) ? "later" : end(b) < end(a) ? "earlier" : "placed differently";
    return JobChange{a.name, effect,
                     fmt::format("{} in A, {} in B", course_of(a, side_a.history), course_of(b, side_b.history))};
  }
  for (std::size_t i = 0; i < a.runs.size(); ++i) {
    const RunPlace& in_a = side_a.places.at(&a.runs[i]);
    const RunPlace& in_b = side_b.places.at(&b.runs[i]);
    if (in_a == in_b) continue;
    return JobChange{a.name, "placed differently",
                     fmt::format("on {} in A, on {} in B", run_place_text(a.runs[i], in_a),
                                 run_place_text(b.runs[i], in_b))};
  }
  return std::nullopt;
}

// Only the last run of a finished job tells its duration.
bool durations_differ(const JobHistory& a, const JobHistory& b) {
  const auto duration = [](const JobHistory& job) { return job.runs.back().end - job.runs.back().start; };
  return a.is_finished() && b.is_finished() && to_thousandths(std::abs(duration(a) - duration(b))) > 0;
}

// Names the first job that the sides have not replayed alike; "" if there is none. Their queues and priorities may
// differ, because these are part of a policy.
std::string workload_mismatch(const BatchHistory& a, const std::map<std::string_view, const JobHistory*>& in_b) {
  for (const auto& job : a.jobs) {
    const auto other = in_b.find(job.name);
    if (other == in_b.end()) return "only A has the job " + job.name;
    const auto demand = [](const JobHistory& of) { return std::tuple(of.arrival, of.size, of.gpus_per_pod); };
    if (demand(job) != demand(*other->second))
      return "the job " + job.name + " has another arrival or size in B than in A";
    if (durations_differ(job, *other->second)) return "the job " + job.name + " has another duration in B than in A";
  }
  return a.jobs.size() == in_b.size() ? "" : fmt::format("A has {} jobs, but B has {}", a.jobs.size(), in_b.size());
}

}  // namespace

JobChanges compare_jobs(const BatchHistory& a, const BatchHistory& b) {
  JobChanges changes{a.jobs.size()};
  std::map<std::string_view, const JobHistory*> in_b;
  for (const auto& job : b.jobs) {
    in_b[job.name] = &job;
    if (!job.queue.empty()) changes.queues.insert(job.queue);
  }
  changes.mismatch = workload_mismatch(a, in_b);
  if (!changes.mismatch.empty()) return changes;
  const ComparedJobs side_a(a);
  const ComparedJobs side_b(b);
  for (const auto& job : a.jobs) {
    const JobHistory& other = *in_b.at(job.name);
    if (auto change = change_of_job(job, side_a, other, side_b)) {
      changes.changed.push_back(std::move(*change));
    } else if (!std::ranges::equal(job.runs, other.runs, {}, &JobRun::nodes, &JobRun::nodes)) {
      ++changes.ties;
    }
  }
  return changes;
}

}  // namespace kubeloop::simulator
