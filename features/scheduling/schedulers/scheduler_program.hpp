// Asks a scheduler that is a program of its own where a pod should go, while virtual time stands still. The program
// has an API server to itself, which mirrors the cluster. It is offered one pod, or one gang, at a time. Whatever it
// writes there is only read as its answer, and then taken back: our own scheduler carries the decision out.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "clusters/observe/observer.hpp"
#include "features/scheduling/schedulers/mirror.hpp"
#include "features/scheduling/schedulers/offer.hpp"
#include "features/scheduling/schedulers/running_program.hpp"

namespace kubeloop::simulator {

// It must observe the cluster from its start. The program starts with the first question.
class SchedulerProgram final : public Observer, private RunningScheduler {
 public:
  // `has_quit` ends any waiting; it may be null.
  SchedulerProgram(ProgramLaunch launch, std::function<bool()> has_quit)
      : RunningScheduler(std::move(launch), std::move(has_quit)) {}

  void committed(const apiserver::Change& change, Instant at) override { mirror_.note_change(change, at); }

  // `leads`: its answers will be carried out, so it can count on those for the rest of a gang. After a failure, every
  // pod is refused. The verdict points into this object.
  scheduler::Verdict decide(const scheduler::Attempt& attempt, bool leads);
  // What was decided in the end, by whomever.
  void note_outcome(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict);
  // The program never sees this pod on a node.
  void overlook(const scheduler::PodInfo& pod) { mirror_.hide(pod.uid()); }

  bool tells_scores() const { return tells_scores_; }
  // See MirrorServer.
  std::set<std::string> absent_resources() const {
    return server_ ? server_->absent_resources() : std::set<std::string>();
  }
  // One line with the end of the program's log.
  const std::optional<Status>& error() const { return error_; }

 private:
  Result<SchedulerAnswer> ask(const scheduler::Attempt& attempt, bool leads);
  Result<void> start();
  Result<void> show_stale_objects(bool with_nodes_and_pods);
  Result<bool> show(const std::string& key);
  Result<void> wait_for_answers(Offer& offer, const scheduler::PodInfo& pod);
  Result<void> react(Offer& offer);
  Result<void> end_victims(Offer& offer);
  Result<void> put_offered(const std::vector<apiserver::Change>& pods);

  Mirror mirror_;
  std::map<std::string, SchedulerAnswer> early_answers_;  // for the rest of a gang, by uid
  std::set<std::string> plugin_names_;
  std::optional<Status> error_;
  bool tells_scores_ = false, can_be_plugged_ = true;
  bool holds_pods_ = false;  // it has let a pod without a known gang wait in Permit
};

}  // namespace kubeloop::simulator
