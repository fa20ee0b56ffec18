// Finds when each pod was created, was scheduled, had its images, started, became ready and was deleted, from the
// commits in the flow log and the objects that they wrote. Pure.
#pragma once
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "clusters/flow/flow_text.hpp"
#include "clusters/flow/object_record.hpp"

namespace kubeloop::simulator {

struct PodPhases {
  std::string pod;  // namespace/name
  std::string uid;
  std::string node;
  // Empty when the pod has not reached that phase.
  std::optional<WallTime> created, scheduled, pulled, started, ready, terminating, deleted;
  // The times at which the pod became ready, stopped being ready, became ready again, and so on.
  std::vector<WallTime> readiness;
};

struct PodShape;
struct EventShape;

// Collects the phases from the states of pods and the events about them, in the order in which they were written.
class PodPhaseCollector {
 public:
  // `key` is "pods/default/web" or that of an event; `type` is the type of the watch event; `object` is JSON text.
  void take(WallTime time, std::string_view key, std::string_view type, std::string_view object);
  // In the order of creation; a name that was used twice has two entries.
  const std::vector<PodPhases>& pods() const { return pods_; }

 private:
  PodPhases& phases_of(const std::string& uid);
  void take_pod(WallTime time, std::string_view type, const PodShape& pod);
  void take_event(WallTime time, const EventShape& object);

  std::vector<PodPhases> pods_;
  std::map<std::string, std::size_t> index_;  // by uid
};

// In the order of creation; a name that was used twice has two entries.
std::vector<PodPhases> pod_phases(std::span<const FlowEvent> events, const ObjectRecord& objects);

}  // namespace kubeloop::simulator
