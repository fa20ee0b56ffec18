// The steps of a whole run, for the stage of its HTML page. Equal runs give equal bytes. Pure.
#pragma once
#include <map>
#include <span>
#include <string>
#include <vector>

#include "clusters/flow/object_record.hpp"
#include "features/web/stage/short_story.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {

struct RecordingLimits {
  // Beyond either, one last step leads to the state at the end of the run.
  std::size_t steps = 20'000, bytes = 8u << 20;
  std::size_t quiet_bytes = 1u << 20;  // beyond it, quiet steps only change the picture
  std::size_t logs = 50;
};
inline constexpr const char* kShownLogLines = "tailLines=40&limitBytes=4000";  // as the query of a request

struct RecordedLog {
  std::string namespace_, pod, container;
  std::string text;  // at the end of the run; filled in by the caller
};

struct PodStretch {
  WallTime from{};
  std::string phase;  // see pod_progress.hpp
};

struct StageRecording {
  std::string steps = "[]";  // JSON
  std::string store;
  std::map<std::string, std::vector<PodStretch>> stretches;  // by the uid of the pod
  std::vector<RecordedLog> logs;
};

// `faults` are told like the sentences of the frame.
StageRecording record_stage(std::span<const FlowEvent> events, const ObjectRecord& objects, const StoryFrame& frame,
                            const std::vector<Moment>& faults, const StoryToPlay& story = {},
                            RecordingLimits limits = {});

}  // namespace kubeloop::simulator
