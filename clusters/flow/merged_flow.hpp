// Reads the flow logs of several hubs over HTTP, and merges them (flow_merge.hpp).
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "clusters/flow/flow_record.hpp"
#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

struct NamedHub {
  std::string name;
  std::unique_ptr<http::Transport> transport;
};

// Gets each event of the merged log; false ends the reading.
using TakeFlowEvent = std::function<bool(const FlowEvent&)>;

TakeFlowEvent into(FlowRecord& record);

// Gives the events of the hub with this index to `take`, until it is cancelled.
using FeedFlow = std::function<awaitable<void>(std::size_t hub, TakeFlowEvent take)>;
// Merges the feeds of the hubs with these names, until it is cancelled.
awaitable<void> merge_flows(const Env& env, std::vector<std::string> names, FeedFlow feed, TakeFlowEvent take);

// Reads what the hubs have now. Returns an error message for each hub that could not be read.
awaitable<std::vector<std::string>> read_merged_flow(const Env& env, std::vector<NamedHub> hubs, TakeFlowEvent take);
// Goes on until it is cancelled. A hub may be dead for a while, and then begin a new log.
awaitable<void> follow_merged_flow(const Env& env, std::vector<NamedHub> hubs, TakeFlowEvent take);

// Like follow_flow(), for any number of hubs. The log of an only one stays as it is.
awaitable<void> record_flow_of(const Env& env, std::vector<NamedHub> hubs, FlowRecord& record);

}  // namespace kubeloop::simulator
