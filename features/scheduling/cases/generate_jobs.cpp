// Draws a day of batch jobs, and puts its files together from generated_job_files.hpp. Declared in cases.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <numeric>

#include "features/scheduling/cases/cases.hpp"
#include "features/scheduling/cases/generated_job_files.hpp"
#include "libs/base/rng.hpp"
#include "scenario-runner/language/job_trace.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::int64_t kGpusOfGeneratedNode = 8;
constexpr std::int64_t kBusyQuarters = 3;  // of the day's GPU time
constexpr std::int64_t kUrgentPriority = 100;
constexpr std::uint64_t kJobsPerUrgentOne = 10;

struct JobShape {
  std::int64_t size = 1;
  std::int64_t gpus = 1;
};

// Each list has its weights beside it. Most jobs are small and short, but the few gangs take most of the GPU time.
constexpr std::array<JobShape, 7> kJobShapes = {{{1, 1}, {1, 2}, {1, 4}, {1, 8}, {2, 4}, {2, 8}, {4, 8}}};
constexpr std::array kJobShapeWeights = {30, 15, 15, 12, 8, 12, 8};
constexpr std::array kJobLengths = {100, 300, 1000};  // relative; each job takes one to two times as long
constexpr std::array kJobLengthWeights = {45, 40, 15};
constexpr std::array kJobQueues = {"research", "product", "teaching"};
constexpr std::array kJobQueueWeights = {55, 30, 15};
constexpr std::array kArrivalsByHour = {3, 3, 3, 3, 3, 3, 3, 4, 5, 6, 6, 6, 5, 6, 6, 6, 5, 5, 4, 4, 3, 3, 3, 3};

template <std::size_t N>
std::size_t draw_weighted(Rng& rng, const std::array<int, N>& weights) {
  auto rest = static_cast<int>(rng.below(static_cast<std::uint64_t>(std::reduce(weights.begin(), weights.end()))));
  std::size_t index = 0;
  for (; rest >= weights.at(index); ++index) rest -= weights.at(index);
  return index;
}

std::vector<BatchJob> draw_jobs(const JobDay& day) {
  Rng rng(day.seed);
  std::vector<BatchJob> jobs(static_cast<std::size_t>(day.jobs));
  std::int64_t work = 0;
  for (BatchJob& job : jobs) {
    job.arrival = std::chrono::hours(draw_weighted(rng, kArrivalsByHour));
    job.arrival += std::chrono::seconds(rng.below(1h / 1s));
    const JobShape shape = kJobShapes.at(draw_weighted(rng, kJobShapeWeights));
    job.size = std::min<std::int64_t>(shape.size, std::max(day.nodes / 2, 1));
    job.gpus = shape.gpus;
    const auto length = static_cast<std::uint64_t>(kJobLengths.at(draw_weighted(rng, kJobLengthWeights)));
    job.duration = std::chrono::seconds(length + rng.below(length));
    job.queue = kJobQueues.at(draw_weighted(rng, kJobQueueWeights));
    job.priority = rng.below(kJobsPerUrgentOne) == 0 ? kUrgentPriority : 0;
    work += job.duration / 1s * job.size * job.gpus;
  }
  std::ranges::stable_sort(jobs, {}, &BatchJob::arrival);
  const std::int64_t wanted = day.nodes * kGpusOfGeneratedNode * (24h / 1s) * kBusyQuarters / 4;
  int number = 0;
  for (BatchJob& job : jobs) {
    job.name = fmt::format("job-{:03}", ++number);
    job.duration = std::chrono::seconds(std::clamp<std::int64_t>(job.duration / 1s * wanted / work, 1, 24h / 1s));
  }
  return jobs;
}

// The queues get equal shares of the GPUs.
std::string queue_manifests(std::string_view pattern, int nodes) {
  std::string text;
  std::int64_t rest = nodes * kGpusOfGeneratedNode;
  auto queues = std::ssize(kJobQueues);
  for (const char* queue : kJobQueues) {
    const std::int64_t gpus = rest / queues--;
    rest -= gpus;
    text += "---\n" + fmt::format(fmt::runtime(pattern), fmt::arg("queue", queue), fmt::arg("gpus", gpus));
  }
  return text;
}

}  // namespace

std::map<std::string, std::string> generate_job_day(const JobDay& day) {
  std::map<std::string, std::string> files = {{"jobs.csv", jobs_csv(draw_jobs(day))}};
  std::string_view steps = kPlainJobSteps;
  if (day.system == "coscheduling") {
    steps = kCoschedulingJobSteps;
    files["scheduler.yaml"] = kCoschedulingConfig;
  } else if (day.system == "volcano") {
    steps = kVolcanoJobSteps;
    files["scheduler.yaml"] = kVolcanoConfig;
    files["queues.yaml"] = queue_manifests(kVolcanoQueue, day.nodes);
  } else if (day.system == "kueue") {
    steps = kKueueJobSteps;
    files["scheduler.yaml"] = kPackingConfig;
    files["kueue.yaml"] = kKueueConfig;
    files["queues.yaml"] = std::string(kKueueFlavor) + queue_manifests(kKueueQueue, day.nodes);
  }
  const std::string name = nlohmann::json(day.name).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  const std::string version = day.release ? fmt::format("    kubernetesVersion: \"{}\"\n", day.release->text()) : "";
  files["replay.yaml"] = fmt::format(fmt::runtime(kJobScenario), fmt::arg("name", name), fmt::arg("version", version),
                                     fmt::arg("nodes", day.nodes), fmt::arg("rest", steps));
  return files;
}

}  // namespace kubeloop::simulator
