// A storm: kubelets reject the pods of a workload, and its controller replaces each at once. A second of that costs
// more CPU than a whole check, so the wait for a diagnosis must notice it early.
#pragma once
#include <cstddef>
#include <cstdint>
#include <vector>

#include "clusters/flow/flow_record.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"

namespace kubeloop::simulator {

// Counts the pods that are created from now on, without a request.
class PodCreations {
 public:
  // `flow` must outlive this.
  PodCreations(FlowRecord& flow, const std::vector<Patient>& patients);

  // Returns true before `time` if far more pods have appeared than the patients ask for. After that, twice as many are
  // needed.
  awaitable<bool> sleep_unless_many(const Env& env, Instant time);

 private:
  FlowRecord& flow_;
  std::size_t next_event_;
  std::int64_t created_ = 0;
  std::int64_t limit_;
};

// For a diagnosis that a storm has ended early: turns each cause that time might have mended into a note. Pure.
void excuse_unsettled(Diagnosis& found);

// Scales down the ReplicaSets of earlier revisions that have only failed pods. Their Deployment would do that too, but
// only when its new pods are ready.
awaitable<void> stop_outdated_storms(client::ApiClient& client);

}  // namespace kubeloop::simulator
