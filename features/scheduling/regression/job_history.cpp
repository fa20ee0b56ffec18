// Turns the bindings and removals of pods into the runs of jobs, and writes and reads these.
#include "features/scheduling/regression/job_history.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "libs/api/codec/json_text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::array kRunEndNames = {"open", "finished", "preempted", "changed"};  // like JobRun::End
constexpr double kLongestReplay = 1e9;                                             // seconds; a Duration holds it
constexpr std::int64_t kMostGpus = 1'000'000;                                      // of a node or a pod

JobRun* open_run_of(JobHistory& job) {
  return !job.runs.empty() && job.runs.back().how == JobRun::End::kOpen ? &job.runs.back() : nullptr;
}

// Nothing if it is impossible in this history.
std::optional<JobHistory> read_job_history(const nlohmann::json& line, const BatchHistory& history) {
  JobHistory job{line.at("job"),  line.at("queue"),      line.at("priority"),
                 line.at("size"), line.at("gpusPerPod"), line.at("arrival")};
  if (job.size < 1 || job.gpus_per_pod < 0 || job.gpus_per_pod > kMostGpus || job.arrival < 0) return std::nullopt;
  double latest = job.arrival;
  for (const auto& entry : line.at("runs")) {
    const auto how = std::ranges::find(kRunEndNames, entry.at(2).get<std::string>());
    JobRun run{entry.at(0), entry.at(1), static_cast<JobRun::End>(how - kRunEndNames.begin()),
               entry.at(3).get<std::vector<std::string>>()};
    const auto is_known = [&history](const std::string& node) { return history.nodes.contains(node); };
    if (how == kRunEndNames.end() || run.start < latest || run.end < run.start) return std::nullopt;
    if (!std::ranges::all_of(run.nodes, is_known)) return std::nullopt;
    std::ranges::sort(run.nodes);
    latest = run.end;
    job.runs.push_back(std::move(run));
  }
  if (latest > history.length) return std::nullopt;
  return job;
}

}  // namespace

void JobLog::submit(JobHistory job) {
  open_[job.name] = {history_.jobs.size()};
  history_.jobs.push_back(std::move(job));
}

JobLog::OpenJob* JobLog::change(const std::string& job, double second) {
  if (second > now_) settle();
  now_ = std::max(now_, second);
  const auto found = open_.find(job);
  if (found == open_.end()) return nullptr;
  changed_.insert(job);
  return &found->second;
}

void JobLog::place(const std::string& job, const std::string& node, double second) {
  history_.nodes.try_emplace(node);
  if (auto* open = change(job, second)) open->nodes.insert(node);
}

void JobLog::remove(const std::string& job, const std::string& node, double second) {
  auto* open = change(job, second);
  if (open == nullptr || open->nodes.extract(node).empty()) return;
  // At once, because new pods may be back on the same nodes before the instant ends.
  JobHistory& history = history_.jobs[open->index];
  if (JobRun* run = open_run_of(history); run != nullptr && history.is_whole(*run)) {
    run->end = now_;
    run->how = JobRun::End::kPreempted;
  }
}

void JobLog::finish(const std::string& job, double second) {
  auto* open = change(job, second);
  if (open == nullptr) return;
  JobHistory& history = history_.jobs[open->index];
  if (open_run_of(history) == nullptr)
    history.runs.push_back({now_, now_, {}, {open->nodes.begin(), open->nodes.end()}});
  history.runs.back().end = now_;
  history.runs.back().how = JobRun::End::kFinished;
  changed_.erase(job);
  open_.erase(job);
}

void JobLog::settle() {
  for (const auto& name : std::exchange(changed_, {})) {
    const OpenJob& open = open_.at(name);
    JobHistory& job = history_.jobs[open.index];
    std::vector<std::string> nodes(open.nodes.begin(), open.nodes.end());
    if (JobRun* run = open_run_of(job)) {
      if (run->nodes == nodes) continue;
      run->end = now_;
      run->how = JobRun::End::kChanged;
    }
    if (!nodes.empty()) job.runs.push_back({now_, now_, JobRun::End::kOpen, std::move(nodes)});
  }
}

BatchHistory JobLog::take(double second) {
  settle();
  history_.length = std::max(second, now_);
  for (const auto& job : history_.jobs) history_.length = std::max(history_.length, job.arrival);
  for (auto& job : history_.jobs) {
    if (JobRun* run = open_run_of(job)) run->end = history_.length;
  }
  open_.clear();
  return std::move(history_);
}

std::string batch_history_text(const BatchHistory& history) {
  using nlohmann::ordered_json;
  ordered_json nodes = ordered_json::array();
  for (const auto& [name, node] : history.nodes) nodes.push_back(ordered_json::array({name, node.gpus, node.kind}));
  std::string text =
      R"({"length":)" + ordered_json(history.length).dump() + R"(,"nodes":)" + api::json_text(nodes) + R"(,"jobs":[)";
  for (const auto& job : history.jobs) {
    ordered_json line = {{"job", job.name},
                         {"queue", job.queue},
                         {"priority", job.priority},
                         {"size", job.size},
                         {"gpusPerPod", job.gpus_per_pod},
                         {"arrival", job.arrival},
                         {"runs", ordered_json::array()}};
    for (const auto& run : job.runs) {
      const char* how = kRunEndNames.at(std::to_underlying(run.how));
      line["runs"].push_back(ordered_json::array({run.start, run.end, how, run.nodes}));
    }
    text += (&job == history.jobs.data() ? "\n" : ",\n") + api::json_text(line);
  }
  return text + "\n]}";
}

std::optional<BatchHistory> read_batch_history(const nlohmann::json& entry) {
  BatchHistory history;
  history.length = entry.at("length");
  if (history.length < 0 || history.length > kLongestReplay) return std::nullopt;
  for (const auto& line : entry.at("nodes")) {
    const BatchNode node{line.at(1), line.at(2)};
    if (node.gpus < 0 || node.gpus > kMostGpus) return std::nullopt;
    history.nodes[line.at(0).get<std::string>()] = node;
  }
  for (const auto& line : entry.at("jobs")) {
    auto job = read_job_history(line, history);
    if (!job) return std::nullopt;
    history.jobs.push_back(std::move(*job));
  }
  return history;
}

}  // namespace kubeloop::simulator
