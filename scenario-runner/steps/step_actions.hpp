// Steps that need more than one request or a program, each implemented in a file of its own: drain.cpp, undo.cpp,
// owner_uids.cpp, exec.cpp. engine.cpp runs them.
#pragma once
#include <string>

#include "clusters/cluster/cluster.hpp"
#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

// Does what `kubectl drain NODE --ignore-daemonsets --delete-emptydir-data` does, with `--force` if the step says so,
// and with the same requests: marks the node unschedulable and evicts its pods. An eviction that a PodDisruptionBudget
// forbids (429) is retried every 5 s. Returns when all evicted pods are gone; 504 with the remaining pods after
// `step.within`; 400, before any eviction, if kubectl would refuse a pod.
// `goes_on` is asked every second, and may end it early.
awaitable<Result<void>> drain_node(const Env& env, client::ApiClient& client, const DrainStep& step,
                                   const std::function<awaitable<bool>()>* goes_on = nullptr);

// The body of the request that evicts a pod.
std::string eviction_of(const std::string& namespace_, const std::string& name);

// Does what `kubectl rollout undo` does: restores the pod template of an earlier revision. 404 when there is no such
// revision, 400 when the object has no rollouts or is paused.
awaitable<Result<void>> undo_rollout(client::ApiClient& client, const UndoStep& step);

// Replaces "$uid" in the owner references of a manifest by the uid of that owner. 404 when it does not exist.
awaitable<Result<nlohmann::json>> with_owner_uids(const Env& env, client::ApiClient& client, nlohmann::json manifest);

// Runs the programs of exec steps, with their own kubeconfig for the cluster and in a temporary folder. The steps of a
// run share the folder, which is deleted with this object. Works in real time only.
class ProgramRunner {
 public:
  ProgramRunner(const Env& env, Cluster& cluster) : env_(env), cluster_(cluster) {}
  ~ProgramRunner();
  ProgramRunner(const ProgramRunner&) = delete;

  // Returns "" when exit code and output are as the step expects, else the difference and the output. Errors: 504 after
  // `step.within`, 404 when the program does not exist, 501 when the cluster cannot be reached from outside.
  awaitable<Result<std::string>> run(const ExecStep& step);

 private:
  Result<void> make_folder();

  const Env& env_;
  Cluster& cluster_;
  std::string folder_;  // "" = not created yet
};

}  // namespace kubeloop::simulator
