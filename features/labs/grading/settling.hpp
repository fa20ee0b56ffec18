// Decides when a lab's cluster has acted on the learner's commands, so that it is fair to grade it. Pure.
#pragma once
#include <cstdint>
#include <nlohmann/json_fwd.hpp>

#include "apiserver/request/flow_event.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::lab {

// How long a command may need to take effect. `lab lint` gives a solution as long, and no grading waits longer.
inline constexpr Duration kSettleTimeout = 1min;

// What a grading waits for.
enum class Patience : std::uint8_t {
  kForRollout,    // changes that are visibly under way
  kForAnyEffect,  // also, while the task is unsolved, whatever the last command may still bring about, such as a retry
};

// What has happened in a cluster lately. A time of zero means never.
struct Activity {
  WallTime grading_began{};
  WallTime last_command{};  // of the learner, before the grading began
  WallTime last_change{};   // of any object, apart from Leases and Events
  WallTime next_start{};    // when every starting pod should have taken its next step
  WallTime next_removal{};  // when the last terminating pod will be gone

  // Takes account of an event of the flow log.
  void add_event(const apiserver::FlowEvent& event);
  // Takes account of a pod that has been created or has changed since the lab began. A pod that has failed to start is
  // not waited for, and an unschedulable one only if a node autoscaler can help it.
  void add_pod(const nlohmann::json& pod, bool has_autoscaler);
};

// Returns when the pod was created or one of its conditions changed, whichever was last.
WallTime last_step_of_pod(const nlohmann::json& pod);

// Returns the time from which a grade is fair, unless more happens until then.
WallTime settled_at(const Activity& activity, Patience patience, bool is_solved);

}  // namespace kubeloop::lab
