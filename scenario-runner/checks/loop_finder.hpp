// Finds what goes wrong in the control loops of external clients (is_external), for the story, the web UI and the check
// `controlLoops`. It reads the flow log in order, with the states of the written objects.
// docs/guides/control-loops.md has the rules. Pure.
#pragma once
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "clusters/flow/flow_text.hpp"
#include "clusters/flow/object_record.hpp"
#include "scenario-runner/language/loop_problem.hpp"

namespace kubeloop::simulator {

// The story and the web UI tell of a finalizer, or a series of creates, that has lasted so long.
inline constexpr Duration kNotableLoopWait = std::chrono::seconds(5);

struct LoopFinding {
  LoopProblem problem = LoopProblem::kSelfTrigger;
  std::set<std::string> actors;  // for a finalizer: the clients that have updated its object, if any
  std::string object;            // as in the flow log
  std::string detail;            // the field, the verb, the finalizers, or for how many seconds it has created
  std::int64_t count = 0;        // of writes or requests; for a finalizer, of seconds
};

// One sentence without a full stop, in its two parts.
std::string loop_subject(const LoopFinding& finding);
std::string loop_predicate(const LoopFinding& finding);

class LoopFinder {
 public:
  LoopFinder();
  ~LoopFinder();
  LoopFinder(const LoopFinder&) = delete;
  LoopFinder& operator=(const LoopFinder&) = delete;

  // `objects` should already have the state that a commit has written. Of our own programs, only commits matter.
  void take(const FlowEvent& event, const ObjectRecord& objects);
  // What is wrong at `now`, including the finalizers and series of creates that have lasted for `wait`. Those, a denial
  // and a short series of conflicts disappear from it when they end. Only creates after `since` count for `wait`.
  [[nodiscard]] std::vector<LoopFinding> findings(WallTime now, Duration wait, WallTime since = {}) const;
  // Whether this client, or any for "", has just repeated a create, or waits for the removal of what it has created.
  [[nodiscard]] bool may_create_again(const std::string& actor, WallTime now) const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace kubeloop::simulator
