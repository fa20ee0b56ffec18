// Carries the files of nodes, volumes and pods from one run of kubelet-sim to the next, as records
// (runtime/saved_records.hpp). It finds changes by comparing hashes, and writes them on another thread. In virtual time
// there is no directory, and the records are taken once, at the end.
#pragma once
#include <future>

#include "kubelet-sim/node_machine.hpp"
#include "kubelet-sim/runtime/saved_records.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::kubelet_sim {

struct PersistenceOptions {
  std::string directory;  // "": nothing is written
  SavedRecords records;   // what the last run has left
  // A lab keeps all pods, and the services of its nodes. Otherwise nodes boot, and a pod is kept only if somebody has
  // entered it, or it has used a writable volume or the API: running its commands again gives any other the same files.
  bool is_lab = false;
  nlohmann::json handover;    // the snapshot of a lab's setup (runtime/snapshot.hpp), in place of the records of pods
  std::string handover_path;  // its file, which is removed when the records have replaced it
};

class Persistence {
 public:
  // Gives `runtime` its volumes, and the pods to resume. `env` and `runtime` must outlive this.
  Persistence(const Env& env, Runtime& runtime, PersistenceOptions options);

  // In a lab: "began" and "silent" as describe_kubelets had returned them; else null.
  const nlohmann::json& saved_kubelets() const { return kubelets_; }
  std::function<nlohmann::json()> describe_kubelets;

  // Null if there is nothing to restore.
  const nlohmann::json& saved_machine(const std::string& node) const;
  // Saves the machine from now on. It must outlive the last save.
  void follow(const NodeMachine& machine);
  // For a node without a machine: restores its new disk, and saves that from now on. The record has only "root".
  void follow_disk(const std::string& node, const FilePointer& root);

  enum class Phase : std::uint8_t {
    kWaitingForPods,  // the API server has not listed them yet, so their records stay as they are
    kCatchingUp,      // commands run again and change files for a moment, so nothing is saved
    kRunning
  };
  Phase phase = Phase::kWaitingForPods;

  // Returns when the commands of the adopted pods have caught up, or have had enough time for it.
  awaitable<void> wait_for_replay();
  awaitable<void> keep_saving();
  // Blocks until all changes are durable. `rewrites`: unchanged records are written too.
  Result<void> save_now(bool rewrites);
  // The last save. It must come before the processes are killed.
  void finish();
  // Why the last save has failed; "" if it has not.
  const std::string& problem() const { return problem_; }
  // Without a directory, after finish(): the records for the next run.
  SavedRecords take_records() { return std::move(options_.records); }
  bool has_directory() const { return !options_.directory.empty(); }

 private:
  struct Version {
    std::uint64_t files = 0;
    std::uint64_t logs = 0;
  };
  struct Stored {
    Version version;
    Instant due{};  // a large record is written less often
    bool is_stale = false;    // writing it has failed, or its file is damaged
    std::uint64_t round = 0;  // the last in which its owner existed
  };
  enum class Urgency : std::uint8_t { kFiles, kLogsToo, kEverything };

  void resume_pods();
  Version version_of(const PodRuntime& pod);
  SavedRecords find_changes(Urgency urgency);
  void add_index(SavedRecords& changes, Urgency urgency);
  void begin_writing(SavedRecords changes);
  void end_writing();

  const Env& env_;
  Runtime& runtime_;
  PersistenceOptions options_;  // its records: those that have not been restored yet
  nlohmann::json kubelets_, index_;
  std::map<std::string, const NodeMachine*> machines_;  // by record
  std::map<std::string, FilePointer> node_disks_;       // the same, of nodes without a machine
  std::map<std::string, Stored> stored_;
  std::uint64_t round_ = 0;
  std::size_t visited_ = 0;  // files and pods, in this round
  std::future<Result<void>> writing_;
  std::vector<std::string> being_written_;
  std::string problem_;
  bool has_unsaved_work_ = false;  // more than logs and the time
  bool has_finished_ = false;
};

// 501 if this build lacks the toolbox, and one of the records is that of a node's machine.
Result<void> check_saved_machines(const SavedRecords& records);

}  // namespace kubeloop::kubelet_sim
