// An API server and a scheduler, ours or a program, and nothing else. The scheduler runs its own queue. All calls
// block, and nothing happens between them except in the program.
#pragma once
#include <functional>
#include <memory>

#include "clusters/spec/cluster_spec.hpp"
#include "features/scheduling/check/rule_judge.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

class BareCluster {
 public:
  virtual ~BareCluster() = default;

  virtual const Env& env() = 0;
  virtual http::Transport& admin() = 0;
  // For the caller's own tasks.
  virtual void run_until(const std::function<bool()>& is_done) = 0;

  // What exists by now outlasts all histories.
  virtual Result<void> start_scheduler() = 0;
  virtual SchedulerTraits traits() const = 0;
  // The minor version of a kube-scheduler that has told it; otherwise 0.
  virtual int scheduler_minor() const { return 0; }

  // The judge gets all objects, and their changes until end_history().
  virtual void begin_history(RuleJudge& judge) = 0;
  // Removes the objects of the history. False if the cluster cannot play another one.
  virtual bool end_history() = 0;

  // These two fail if the program has ended. This one returns when nobody has anything to do right now.
  virtual Result<void> calm_down() = 0;
  // Waits for as long as is due with this outlook. Returns whether the judge has seen progress.
  virtual Result<bool> await_progress(const RuleJudge::Outlook& outlook, std::optional<Duration> patience) = 0;
};

struct BareSetup {
  ComponentSetup scheduler;
  KubernetesRelease release;
  std::uint64_t seed = 1;
  std::function<bool()> has_quit;  // may be null
};

// built_in_cluster.cpp: in virtual time.
Result<std::unique_ptr<BareCluster>> open_built_in_cluster(const BareSetup& setup);
// For how long ours may sleep with work to do.
Duration built_in_patience(const ComponentSetup& scheduler);
// program_cluster.cpp: in real time.
Result<std::unique_ptr<BareCluster>> open_program_cluster(const BareSetup& setup);
inline constexpr Duration kProgramPatience = std::chrono::seconds(3);

}  // namespace kubeloop::simulator
