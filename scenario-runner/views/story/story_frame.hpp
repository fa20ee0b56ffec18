// What a story needs to know that the flow log does not: which steps the scenario takes, and what they are about.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "scenario-runner/views/moments/moment.hpp"
#include "scenario-runner/views/story/story_level.hpp"

namespace kubeloop::simulator {

// Steps that do something, with the waits and checks that follow them.
struct StoryAct {
  WallTime begin = WallTime::max();   // until it has begun
  bool is_setup = false;              // the scenario says so
  std::vector<std::string> subjects;  // the keys of the objects that its steps name
  std::uint64_t rank = 0;             // as in Moment
  std::size_t first_outside = 0;      // the least ID of its outside moments
  bool concerns_all = false;          // a step selects objects without naming them
};

// A node or a component that a step has stopped or started.
struct ToldSwitch {
  WallTime time{};
  std::string name;  // "nodes/node-1", "scheduler"
  bool is_on = false;
  std::uint64_t next_event = 0;  // its place in the flow log, within the instant
};

// What a step does past the API server, or what it finds.
struct OutsideMoment {
  Moment moment;           // its ID stays the same while the run goes on
  bool is_switch = false;  // `switches` says the same
};
// The IDs of outside moments begin here, far above those of the reader.
inline constexpr std::size_t kFirstOutsideId = std::size_t{1} << 30;

struct StoryFrame {
  std::string store;      // what stands in for etcd: "SQLite" or "memory"
  int apiservers = 1, etcd_members = 0;
  WallTime first_step{};  // all that is earlier belongs to the start of the cluster
  WallTime last_step{};   // when it has ended
  WallTime end = WallTime::max();  // what happens later, while the checkers wait, is not part of the story
  StoryLevel level = StoryLevel::kShort;
  std::vector<StoryAct> acts{};
  std::vector<OutsideMoment> outside{};
  std::vector<Moment> closing{};       // the checks that have held until the end
  std::vector<ToldSwitch> switches{};  // in order
  bool has_setup = true;               // false: even the first act is told
  bool is_about_start = false;         // the steps only create one workload, and wait until it is ready
  bool uses_kubectl = false;           // the first request of the story comes from kubectl
  std::string only{};                  // the key of an object: tell only its story, and that of what it owns
};

// A moment of the scenario.
Moment outside_moment(fact::Any facts, WallTime time);

}  // namespace kubeloop::simulator
