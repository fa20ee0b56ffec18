// One attempt of a learner at a lab: a cluster of real processes, a work folder, and what they have asked for so far.
// All of it lies in the directory of the cluster, so several attempts run side by side, and no other kubeconfig is
// touched.
#pragma once
#include <boost/asio/io_context.hpp>

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "clusters/launcher/cluster_directory.hpp"
#include "features/labs/lab.hpp"
#include "features/labs/results/results.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::lab {

// How the names of the clusters of labs and of exam tasks begin.
inline constexpr const char* kLabPrefix = "lab-";
inline constexpr const char* kExamPrefix = "exam-";

struct Situation;

// What the functions here need of the running program.
struct Host {
  const Env& env;
  boost::asio::io_context& context;
  std::string bin_dir;  // the folder of the programs
};

// How far the learner has come in a lab with steps (steps.hpp).
struct StepProgress {
  std::vector<bool> passed;      // for each step before the present one; false: it was skipped
  std::string output, warnings;  // what the scripts of the present one have printed

  std::size_t present() const { return passed.size(); }
};

// The contents of attempt.json.
struct Progress {
  std::string folder;  // of the lab, absolute
  std::uint64_t seed = 0;
  std::int64_t started = 0;  // seconds since 1970
  int hints = 0;
  bool saw_solution = false, saw_play = false;
  std::map<std::string, std::string> answers;  // by the number of the question
  StepProgress steps;                          // only the files of labs with steps have it
  std::optional<KubernetesRelease> release;    // as it was read; Attempt::save() writes that of the lab
  std::int64_t review = 0;                     // of a task that is reopened: the number of its exam's review
};

struct Attempt {
  simulator::ClusterDirectory directory;  // "lab-ID", "exam-NUMBER" or "lint-PID-NUMBER"
  Lab lab;
  Progress progress;

  // A reopened task has the name that it had in its exam. It works like a lab, but its grades are not recorded.
  bool is_reopened() const { return progress.review != 0; }
  bool is_in_exam() const { return directory.name().starts_with(kExamPrefix) && !is_reopened(); }
  bool is_trial() const { return directory.name().starts_with("lint-"); }
  std::string kubeconfig() const { return directory.file("kubeconfig"); }
  std::string work_folder() const { return directory.file("work"); }
  // Then the control plane is part of the task: it may be down, and only the learner starts it.
  bool is_kubeadm() const;
  bool has_begun() const;  // false after a start that was interrupted
  Result<void> save() const;
  Result<void> take_hint();  // the next one, if there is one; saves
};

// An attempt that has not begun. In an exam, the id and the title of its lab say only the number of the task. Errors:
// those of load_lab.
Result<Attempt> plan_attempt(const std::string& cluster, const std::string& folder, std::uint64_t seed,
                             const Tracks* tracks = nullptr);
// 404 when that cluster is no attempt.
Result<Attempt> load_attempt(const std::string& cluster);
// Reads only attempt.json, not the lab. 500 when it is missing or damaged.
Result<Progress> load_progress(const simulator::ClusterDirectory& directory);
// The clusters of all attempts, sorted.
std::vector<std::string> attempt_names();
// The attempt whose kubeconfig $KUBECONFIG names, which may have ended; "" if there is none.
std::string attempt_in_environment();
bool is_attempt(const std::string& cluster);
bool is_reopened_task(const std::string& cluster);
// Where the directories of all clusters lie.
std::string state_folder();

// Runs the setup, starts the cluster and prepares its nodes. If that exists, it begins anew with the same port and
// credentials; the answers are cleared, the hints stay taken, and the learner's own files are set aside
// (own_files.hpp). `attempt` must outlive the call.
awaitable<Result<void>> begin_attempt(Host host, Attempt& attempt);
// The same with the result of a setup that has just run. `situation` must outlive the call.
awaitable<Result<void>> begin_attempt(Host host, Attempt& attempt, const Situation& situation);
// Ends them all at once, as a crash of the machine does.
awaitable<void> kill_daemons(const Env& env, simulator::ClusterRecord record);
// A line for each daemon of the attempt's cluster that does not run, with the command that starts it.
std::string describe_down_components(const Attempt& attempt);
// Ends the cluster and removes its directory, except for the learner's own files (own_files.hpp).
awaitable<Result<void>> end_attempt(Host host, std::string cluster);

// ---- resume.cpp
// Begins the attempt if it has not begun. After a restart of the machine, lets it continue as it was.
awaitable<Result<void>> revive_attempt(Host host, Attempt& attempt);
// Before its kubelet-sim starts again: sets damaged files aside, and notes what has been lost.
awaitable<Result<void>> recover_attempt(Host host, const Attempt& attempt);
// Why the attempt cannot be graded any more, and what to do; "" if nothing has been lost.
std::string describe_loss(const Attempt& attempt);
inline constexpr const char* kStateLost = "StateLost";  // the reason of grade()'s error then

// Gets a result, and when an object was last seen to change, apart from heartbeats and events.
using GoesOn = std::function<bool(const TaskResult&, Instant last_change)>;
// The grade() of lab_cluster.hpp for an attempt (daemon_lab.cpp).
awaitable<Result<TaskResult>> grade(Host host, Attempt attempt, GoesOn goes_on = nullptr);

}  // namespace kubeloop::lab
