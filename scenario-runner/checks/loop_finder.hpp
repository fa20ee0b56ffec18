// Finds what goes wrong in the control loops of external clients (is_external), for the story, the web UI and the check
// `controlLoops`. It reads the flow log in order, with the states of the written objects.
// It finds fights, denials and stuck finalizers itself. Whether writes or failures go on for ever, the log cannot show:
// it collects them for LoopWatch, which waits and experiments. See docs/reference/scenario-checks.md. Pure.
#pragma once
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "clusters/flow/flow_text.hpp"
#include "clusters/flow/object_record.hpp"
#include "scenario-runner/checks/failing_requests.hpp"
#include "scenario-runner/checks/write_series.hpp"
#include "scenario-runner/language/loop_problem.hpp"

namespace kubeloop::simulator {

// The story and the web UI tell of a finalizer, a failing request or a series of creates that has lasted so long.
inline constexpr Duration kNotableLoopWait = std::chrono::seconds(5);

struct LoopFinding {
  LoopProblem problem = LoopProblem::kSelfTrigger;
  std::set<std::string> actors;  // for a finalizer: the clients that have updated its object, if any
  std::string object;            // as in the flow log
  std::string detail;            // the field, the verb, the finalizers, or what a series does to the object
  std::int64_t count = 0;        // of writes or requests; for a finalizer, of seconds
  std::string error{};           // of a failing request: its code and message
  bool is_suspicion = false;     // a loop that no trial has confirmed
};

// As a loop that a trial has confirmed.
LoopFinding finding_of_series(const SeriesKey& key, const WriteSeries& series);
LoopFinding finding_of_failures(const FailingRequest& request, const RequestFailures& failures);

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
  // What is certain at `now`: fights, denials that are not allowed yet, and finalizers that have lasted for `wait`.
  [[nodiscard]] std::vector<LoopFinding> findings(WallTime now, Duration wait) const;
  // For those who cannot hold back events or wait: the series that look like loops, and the requests that are failing.
  [[nodiscard]] std::vector<LoopFinding> warnings(WallTime now) const;
  [[nodiscard]] const WriteLog& writes() const;
  [[nodiscard]] const FailingRequests& failures() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace kubeloop::simulator
