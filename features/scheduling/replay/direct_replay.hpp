// Replays an imported cluster without an API server: the scheduler's cache, queue and plugins work on the objects
// directly, and each decision takes effect at once. That is several times faster than a cluster in virtual time, and
// needs less memory. It suits the scenarios in which nothing but the scheduler acts.
#pragma once
#include <functional>

#include "clusters/observe/observer.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

struct ReplayHooks {
  std::function<void(const scheduler::Attempt&, scheduler::Verdict&)> review;
  std::function<void(const api::Pod&)> on_new_pod;
  std::function<void(const nlohmann::json&)> on_custom_object;  // when it is created or changed; may be null
  std::function<void(const std::string& uid, Instant)> on_gone_pod;
  std::function<void(const scheduler::Cache&, Instant)> before_jump, at_end;  // of the clock
  bool is_one_by_one = false;                                                 // see StartState
  // The pods that wait at the start, and those that arrive at one moment, come in an order that the seed chooses.
  bool shuffles_arrivals = false;
  Observer* observer = nullptr;  // gets what a hub would commit; may be null
  Spectator spectator;
};

// Whether the scenario has an imported state, only barriers for steps, and only our scheduler, without extenders.
bool is_direct_replay(const Scenario& scenario);

// Fails if the state cannot be loaded, or the user quits.
Result<void> replay_directly(const Scenario& scenario, const ReplayHooks& hooks);

}  // namespace kubeloop::simulator
