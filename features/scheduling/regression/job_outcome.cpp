// Computes the figures of a replay of jobs from its history.
#include "features/scheduling/regression/job_outcome.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

namespace kubeloop::simulator {
namespace {

using JobList = std::vector<const JobHistory*>;

double gpu_seconds_of(const JobHistory& job, const JobRun& run) {
  return (run.end - run.start) * static_cast<double>(job.gpus_per_pod * std::ssize(run.nodes));
}

// Below an hour it keeps more digits, so that a limit of 0 notices a few seconds.
double in_hours(double seconds) {
  constexpr double kHour = 3600;
  return seconds < kHour ? to_thousandths(seconds / kHour) : to_tenths(seconds / kHour);
}

// Sorted. The wait of an unfinished job is only the length of the replay, and would hide those of the others. Without
// any finished job, there is one wait of zero.
std::vector<double> waits_of(const JobList& jobs, const BatchHistory& history) {
  std::vector<double> waits;
  for (const auto* job : jobs) {
    if (job->is_finished()) waits.push_back(job_wait(*job, history));
  }
  if (waits.empty()) waits.push_back(0);
  std::ranges::sort(waits);
  return waits;
}

double average_wait(const std::vector<double>& waits) {
  return to_tenths(std::accumulate(waits.begin(), waits.end(), 0.0) / static_cast<double>(waits.size()));
}

// `jobs` is not empty.
void add_wait_figures(const std::string& queue, const JobList& jobs, const BatchHistory& history,
                      std::map<std::string, double>& figures) {
  const auto figure = [&](const char* name) -> double& { return figures[figure_key(name, queue)]; };
  const auto waits = waits_of(jobs, history);
  figure("job-wait-median") = to_tenths(std::midpoint(waits[(waits.size() - 1) / 2], waits[waits.size() / 2]));
  figure("job-wait-average") = average_wait(waits);
  figure("job-wait-max") = to_tenths(waits.back());
}

void add_large_job_wait(JobList jobs, const BatchHistory& history, std::map<std::string, double>& figures) {
  std::int64_t largest = 0;
  std::erase_if(jobs, [&history](const JobHistory* job) { return is_too_large(*job, history); });
  for (const auto* job : jobs) largest = std::max(largest, job->gpus_per_pod);
  std::erase_if(jobs, [largest](const JobHistory* job) { return job->gpus_per_pod != largest; });
  if (largest > 0) figures["large-job-wait"] = average_wait(waits_of(jobs, history));
}

// `jobs` is not empty. `queue` is empty for all jobs.
void add_queue_figures(const std::string& queue, const JobList& jobs, const BatchHistory& history,
                       std::map<std::string, double>& figures) {
  const auto figure = [&](const char* name) -> double& { return figures[figure_key(name, queue)]; };
  add_wait_figures(queue, jobs, history, figures);
  double lost = 0;
  for (const auto* job : jobs) {
    figure("unfinished-jobs") += job->is_finished() ? 0 : 1;
    figure("preempted-jobs") += preemptions_of(*job) > 0 ? 1 : 0;
    for (const auto& run : job->runs) lost += run.how == JobRun::End::kPreempted ? gpu_seconds_of(*job, run) : 0;
  }
  figure("preempted-gpu-hours") = in_hours(lost);
}

// The averages are over the time from the first arrival until the last job is done.
void add_cluster_figures(const BatchHistory& history, std::map<std::string, double>& figures) {
  double first = history.length;
  double last = 0;
  for (const auto& job : history.jobs) {
    first = std::min(first, job.arrival);
    last = std::max(last, job.is_finished() ? job.runs.back().end : history.length);
    const auto is_partial = [&job](const JobRun& run) { return !job.is_whole(run); };
    figures["partial-groups"] += std::ranges::any_of(job.runs, is_partial) ? 1 : 0;
  }
  double working = 0, held = 0, fragmented = 0, nodes = 0;  // each times seconds
  visit_gpu_use(history, [&](const GpuUse& use) {
    const double seconds = use.until - use.from;
    working += seconds * static_cast<double>(use.working);
    held += seconds * static_cast<double>(use.held);
    fragmented += seconds * static_cast<double>(use.fragmented);
    nodes += seconds * static_cast<double>(use.nodes);
  });
  const double length = last > first ? last - first : 1;
  figures["makespan"] = to_tenths(last - first);
  figures["nodes-average"] = to_tenths(nodes / length);
  if (gpus_of(history) == 0) return;
  figures["gpu"] = to_tenths(kWholeInPercent * working / length / static_cast<double>(gpus_of(history)));
  figures["fragmented-gpus"] = to_tenths(fragmented / length);
  figures["partial-gpu-hours"] = in_hours(held);
}

}  // namespace

double job_wait(const JobHistory& job, const BatchHistory& history) {
  double wait = 0;
  double since = job.arrival;
  for (const auto& run : job.runs) {
    if (!job.is_whole(run)) continue;
    wait += run.start - since;
    since = run.end;
  }
  return wait + (job.is_finished() ? job.runs.back().end : history.length) - since;
}

std::int64_t preemptions_of(const JobHistory& job) {
  return std::ranges::count(job.runs, JobRun::End::kPreempted, &JobRun::how);
}

bool is_too_large(const JobHistory& job, const BatchHistory& history) {
  if (job.gpus_per_pod == 0) return false;
  std::int64_t pods = 0;
  for (const auto& [name, node] : history.nodes) pods += node.gpus / job.gpus_per_pod;
  return pods < job.size;
}

JobNames unfinished_jobs_of(const BatchHistory& history, std::string_view queue) {
  JobNames names;
  for (const auto& job : history.jobs) {
    if (!job.is_finished() && (queue.empty() || job.queue == queue)) names.insert(job.name);
  }
  return names;
}

JobNames unfinished_in_both(const BatchHistory& a, const BatchHistory& b) {
  JobNames names;
  std::ranges::set_intersection(unfinished_jobs_of(a), unfinished_jobs_of(b), std::inserter(names, names.end()));
  return names;
}

std::string job_names_text(const JobNames& names) {
  constexpr std::ptrdiff_t kNamedJobs = 3;
  const std::ptrdiff_t named = std::min(kNamedJobs, std::ssize(names));
  return fmt::format("{}{}", fmt::join(names.begin(), std::next(names.begin(), named), ", "),
                     named < std::ssize(names) ? fmt::format(" and {} more", std::ssize(names) - named) : "");
}

std::int64_t gpus_of(const BatchHistory& history) {
  std::int64_t sum = 0;
  for (const auto& [name, node] : history.nodes) sum += node.gpus;
  return sum;
}

void visit_gpu_use(const BatchHistory& history, const std::function<void(const GpuUse&)>& visit) {
  struct Step {
    const JobHistory* job;
    const JobRun* run;
    std::int64_t sign;
  };
  std::map<double, std::vector<Step>> instants;
  for (const auto& job : history.jobs) {
    for (const auto& run : job.runs) {
      instants[run.start].push_back({&job, &run, 1});
      instants[run.end].push_back({&job, &run, -1});
    }
  }
  GpuUse use;
  std::map<std::string, std::int64_t> pods;  // by node
  const auto count_node = [&](const std::string& node, std::int64_t sign) {
    if (pods[node] == 0) return;
    use.nodes += sign;
    use.fragmented += sign * std::max<std::int64_t>(history.nodes.at(node).gpus - use.requested[node], 0);
  };
  for (auto instant = instants.begin(); instant != instants.end();) {
    use.started.clear();
    for (const auto& [job, run, sign] : instant->second) {
      if (sign > 0) use.started.push_back(run);
      (job->is_whole(*run) ? use.working : use.held) += sign * job->gpus_per_pod * std::ssize(run->nodes);
      for (const auto& node : run->nodes) {
        count_node(node, -1);
        pods[node] += sign;
        use.requested[node] += sign * job->gpus_per_pod;
        count_node(node, 1);
      }
    }
    use.from = instant->first;
    ++instant;
    use.until = instant == instants.end() ? use.from : instant->first;
    visit(use);
  }
}

RunOutcome outcome_of_jobs(BatchHistory history) {
  RunOutcome outcome;
  std::map<std::string, JobList> queues;
  for (const auto& job : history.jobs) {
    queues[""].push_back(&job);
    if (!job.queue.empty()) queues[job.queue].push_back(&job);
  }
  for (const auto& [queue, jobs] : queues) add_queue_figures(queue, jobs, history, outcome.figures);
  if (!history.jobs.empty()) add_cluster_figures(history, outcome.figures);
  add_large_job_wait(queues[""], history, outcome.figures);
  outcome.batch = std::move(history);
  return outcome;
}

std::string batch_summary(const RunOutcome& outcome) {
  const std::size_t count = outcome.batch->jobs.size();
  std::string text = fmt::format("{} job{}", count, count == 1 ? "" : "s");
  if (count == 0) return text;
  const auto shown = [&](const char* name) { return figure_text(outcome_figure(name), outcome.figures.at(name)); };
  text += outcome.figures.at("unfinished-jobs") > 0 ? ", " + shown("unfinished-jobs") + " unfinished"
                                                    : ", all done after " + shown("makespan");
  text += fmt::format("; median wait {}, worst {}", shown("job-wait-median"), shown("job-wait-max"));
  return outcome.figures.contains("gpu") ? text + "; GPU use " + shown("gpu") : text;
}

std::vector<std::string> unfinished_job_lines(const BatchHistory& history) {
  std::set<std::string_view> served_queues = {""};
  for (const auto& job : history.jobs) {
    if (!job.runs.empty()) served_queues.insert(job.queue);
  }
  const auto cause_of = [&](const JobHistory& job) -> std::string {
    if (is_too_large(job, history)) return "too large for the nodes";
    if (!served_queues.contains(job.queue)) return fmt::format("no job of the queue {} ever got a node", job.queue);
    const bool holds_nodes = !job.runs.empty() && job.runs.back().how == JobRun::End::kOpen;
    return holds_nodes ? "stuck with a part of the pods placed" : "still waiting when no other job runs";
  };
  std::map<std::string, JobNames> causes;
  for (const auto& job : history.jobs) {
    if (!job.is_finished()) causes[cause_of(job)].insert(job.name);
  }
  std::vector<std::string> lines;
  lines.reserve(causes.size());
  for (const auto& [cause, names] : causes)
    lines.push_back(fmt::format("unfinished: {} ({})", job_names_text(names), cause));
  return lines;
}

}  // namespace kubeloop::simulator
