// Tells a run in real time while it goes on.
#pragma once
#include "clusters/flow/flow_record.hpp"
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

// All references must outlive it. Its report has the steps that have begun.
struct LiveStory {
  const Env& env;
  const Scenario& scenario;
  const RealRunOptions& options;
  const FlowRecord& flow;
  const ObjectRecord& objects;
  RunReport& report;
  std::string store;
  WallTime since;  // earlier events do not belong to the run
  StoryTeller teller;
  bool has_ended = false;

  // Runs until it is cancelled, or the story has ended.
  awaitable<void> follow();
  // WallTime::max() ends the story.
  void tell(WallTime until);
};

}  // namespace kubeloop::simulator
