// Tests all scenarios with random faults in virtual time: each must still reach its goal once the faults are over. A
// failure prints the command that repeats it.
#include "scenario-runner/sweep/sweep.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "clusters/cluster/virtual_cluster.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

struct Loaded {
  std::vector<std::string> files;  // from the root of the sources
  std::vector<Scenario> scenarios;
};

// The lessons take longer than all others together: usually a single test tries them.
Loaded all_combinations(bool has_lessons = is_thorough(), ScenarioForms forms = ScenarioForms::kLongest) {
  Loaded loaded;
  for (const auto& path : tested_scenario_files(forms)) {
    std::string file = path.substr(source_folder().size() + 1);
    if (!has_lessons && file.contains("/lessons/")) continue;
    auto combinations = load_scenarios(path, {});
    REQUIRE_MESSAGE(combinations.has_value(), combinations.error().message());
    for (auto& scenario : *combinations) {
      if (!scenario.runs_in_virtual_time) continue;
      loaded.files.push_back(file);
      loaded.scenarios.push_back(std::move(scenario));
    }
  }
  return loaded;
}

std::string repeating_command(const Loaded& loaded, const SweepOptions& options, const SweepFailure& failure) {
  std::string command =
      "kubeloop run " + loaded.files[failure.scenario] + " --time virtual --seed " + std::to_string(failure.seed);
  for (const auto& [name, value] : loaded.scenarios[failure.scenario].parameters) {
    command += " --set " + name + "=" + value;
  }
  if (options.shuffles) command += " --shuffle " + std::to_string(failure.seed);
  command += " --faults";
  if (options.fidelity == Fidelity::kWire) command += " --wire";
  return command;
}

// `turn` is from 0 to 5, and chooses the sample.
void check_all_pass(const SweepOptions& options, std::size_t turn, bool has_lessons = is_thorough()) {
  auto loaded = all_combinations(has_lessons, effort(ScenarioForms::kLongest, ScenarioForms::kBoth));
  REQUIRE(loaded.scenarios.size() >= 15);
  loaded = {sample_of(loaded.files, 6, turn), sample_of(loaded.scenarios, 6, turn)};
  auto result = sweep(loaded.scenarios, options, nullptr);
  REQUIRE(result.has_value());
  CHECK(result->runs == loaded.scenarios.size() * options.seeds);
  CHECK(result->faults > result->runs);  // the plans have about six each
  for (const auto& failure : result->failures) {
    FAIL_CHECK(verdict_name(failure.verdict)
               << ": " << failure.message << "\nagain: " << repeating_command(loaded, options, failure));
  }
}

SweepOptions with_faults(std::uint64_t seeds) {
  SweepOptions options;
  options.seeds = seeds;
  options.draws_faults = true;
  return options;
}

TEST_CASE("all scenarios pass with random faults") {
  check_all_pass(with_faults(seed_count(1, 6)), 0, true);
}

TEST_CASE("all scenarios pass with random faults and a random order of tasks") {
  auto options = with_faults(seed_count(1, 6));
  options.shuffles = true;
  check_all_pass(options, 2);
}

TEST_CASE("all scenarios pass with random faults over HTTP, and a repeated run gives the same report") {
  auto options = with_faults(seed_count(1, 2));
  options.fidelity = Fidelity::kWire;
  options.is_twice = true;
  check_all_pass(options, 4);
}

// What a run has committed, in order, and its final state.
struct Commits {
  std::vector<std::string> commits;
  std::string history;
  Verdict verdict = Verdict::kPassed;
  Duration virtual_time{};
  StoredObjects objects;
};

Commits record(const Scenario& scenario, Detail detail, std::optional<std::uint64_t> shuffle, bool has_spectator) {
  VirtualRunOptions options;
  options.seed = 3;
  options.shuffle_seed = shuffle;
  options.draws_faults = true;
  options.detail = detail;
  std::size_t events_seen = 0;
  if (has_spectator) options.spectator.on_event = [&events_seen](const FlowEvent&) { ++events_seen; };
  Commits out;
  auto report = run_in_virtual_time(scenario, options, [&out](VirtualCluster& cluster, const auto& events) {
    for (const auto& event : events) {
      if (event.kind != FlowKind::kCommit) continue;
      out.commits.push_back(std::to_string(event.time.time_since_epoch().count()) + " " + event.object_name() + " " +
                            std::to_string(event.revision) + " " + event.cause());
    }
    out.objects = cluster.stored_objects();
  });
  out.history = report.history;
  out.verdict = report.verdict;
  out.virtual_time = report.virtual_time;
  CHECK((events_seen > 0) == has_spectator);
  return out;
}

void check_same_commits(const Commits& a, const Commits& b, const std::string& what) {
  bool is_same_log = a.commits == b.commits && a.history == b.history && a.virtual_time == b.virtual_time;
  CHECK_MESSAGE(is_same_log, what);
  CHECK_MESSAGE(a.verdict == b.verdict, what);
  REQUIRE_MESSAGE(a.objects.size() == b.objects.size(), what);
  bool are_equal = std::ranges::equal(a.objects, b.objects, [](const auto& x, const auto& y) {
    return x.first == y.first && x.second->text() == y.second->text();
  });
  CHECK_MESSAGE(are_equal, what);
}

TEST_CASE("the detail of the report and a spectator do not change a run") {
  auto loaded = all_combinations();
  for (int place : some_or_all(static_cast<int>(loaded.scenarios.size()), 2)) {
    auto i = static_cast<std::size_t>(place - 1);
    const auto& scenario = loaded.scenarios[i];
    for (std::optional<std::uint64_t> shuffle : {std::optional<std::uint64_t>(), std::optional<std::uint64_t>(3)}) {
      auto little = record(scenario, Detail::kSteps, shuffle, false);
      CHECK(little.commits.size() > 10);
      check_same_commits(little, record(scenario, Detail::kObjects, shuffle, false), loaded.files[i] + ", much detail");
      check_same_commits(little, record(scenario, Detail::kSteps, shuffle, true),
                         loaded.files[i] + ", somebody watching");
    }
  }
}

// A sweep reads as little of the flow log as it can. The command that repeats one of its failures reads everything.
void check_same_steps(const Scenario& scenario) {
  CAPTURE(scenario.name);
  VirtualRunOptions options;
  options.shuffle_seed = 5;
  options.draws_faults = true;
  options.detail = Detail::kSteps;
  auto swept = run_in_virtual_time(scenario, options);
  options.detail = Detail::kObjects;
  auto recorded = run_in_virtual_time(scenario, options);
  CHECK(swept.history == recorded.history);
  CHECK(swept.loop_steps == recorded.loop_steps);
}

TEST_CASE("a run with a full report takes the same steps as the run in a sweep") {
  auto loaded = all_combinations();
  for (int place : some_or_all(static_cast<int>(loaded.scenarios.size()), 2)) {
    check_same_steps(loaded.scenarios[static_cast<std::size_t>(place - 1)]);
  }
}

TEST_CASE("so does a run with several API servers, and one whose `always` begins after a commit of an Event") {
  for (const char* file : {"high-availability.yaml", "lessons/missing-configmap-heals.yaml"}) {
    const auto scenario = load_scenario(longest_form_of(file));
    REQUIRE(scenario.has_value());
    check_same_steps(*scenario);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
