// The short story as steps of the web UI: its question, a step for each sentence, and its answer. They change no card.
// Each gets a place among the steps of the director, where the picture shows what its sentence tells. Pure.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "features/web/stage/step.hpp"
#include "scenario-runner/views/story/plain_story.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxStoryWaits = 1000;

struct StoryToPlay {
  const PlainStory* story = nullptr;  // null: there is none
  std::string question{};
  std::string answer{};  // "" unless the run has passed
};

// The order of a recording: by time, and within an instant by Moment::rank.
using StepPlace = std::pair<WallTime, std::uint64_t>;

struct PlacedStep {
  StepPlace place;  // it comes before all other steps of this place
  StageStep step;
  std::size_t moment = 0;  // the ID of the one that it tells
};

// Gathers the waits whose length is known when they begin, such as back-offs: also those that the story only sums up.
class WaitLog {
 public:
  void take(const Moment& moment);
  // [{about, rule, seconds, from, until}]
  [[nodiscard]] const nlohmann::json& waits() const { return waits_; }

 private:
  nlohmann::json waits_ = nlohmann::json::array();
  std::map<std::size_t, std::size_t> places_;  // in `waits_`, by the ID of the moment
};

// In order. A story that is only about the start of a pod has just its question and its answer: all steps are its
// point, unless they are cut. The caller gives the question its `waits`.
std::vector<PlacedStep> story_steps(const StoryToPlay& told, const StoryFrame& frame, bool are_steps_cut);

}  // namespace kubeloop::simulator
