// Judges whether a node is still alive, and which conditions and taints it should have. Health is judged by when the
// controller itself saw a heartbeat change, never by comparing the clocks of two machines. Pure. Source:
// monitorNodeHealth, tryUpdateNodeHealth, doNoScheduleTaintingPass and processTaintBaseEviction in Kubernetes' node
// lifecycle controller.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "libs/api/views/node.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

// What the controller remembers about a node between two checks.
struct NodeHealth {
  bool had_ready = false;       // had a Ready condition
  std::string ready_heartbeat;  // lastHeartbeatTime of that condition
  std::string renew_time;       // renewTime of the node's lease
  WallTime probe;               // when one of these was last seen to change
  WallTime fresh_until;         // the node cannot become stale before this time, unless its object changes
};

struct GracePeriods {
  Duration monitor;  // since the last heartbeat
  Duration startup;  // since creation, for a node that has never posted a status
};

struct HealthVerdict {
  NodeHealth health;
  bool is_stale = false;  // no heartbeat for longer than its grace period
};

// Takes the renewTime of the node's lease. A later one than before is a heartbeat.
void note_renewal(NodeHealth& health, const std::string& renew_time, WallTime now);

// Takes the time of a heartbeat that left no trace in the lease.
void note_heartbeat(NodeHealth& health, WallTime at);

// `known` has no value for a new node. `renew_time` is that of the node's lease, "" if it has none.
HealthVerdict judge_health(std::optional<NodeHealth> known, const api::Node& node, const std::string& renew_time,
                           WallTime now, const GracePeriods& grace);

// The condition changes for a stale node: Ready and the three pressure conditions become Unknown. Empty if Ready is
// already Unknown.
struct ConditionChange {
  std::string type;
  bool is_new = false;  // was never posted
  std::string reason, message;
};
std::vector<ConditionChange> unknown_conditions(const api::Node& node);

// The status of the Ready condition; "Unknown" if there is none.
std::string ready_status(const api::Node& node);

struct TaintChange {
  std::vector<api::Taint> add, remove;
  bool is_empty() const { return add.empty() && remove.empty(); }
};

// Adds and removes NoSchedule taints to match the node's conditions and spec.unschedulable. Other taints are left
// alone.
TaintChange no_schedule_change(const api::Node& node);

// The deprecated labels for operating system and architecture that are missing or differ from the stable ones. Source:
// reconcileNodeLabels.
api::StringMap beta_labels_to_set(const api::Node& node);

enum class NoExecute { kNone, kNotReady, kUnreachable };

// The NoExecute taint that the node's Ready condition requires.
NoExecute wanted_no_execute(const api::Node& node);
NoExecute current_no_execute(const api::Node& node);
// The change after which the node has only the `wanted` one of the two NoExecute taints.
TaintChange no_execute_change(const api::Node& node, NoExecute wanted);

// The node's taints after the change. Added taints get `now` as timeAdded.
std::vector<api::Taint> changed_taints(const api::Node& node, const TaintChange& change, WallTime now);

}  // namespace kubeloop::controller_manager
