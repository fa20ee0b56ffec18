// A scheduler that is asked beside the one that drives a run: ours with another configuration, or a program.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/regression/agreement.hpp"
#include "features/scheduling/schedulers/scheduler_program.hpp"

namespace kubeloop::simulator {

class Decider {
 public:
  // `has_quit` may be null.
  static Result<Decider> make(const ComponentSetup& setup, KubernetesRelease release, std::function<bool()> has_quit);

  // Valid until the next call, and while the snapshot is. `leads`: see SchedulerProgram::decide().
  Choice choose(const scheduler::Attempt& attempt, bool leads);
  // For a program: whether it takes that node or those victims too, if it is asked often enough.
  bool takes_by_chance(const scheduler::Attempt& attempt, const scheduler::Verdict& other);

  // Null for our own scheduler.
  SchedulerProgram* program() const { return program_.get(); }

 private:
  std::vector<scheduler::Profile> profiles_;
  std::unique_ptr<SchedulerProgram> program_;
  scheduler::Verdict last_;
  int sure_changes_ = 0;
};

}  // namespace kubeloop::simulator
