// Finds clients that create the same object, or objects of one sort, again and again. Only its duration tells such a
// loop from a controller that creates many replicas. A part of LoopFinder. Pure.
#pragma once
#include <map>

#include "scenario-runner/checks/loop_finder.hpp"

namespace kubeloop::simulator {

[[nodiscard]] bool is_marked_for_deletion(const RecordedChange& change);

class CreationLoops {
 public:
  void take_commit(const FlowEvent& commit, const RecordedChange& change);
  // `is_echo`: the event is about an update by the client that receives it.
  void take_delivery(const FlowEvent& delivery, bool is_echo);
  // The loops that still run at `now`, and have run for `duration` after `since`.
  [[nodiscard]] std::vector<LoopFinding> findings(WallTime now, Duration duration, WallTime since) const;
  // See LoopFinder.
  [[nodiscard]] bool may_create_again(const std::string& actor, WallTime now) const;

 private:
  struct Client {
    std::int64_t own_events = 0;  // about its updates, and about objects that it has created
    std::int64_t other_events = 0;
    WallTime active_at{};  // its last write or event
    WallTime timer_at{};   // its last write that came after a rest
  };
  struct Series {
    std::string first_object;
    WallTime began{};
    WallTime created_at{};
    WallTime timer_at{};  // its first create, or the last one by a timer; each may begin a batch
    Duration last_pause{};
    std::int64_t creates = 1;
    std::int64_t repeats = 0;  // the creates outside of batches, less those within
    Client before;
  };
  using SeriesKey = std::pair<std::string, std::string>;  // the client, and the sort of object

  // How many of its creates only the client's own writes explain; 0 if the series has ended.
  [[nodiscard]] std::int64_t unexplained_creates(const std::string& actor, const Series& series, WallTime now) const;

  std::map<std::string, Client> clients_;
  std::map<std::string, std::string> creators_;  // by object
  std::map<std::string, WallTime> terminating_;  // since when, for some of these objects
  std::map<SeriesKey, Series> series_;
};

}  // namespace kubeloop::simulator
