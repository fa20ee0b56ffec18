// Makes one flow log of those of several hubs on one etcd. Their clocks must agree, as on one machine. Pure: time is a
// parameter.
//
// Events are ordered by their time, and numbered anew. The id of each begins with its hub: "apiserver-2/17". Every hub
// logs every commit, but only the one that wrote it knows who asked. The merged log has it once, with that request, at
// the time at which the first hub saw it: so it follows its request, and precedes all its deliveries.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "clusters/flow/flow_text.hpp"

namespace kubeloop::simulator {

class FlowMerge {
 public:
  // A hub that has sent nothing for so long is taken to have nothing more to say about the past.
  static constexpr Duration kQuiet = 40ms;
  // So long do we wait for the first event of a hub, and for the writer of a commit: either may be dead or frozen.
  static constexpr Duration kPatience = 1s;

  FlowMerge(const std::vector<std::string>& hubs, Instant now);

  // Takes the events of each hub in their order.
  void push(std::size_t hub, FlowEvent event, Instant now);
  // The next event, once no earlier one is expected. With Instant::max(), nothing more is expected.
  std::optional<FlowEvent> pop(Instant now);
  bool is_empty() const { return waiting_.empty(); }

 private:
  using Place = std::pair<WallTime, std::uint64_t>;      // the second counts arrivals
  using CommitKey = std::pair<std::uint64_t, unsigned>;  // one revision of etcd may change several keys

  struct Source {
    std::string name;
    Instant heard_at;
    WallTime latest{};
    CommitKey last_commit{};
  };
  struct Waiting {
    FlowEvent event;
    Instant arrived;
    CommitKey commit{};
    bool lacks_writer = false;
  };

  bool is_due(const Waiting& waiting, Instant now) const;

  std::vector<Source> sources_;
  std::map<Place, Waiting> waiting_;
  std::map<CommitKey, Place> commits_;  // those of waiting_
  CommitKey popped_commit_{};
  std::uint64_t arrivals_ = 0, popped_ = 0;
};

// The hub that logged an event of a merged log; "" for one of any other log.
std::string hub_of(const FlowEvent& event);

}  // namespace kubeloop::simulator
