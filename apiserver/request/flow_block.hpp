// Consecutive events of the flow log, packed into a tenth of their size. A write has some twenty events, and most are
// never read.
#pragma once
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "apiserver/request/flow_event.hpp"

namespace kubeloop::apiserver {

class FlowBlock {
 public:
  // Packs the first `count` events, at least one.
  FlowBlock(const std::deque<FlowEvent>& events, std::size_t count);

  std::vector<FlowEvent> unpack() const;
  std::uint64_t end() const { return end_; }  // the number after that of its last event
  std::size_t bytes() const { return sizeof(FlowBlock) + packed_.size() + stages_.size() * sizeof(const char*); }

 private:
  std::uint64_t first_, end_;
  std::string packed_;
  std::vector<const char*> stages_;
};

}  // namespace kubeloop::apiserver
