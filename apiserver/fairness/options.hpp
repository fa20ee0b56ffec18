// The settings of priority and fairness, which the flags of the same names give. Plain data.
#pragma once

namespace kubeloop::apiserver {

struct FairnessOptions {
  // False: FlowSchemas count for nothing, and each of the two limits holds by itself (0: no limit).
  bool is_enabled = true;
  // Their sum is the number of seats that the priority levels share.
  int max_requests_inflight = 400;
  int max_mutating_requests_inflight = 200;
  // For a hub behind sockets, where code takes time: busy clients take turns in the event loop (turns.hpp), and a
  // large list keeps its seats until its body is written.
  bool takes_turns = false;
};

}  // namespace kubeloop::apiserver
