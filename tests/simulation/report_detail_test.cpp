// Tests that a run tells the same whatever it leaves out: events that add nothing, and parts that no report needs.
#include <doctest/doctest.h>

#include "clusters/observe/observer.hpp"
#include "features/web/report/page_data.hpp"
#include "features/web/stage/recording.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"
#include "tests/support/planted.hpp"

namespace kubeloop::simulator {
namespace {

RunReport run_with_detail(const Scenario& scenario, Detail detail, const AtEnd& at_end = nullptr) {
  VirtualRunOptions options;
  options.has_checkers = false;
  options.detail = detail;
  options.story_level = StoryLevel::kJourney;
  return run_in_virtual_time(scenario, options, at_end);
}

TEST_CASE("the story, the raw log and the page are the same as with every event of the flow log") {
  const AtEnd reads_whole_log = [](VirtualCluster& /*cluster*/, const std::vector<FlowEvent>& /*events*/) {};
  for (const auto& path : sample_of(tested_scenario_files(), 6, 3)) {
    const auto scenario = load_scenario(path);
    REQUIRE(scenario.has_value());
    if (!scenario->runs_in_virtual_time) continue;
    INFO(scenario->name);
    const RunReport whole = run_with_detail(*scenario, Detail::kObjects, reads_whole_log);
    const RunReport thinned = run_with_detail(*scenario, Detail::kObjects);
    CHECK(to_json_text({thinned}) == to_json_text({whole}));
    CHECK(page_data({thinned}) == page_data({whole}));
    const RunReport plain = run_with_detail(*scenario, Detail::kPlainStory);
    CHECK(plain.story.empty());
    CHECK(to_text(plain, Verbosity::kPlain) ==
          to_text(run_with_detail(*scenario, Detail::kStory, reads_whole_log), Verbosity::kPlain));
  }
}

TEST_CASE("a run that is told only if it fails has the usual story then, and else none") {
  auto scenario = load_scenario(source_folder() + "/scenarios/deployment-rollout.yaml");
  REQUIRE(scenario.has_value());
  const RunReport passed = run_with_detail(*scenario, Detail::kFailureStory);
  CHECK(passed.verdict == Verdict::kPassed);
  CHECK(passed.plain_story.sentences.empty());

  // Without its update, the Deployment never gets the revision that the next step waits for.
  std::erase_if(scenario->steps, [](const Step& step) { return std::holds_alternative<PatchStep>(step.action); });
  const RunReport failed = run_with_detail(*scenario, Detail::kFailureStory);
  CHECK(failed.verdict == Verdict::kTimeout);
  CHECK_FALSE(failed.plain_story.given.empty());
  CHECK(to_text(failed, Verbosity::kPlain) == to_text(run_with_detail(*scenario, Detail::kStory), Verbosity::kPlain));
}

TEST_CASE("it also has the story if its steps pass, but a checker has found a violation") {
  const auto scenario = load_scenario(source_folder() + "/tests/simulation/scenarios/rollout.yaml");
  REQUIRE(scenario.has_value());
  const PlantedMistake planted("generation-stands-still");
  VirtualRunOptions options;
  options.detail = Detail::kFailureStory;
  const RunReport report = run_in_virtual_time(*scenario, options);
  CHECK(report.verdict == Verdict::kSafety);
  CHECK_FALSE(report.plain_story.sentences.empty());
}

struct StatesOfRun final : Observer {
  void committed(const apiserver::Change& change, Instant /*at*/) override { objects.take_change(change); }
  ObjectRecord objects;
};

// The cards after all steps, by key.
nlohmann::json last_picture(const StageRecording& recording) {
  nlohmann::json picture = nlohmann::json::object();
  for (const auto& step : nlohmann::json::parse(recording.steps)) {
    if (step.contains("sets")) picture.update(step["sets"]);
  }
  return picture;
}

std::vector<std::pair<std::string, WallTime>> all_stretches(const StageRecording& recording) {
  std::vector<std::pair<std::string, WallTime>> all;
  for (const auto& [uid, stretches] : recording.stretches) {
    for (const PodStretch& stretch : stretches) all.emplace_back(uid + " " + stretch.phase, stretch.from);
  }
  return all;
}

// The cards at each step of the short story, without those of objects that are gone.
std::vector<nlohmann::json> pictures_of_story(const StageRecording& recording) {
  std::vector<nlohmann::json> pictures;
  std::map<std::string, nlohmann::json> picture;
  for (const auto& step : nlohmann::json::parse(recording.steps)) {
    const auto sets = step.value("sets", nlohmann::json::object());
    for (const auto& [key, card] : sets.items()) picture[key] = card;
    std::erase_if(picture, [](const auto& entry) { return entry.second.is_null(); });
    if (step["kind"] == "story") pictures.emplace_back(picture);
  }
  return pictures;
}

TEST_CASE("a recording that is cut has the whole short story, with the same cards at each sentence") {
  const auto scenario = load_scenario(source_folder() + "/scenarios/deployment-rollout.yaml");
  REQUIRE(scenario.has_value());
  StatesOfRun states;
  StageRecording whole;
  StageRecording cut;
  VirtualRunOptions options;
  options.commit_observer = &states;
  run_in_virtual_time(*scenario, options, [&](VirtualCluster& /*cluster*/, const std::vector<FlowEvent>& events) {
    StoryFrame frame{.first_step = events.front().time, .last_step = events.back().time, .has_setup = false};
    frame.acts.push_back({.begin = frame.first_step, .concerns_all = true});
    const PlainStory story = tell_story(events, states.objects, frame);
    whole = record_stage(events, states.objects, frame, {}, {&story});
    cut = record_stage(events, states.objects, frame, {}, {&story}, {.steps = 5});
  });
  CHECK(whole.cut.empty());
  CHECK_FALSE(cut.cut.empty());
  CHECK(cut.steps.size() < whole.steps.size());
  CHECK(pictures_of_story(whole).size() > 5);
  CHECK(pictures_of_story(cut) == pictures_of_story(whole));
}

TEST_CASE("a recording that is cut ends with the same cards, and has the same phases of pods, as a whole one") {
  for (const char* name : {"deployment-rollout", "crash-loop"}) {
    const auto scenario = load_scenario(source_folder() + "/scenarios/" + name + ".yaml");
    REQUIRE(scenario.has_value());
    StatesOfRun states;
    StageRecording whole;
    StageRecording cut;
    VirtualRunOptions options;
    options.commit_observer = &states;
    run_in_virtual_time(*scenario, options, [&](VirtualCluster& /*cluster*/, const std::vector<FlowEvent>& events) {
      whole = record_stage(events, states.objects, {}, {});
      cut = record_stage(events, states.objects, {}, {}, {}, {.steps = 5});
    });
    INFO(name);
    CHECK(cut.steps.contains("the recording ends here"));
    CHECK_FALSE(whole.steps.contains("the recording ends here"));
    CHECK(last_picture(cut) == last_picture(whole));
    CHECK_FALSE(whole.stretches.empty());
    CHECK(all_stretches(cut) == all_stretches(whole));
  }
}

}  // namespace
}  // namespace kubeloop::simulator
