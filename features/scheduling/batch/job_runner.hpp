// Does for the jobs of a replay what the Job controller and the kubelets do, and logs what happens to them. It reacts
// only in act(), while the programs are quiet, so that the order of events does not depend on real time.
//
// A job works while all of its pods are on nodes. If it loses one, it gets a new one, and begins again from the start.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "features/scheduling/batch/batch_cluster.hpp"
#include "features/scheduling/batch/job_objects.hpp"
#include "features/scheduling/regression/job_history.hpp"
#include "features/scheduling/schedulers/paced_programs.hpp"

namespace kubeloop::simulator {

class JobRunner final : public ProgramWork {
 public:
  // `placer` is null if the scheduler is a program. All references must outlive this.
  JobRunner(BatchCluster& cluster, BuiltInPlacer* placer, const JobObjects& objects, JobLog& log)
      : cluster_(cluster), placer_(placer), objects_(objects), log_(log) {}

  Result<void> submit(const BatchJob& job);
  // When the next job will be done, unless something happens to it.
  std::optional<Duration> next_end() const;
  Result<void> finish_next();
  // Reacts to what has happened. Returns whether it has changed anything.
  Result<bool> act();
  // Calls take() for what was written through the API server since the last look, also by BatchCluster::apply().
  Result<void> take_writes();

  Result<void> take(const apiserver::Change& written) override;
  bool is_waiting() const override;
  bool take_freed_room() override { return std::exchange(has_freed_room_, false); }
  // Whether a program has changed a Job, or has created an object that one owns.
  bool was_noticed() const { return was_noticed_; }

 private:
  struct JobPod {
    std::string node;
    bool is_started = false;
    bool is_evicted = false;
  };
  struct OpenJob {
    const BatchJob* spec = nullptr;
    bool is_suspended = false;
    std::map<std::string, JobPod> pods;  // by key of the store
    std::int64_t created_pods = 0;
    std::optional<Duration> end;
  };

  void note_pod(const std::string& key, const std::string& node, bool is_evicted);
  Result<void> update(OpenJob& job);
  Result<void> create_pods(OpenJob& job);
  Result<void> start_pod(const OpenJob& job, const std::string& key, JobPod& pod);
  Result<void> remove_pod(OpenJob& job, const std::string& key);
  Result<void> remove_all_pods(OpenJob& job);
  Result<void> write_status(const OpenJob& job, bool is_complete);
  void place_pods();
  double second() const;

  BatchCluster& cluster_;
  BuiltInPlacer* placer_;
  const JobObjects& objects_;
  JobLog& log_;
  std::map<std::string, OpenJob> jobs_;              // that are submitted and not done, by name
  std::map<std::string, std::string> job_of_pod_;    // by key of the store
  std::set<std::string> changed_;                    // the jobs that act() must look at
  std::set<std::string> other_victims_;              // the keys of evicted pods that belong to no job
  std::set<std::pair<Duration, std::string>> ends_;  // of the jobs that work
  bool has_freed_room_ = false;
  bool was_noticed_ = false;
};

}  // namespace kubeloop::simulator
