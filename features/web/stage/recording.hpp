// The steps of a whole run, for the stage of its HTML page. Equal runs give equal bytes. Pure.
#pragma once
#include <map>
#include <span>
#include <string>
#include <vector>

#include "clusters/flow/object_record.hpp"
#include "features/web/stage/short_story.hpp"
#include "scenario-runner/views/report/stage_recording.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {

struct RecordingLimits {
  // A run beyond either is cut: it has its whole short story with the state at each sentence, and few other steps.
  std::size_t steps = 20'000, bytes = 4U << 20;
  std::size_t bytes_if_cut = 384U << 10;  // of the steps from the story's beginning on
  std::size_t quiet_bytes = 1u << 20;  // beyond it, quiet steps only change the picture
  std::size_t logs = 50;
};

// `faults` are told like the sentences of the frame.
StageRecording record_stage(std::span<const FlowEvent> events, const ObjectRecord& objects, const StoryFrame& frame,
                            const std::vector<Moment>& faults, const StoryToPlay& story = {},
                            RecordingLimits limits = {});

}  // namespace kubeloop::simulator
