// Finds clients that create the same object, or objects of one sort, again and again. Only its duration tells such a
// loop from a controller that creates many replicas. A part of LoopFinder. Pure.
#pragma once
#include "scenario-runner/checks/loop_finder.hpp"

namespace kubeloop::simulator {

class CreationLoops {
 public:
  void take_commit(const FlowEvent& commit, const RecordedChange& change);
  // `is_echo`: the event is about an update by the client that receives it.
  void take_delivery(const FlowEvent& delivery, bool is_echo);
  // The loops that still run at `now`, and have run for `duration`.
  [[nodiscard]] std::vector<LoopFinding> findings(WallTime now, Duration duration) const;

 private:
  struct Received {
    std::int64_t own = 0;  // events about its updates, and about objects that it has created
    std::int64_t others = 0;
  };
  struct Series {
    std::string first_object;
    WallTime began{};
    WallTime created_at{};
    std::int64_t quick_creates = 0;  // those that follow another without a pause
    Received before;
  };

  std::map<std::string, Received> received_;                      // by client
  std::map<std::string, std::string> creators_;                   // by object
  std::map<std::pair<std::string, std::string>, Series> series_;  // by client and sort of object
};

}  // namespace kubeloop::simulator
