// What features add to a run.
// They fill this table before the first run; a member is null without its feature.
#pragma once
#include <span>

#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

struct RunFeatures {
  // Takes the place of run_in_virtual_time() if the scenario's scheduler is a program. Fails if that cannot be started.
  Result<RunReport> (*run_with_scheduler_program)(const Scenario& scenario, const VirtualRunOptions& options,
                                                  AtEnd at_end) = nullptr;
  // For a report with Detail::kObjects, which has its story already.
  StageRecording (*record_stage)(const RunReport& report, std::span<const FlowEvent> events,
                                 const ObjectRecord& objects, const StoryFrame& frame) = nullptr;
};

inline RunFeatures& run_features() {
  static RunFeatures features;
  return features;
}

}  // namespace kubeloop::simulator
