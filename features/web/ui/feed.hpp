// The latest steps of a running cluster, for any number of tabs. A tab asks for the steps after the last one that it
// has; one that is new or too far behind gets the picture before the oldest step too. So a tab costs no memory here.
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "features/web/stage/step.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::simulator {

struct FeedLimits {
  std::size_t steps = 5'000, bytes = 16u << 20;  // that are kept; always at least one step
  std::size_t answer_bytes = 1u << 20;           // of the steps in one answer; likewise
};

class Feed {
 public:
  explicit Feed(FeedLimits limits = {}) : limits_(limits) {}

  void add(const StageStep& step);
  // Adds a step if that component or "nodes/NAME" has stopped or started since the last call. The command line of
  // the controller manager says how long it waits for the heartbeats of a node.
  void note_switch(WallTime time, const std::string& name, bool is_on,
                   const std::vector<std::string>& controller_argv = {});
  // The number of the latest step; the first is 1.
  std::uint64_t last() const { return dropped_ + steps_.size(); }
  // {"last": the number of the last step in it, "more": whether others follow, "steps": [...]}. If the tab must begin
  // anew, as when `after` is nothing, also "picture": {key: card}.
  std::string answer(std::optional<std::uint64_t> after) const;
  Signal& grown() { return grown_; }

 private:
  struct Kept {
    std::string text;
    bool clears;
    std::vector<std::pair<std::string, std::string>> sets;  // the cards as text; "" removes
  };

  void drop_oldest();

  FeedLimits limits_;
  std::deque<Kept> steps_;
  std::size_t bytes_ = 0;
  std::uint64_t dropped_ = 0;
  std::map<std::string, std::string> picture_;  // before the oldest step
  std::set<std::string> off_;
  Signal grown_;
};

}  // namespace kubeloop::simulator
