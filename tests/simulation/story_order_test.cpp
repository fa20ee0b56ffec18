// Tests the order, the times and the size of the stories of all built-in scenarios. The judges do not come from the
// moments: they are the causes in the flow log, and the Events that the kubelets record.
#include <doctest/doctest.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "clusters/observe/observer.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

// A kubelet sends an Event a moment after the fact.
constexpr Duration kEventDelay = 250ms;
// It reports a failed pull at the next sync of the pod, which is retried after 10 s, and up to half as much again.
constexpr Duration kStatusDelay = 15s + kEventDelay;
constexpr int kEventBurst = 25;  // about one object; the spam filter drops most of the later ones

struct EventWrites final : Observer {
  void committed(const apiserver::Change& change, Instant /*at*/) override {
    if (change.object && change.key.starts_with("/registry/events/"))
      by_revision[change.revision] = nlohmann::json::parse(change.object->text());
    if (change.object && change.key.starts_with("/registry/pods/") && change.object->text().contains("ErrImagePull"))
      failed_pulls.push_back(change.revision);
  }
  std::vector<std::uint64_t> failed_pulls;  // revisions of pods
  std::map<std::uint64_t, nlohmann::json> by_revision;
};

class ToldRun {
 public:
  ToldRun(const Scenario& scenario, StoryLevel level) {
    VirtualRunOptions options{.commit_observer = &events_, .has_checkers = false, .story_level = level};
    options.spectator.on_event = [this](const FlowEvent& event) {
      if (event.kind == FlowKind::kCommit) commits_[event.revision] = event;
      if (event.data && event.data->contains(R"("outcome":"waits")")) waits_.insert(event.time);
    };
    report_ = run_in_virtual_time(scenario, options);
  }

  [[nodiscard]] const std::vector<Sentence>& sentences() const { return report_.plain_story.sentences; }

  [[nodiscard]] std::ptrdiff_t count_lines() const {
    return std::ranges::count(to_text(report_, Verbosity::kPlain), '\n');
  }

  // 0 if the flow log names none.
  [[nodiscard]] std::uint64_t cause_of(std::uint64_t revision) const {
    const auto commit = commits_.find(revision);
    if (commit == commits_.end()) return 0;
    const std::string& cause = commit->second.cause();
    std::uint64_t number = 0;
    std::from_chars(cause.data(), cause.data() + cause.size(), number);
    return number < revision ? number : 0;
  }

  [[nodiscard]] bool has_event_at_beginning(const Sentence& sentence, const char* reason) const {
    return std::ranges::any_of(events_.by_revision, [&](const auto& one) {
      const auto commit = commits_.find(one.first);
      return api::member_of(one.second, "reason") == reason && commit != commits_.end() &&
             std::chrono::abs(commit->second.time - sentence.time) <= kEventDelay;
    });
  }

  // The status of a pod is the witness only if its Events are being dropped.
  [[nodiscard]] bool has_failed_pull_at_beginning(const Sentence& sentence) const {
    return has_event_at_beginning(sentence, "Failed") ||
           std::ranges::any_of(events_.failed_pulls, [&](std::uint64_t revision) {
             const FlowEvent& commit = commits_.at(revision);
             return commit.time >= sentence.time && commit.time - sentence.time <= kStatusDelay &&
                    count_warnings(commit.object_name(), revision) >= kEventBurst;
           });
  }

  [[nodiscard]] bool has_wait_at_beginning(const Sentence& sentence) const {
    return waits_.contains(sentence.time);
  }

 private:
  [[nodiscard]] std::ptrdiff_t count_warnings(std::string_view pod, std::uint64_t before) const {
    return std::ranges::count_if(events_.by_revision, [&](const auto& one) {
      return one.first < before && api::member_of(one.second, "type") == "Warning" &&
             pod.contains(one.second.value("/involvedObject/name"_json_pointer, "?"));
    });
  }

  EventWrites events_;
  std::map<std::uint64_t, FlowEvent> commits_;
  std::set<WallTime> waits_;  // when a component has decided to wait
  RunReport report_;
};

using Counts = std::map<std::string, int>;

void check_causes_come_first(const ToldRun& run, Counts& counts) {
  std::map<std::uint64_t, std::size_t> places;
  for (std::size_t place = 0; place < run.sentences().size(); ++place) {
    const Sentence& sentence = run.sentences()[place];
    if (sentence.revision != 0) places.emplace(sentence.revision, place);
    if (place > 0) CHECK_MESSAGE(run.sentences()[place - 1].time <= sentence.time, sentence_text(sentence));
  }
  for (const auto& [revision, place] : places) {
    for (std::uint64_t cause = run.cause_of(revision); cause != 0; cause = run.cause_of(cause)) {
      const auto told = places.find(cause);
      if (told == places.end()) continue;
      ++counts["cause"];
      CHECK_MESSAGE(told->second < place, sentence_text(run.sentences()[place]), " is told before ",
                    sentence_text(run.sentences()[told->second]));
    }
  }
}

void check_beginnings(const ToldRun& run, Counts& counts) {
  for (const Sentence& sentence : run.sentences()) {
    if (sentence.tone == Tone::kAside) continue;
    INFO(sentence_text(sentence));
    if (sentence.predicate.contains("(ImagePullBackOff)")) {
      ++counts["back-off"];
      CHECK(run.has_failed_pull_at_beginning(sentence));
    } else if (sentence.predicate.contains("pull the image") && sentence.end > sentence.time) {
      ++counts["pull"];
      CHECK(run.has_event_at_beginning(sentence, "Pulling"));
    } else if (sentence.predicate.contains("runs the preStop hook")) {
      ++counts["hook"];
      CHECK(run.has_event_at_beginning(sentence, "Killing"));
    } else if (sentence.predicate.starts_with("waits ") && !sentence.because.empty()) {
      ++counts["wait"];
      CHECK(run.has_wait_at_beginning(sentence));
    }
  }
}

// Returns the number of lines of the story.
std::ptrdiff_t check_story(const Scenario& scenario, StoryLevel level, Counts& counts) {
  INFO(scenario.name, ", level ", static_cast<int>(level));
  const ToldRun run(scenario, level);
  CHECK_FALSE(run.sentences().empty());
  check_causes_come_first(run, counts);
  check_beginnings(run, counts);
  return run.count_lines();
}

TEST_CASE("no story tells a moment before its cause, what lasts is told at its beginning, and most fit a screen") {
  Counts counts;
  std::vector<std::ptrdiff_t> sizes;
  std::vector<Scenario> scenarios;
  for (const auto& path : tested_scenario_files(ScenarioForms::kBoth)) {
    Scenario scenario = load_scenario(path).value();
    const bool is_built_in = path.starts_with(source_folder() + "/scenarios/");
    if (!scenario.runs_in_virtual_time || (!is_built_in && !is_thorough())) continue;
    const std::ptrdiff_t lines = check_story(scenario, StoryLevel::kShort, counts);
    if (is_built_in) sizes.push_back(lines);
    scenario.comes_to_rest = false;
    scenarios.push_back(std::move(scenario));
  }
  for (const Scenario& scenario : sample_of(std::move(scenarios), 3))
    check_story(scenario, StoryLevel::kJourney, counts);
  for (const char* kind : {"cause", "pull", "back-off", "hook", "wait"})
    CHECK_MESSAGE(counts[kind] > 0, std::string(kind));
  MESSAGE(counts["cause"], " causes, ", counts["pull"], " pulls, ", counts["hook"], " hooks, ", counts["wait"],
          " waits");
  std::ranges::sort(sizes);
  MESSAGE(sizes.size(), " stories, of ", sizes[sizes.size() / 2], " lines in the median");
  CHECK(sizes[sizes.size() / 2] <= 28);
}

TEST_CASE("every built-in scenario asks and answers a question") {
  const auto files = find_scenario_files({source_folder() + "/scenarios"});
  for (const auto& file : files.value()) {
    const Scenario scenario = load_scenario(file.path()).value();
    INFO(scenario.name);
    CHECK(scenario.question.ends_with('?'));
    CHECK_FALSE(scenario.answer.empty());
  }
}

}  // namespace
}  // namespace kubeloop::simulator
