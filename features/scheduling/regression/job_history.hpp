// What has happened to each job of a batch replay: when it arrived, and when its pods were on which nodes. The metrics,
// the comparison and the timeline of a diff are all made from this. Times are seconds since the replay began. Pure.
#pragma once
#include <compare>
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace kubeloop::simulator {

// A period in which the same pods of a job are on nodes. With fewer pods than the job's size, the job does no work.
struct JobRun {
  enum class End : std::uint8_t {
    kOpen,       // it lasted until the replay ended
    kFinished,   // the job was done
    kPreempted,  // the job had all its pods, and lost some
    kChanged,    // it was placed in part, and got or lost pods
  };
  double start = 0;
  double end = 0;
  End how = End::kOpen;
  std::vector<std::string> nodes;  // one for each pod; sorted, because the pods of a job are interchangeable

  bool operator==(const JobRun&) const = default;
};

struct JobHistory {
  std::string name;
  std::string queue;  // may be empty
  std::int64_t priority = 0;
  std::int64_t size = 1;  // pods
  std::int64_t gpus_per_pod = 0;
  double arrival = 0;
  std::vector<JobRun> runs;  // in order of time

  bool is_whole(const JobRun& run) const { return std::ssize(run.nodes) >= size; }
  bool is_finished() const { return !runs.empty() && runs.back().how == JobRun::End::kFinished; }
  bool operator==(const JobHistory&) const = default;
};

// Nodes that are equal in this are interchangeable.
struct BatchNode {
  std::int64_t gpus = 0;
  std::string kind;  // whatever else a scheduler could tell them apart by

  auto operator<=>(const BatchNode&) const = default;
};

struct BatchHistory {
  std::map<std::string, BatchNode> nodes;  // by name; has every node of the runs
  std::vector<JobHistory> jobs;            // in order of arrival
  double length = 0;                       // when the replay ended

  bool operator==(const BatchHistory&) const = default;
};

// Makes a history from events, which must come in order of time. Only the state at the end of an instant counts: a job
// whose pods are bound one by one while the clock stands still was never placed in part.
class JobLog {
 public:
  void add_node(const std::string& name, std::int64_t gpus, const std::string& kind = "") {
    history_.nodes[name] = {gpus, kind};
  }
  // `job` has no runs yet, and a name that no other job has.
  void submit(JobHistory job);
  // A pod of a submitted job is bound to a node, or has left it. The latter is a preemption if the job was whole.
  void place(const std::string& job, const std::string& node, double second);
  void remove(const std::string& job, const std::string& node, double second);
  // The job is done, and its pods take no more room. Later events of this job are ignored.
  void finish(const std::string& job, double second);
  // Ends the log.
  BatchHistory take(double second);

 private:
  struct OpenJob {
    std::size_t index = 0;  // in history_.jobs
    std::multiset<std::string> nodes;
  };
  // Null if the job is finished or unknown.
  OpenJob* change(const std::string& job, double second);
  void settle();

  BatchHistory history_;
  std::map<std::string, OpenJob> open_;
  std::set<std::string> changed_;  // at now_
  double now_ = 0;
};

// A JSON object with one line for each job.
std::string batch_history_text(const BatchHistory& history);
// Nothing if the times or sizes are impossible. Throws nlohmann::json::exception if a member is missing or mistyped.
std::optional<BatchHistory> read_batch_history(const nlohmann::json& entry);

}  // namespace kubeloop::simulator
