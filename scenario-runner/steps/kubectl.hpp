// Runs the step `kubectl`: the simulated kubectl of the toolbox, as a simulated process inside this one. It sees only
// the files of its step, and reaches only the scenario's cluster. It works in real and in virtual time.
#pragma once
#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <vector>

#include "scenario-runner/language/kubectl_step.hpp"
#include "scenario-runner/steps/engine.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxKubectlOutputBytes = 16U << 20U;    // more fails the step
inline constexpr std::size_t kMaxReportedOutputBytes = 16U << 10U;  // of StepOutcome::output

// What the API server has done with the requests of one command.
struct KubectlEffects {
  std::vector<nlohmann::json> written;  // the objects that it has created or changed, as they are now
  bool has_deleted = false;
  int refusal_code = 0;          // the HTTP status of the rejected request that matters most; 0: there is none
  bool is_done_already = false;  // all that was rejected: to create what exists, or to delete what does not
  bool has_read_secrets = false;
};

struct KubectlOutcome {
  Verdict verdict = Verdict::kPassed;
  std::string message;  // why the step has failed, or what was not simulated although it has passed
  std::string output;   // see StepOutcome
  KubectlEffects effects;
};

// What lasts from one kubectl step to the next.
struct KubectlSession {
  const StepContext& context;
  std::string actor;
  std::optional<std::string> kubeconfig;  // as the last step has left it: `kubectl config` changes it
  int commands = 0;
};

class KubectlRunner {
 public:
  // `context` must outlive it. `actor` names the requests in the flow log.
  KubectlRunner(const StepContext& context, std::string actor) : session_{context, std::move(actor)} {}

  // The verdict is kError if kubectl fails, kAssertion if it ends otherwise than the step expects, and kTimeout after
  // `step.within`. Cancelling the call ends the process.
  awaitable<KubectlOutcome> run(const KubectlStep& step) { return kubectl_steps().run(session_, step); }

 private:
  KubectlSession session_;
};

}  // namespace kubeloop::simulator
