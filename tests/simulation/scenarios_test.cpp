// Tests that every scenario in scenarios/ passes in virtual time, with several seeds and with tasks in shuffled order,
// and that the same seed gives exactly the same output.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

bool is_lesson(const Scenario& scenario) {
  auto suite = scenario.labels.find("suite");
  return suite != scenario.labels.end() && suite->second == "lessons";
}

struct ScenarioWithPath : Scenario {
  std::string path;
};

// The lessons take longer than all others together: usually a single test tries them.
std::vector<ScenarioWithPath> all_virtual_scenarios(bool has_lessons = is_thorough(),
                                                    ScenarioForms forms = ScenarioForms::kLongest) {
  std::vector<ScenarioWithPath> scenarios;
  for (const auto& path : tested_scenario_files(forms)) {
    auto scenario = load_scenario(path);
    REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
    if (scenario->runs_in_virtual_time && (has_lessons || !is_lesson(*scenario)))
      scenarios.push_back({std::move(*scenario), path});
  }
  return scenarios;
}

// The one command that reproduces a failing run.
std::string repro(const ScenarioWithPath& scenario, const VirtualRunOptions& options) {
  std::string command = "kubeloop run " + scenario.path + " --time virtual --seed " + std::to_string(options.seed);
  if (options.shuffle_seed) command += " --shuffle " + std::to_string(*options.shuffle_seed);
  return command;
}

TEST_CASE("all expected scenarios exist") {
  std::vector<std::string> names;
  for (const auto& scenario : all_virtual_scenarios()) names.push_back(scenario.name);
  for (const char* name : {"bad-rollout-and-undo", "control-plane-down", "deployment-rollout", "drain-with-budget",
                           "graceful-deletion", "job-completes", "namespace-goes-away", "node-failure", "owner-chain",
                           "pod-creation", "pod-pending", "service-endpoints"}) {
    CHECK_MESSAGE(std::ranges::find(names, name) != names.end(), name);
  }
}

TEST_CASE("custom kinds work in every step, also with the names of built-in ones") {
  const auto scenario = load_scenario(source_folder() + "/tests/simulation/scenarios/custom-kinds.yaml");
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
  const auto report = run_in_virtual_time(*scenario, VirtualRunOptions());
  CHECK_MESSAGE(report.verdict == Verdict::kPassed, report.message);
}

TEST_CASE("the same seed gives the same report") {
  for (const auto& scenario : sample_of(all_virtual_scenarios(), 6, 1)) {
    for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
      VirtualRunOptions options;
      options.seed = seed;
      RunReport first = run_in_virtual_time(scenario, options);
      CHECK_MESSAGE(first.verdict == Verdict::kPassed, repro(scenario, options), ": ", first.message);
      RunReport second = run_in_virtual_time(scenario, options);
      bool is_same = to_json_text({first}) == to_json_text({second});
      CHECK_MESSAGE(is_same, repro(scenario, options), " --twice");
    }
  }
}

TEST_CASE("other seeds give other histories") {
  const auto scenarios = all_virtual_scenarios();
  for (int place : some_or_all(static_cast<int>(scenarios.size()), 3)) {
    const auto& scenario = scenarios[static_cast<std::size_t>(place - 1)];
    if (scenario.name == "custom-resource") continue;  // it ends before anything is left to chance
    VirtualRunOptions one, two;
    two.seed = 2;
    const auto first = run_in_virtual_time(scenario, one);
    CHECK_MESSAGE(first.history != run_in_virtual_time(scenario, two).history, scenario.name);
  }
}

TEST_CASE("every scenario passes with tasks in shuffled order") {
  int runs = 0;
  for (const auto& scenario : all_virtual_scenarios(true, ScenarioForms::kBoth)) {
    for (std::uint64_t shuffle = 1; shuffle <= seed_count(); ++shuffle) {
      VirtualRunOptions options;
      options.seed = shuffle;
      options.shuffle_seed = shuffle;
      RunReport report = run_in_virtual_time(scenario, options);
      CHECK_MESSAGE(report.verdict == Verdict::kPassed, repro(scenario, options), ": ", report.message);
      if (runs++ % effort(12, 1) != 0) continue;
      bool is_same = run_in_virtual_time(scenario, options).history == report.history;
      CHECK_MESSAGE(is_same, repro(scenario, options), " --twice");
    }
  }
}

TEST_CASE("workloads follow the rules that no recording shows") {
  auto files = find_scenario_files({source_folder() + "/tests/simulation/workloads"});
  for (const auto& file : files.value()) {
    RunReport report = run_in_virtual_time(load_scenario(file.path()).value(), VirtualRunOptions());
    CHECK_MESSAGE(report.verdict == Verdict::kPassed, "kubeloop run ", file.path(), ": ", report.message);
  }
}

TEST_CASE("a wrong assertion fails with the verdict for assertions") {
  const auto wrong = nlohmann::json::parse(R"({"status":{"phase":"Dancing"}})");
  for (auto scenario : all_virtual_scenarios()) {
    if (scenario.name != "pod-creation") continue;
    for (auto& step : scenario.steps) {
      auto* check = std::get_if<AssertStep>(&step.action);
      if (check) std::get<Expectation>(check->expected.what).matches = wrong;
    }
    RunReport report = run_in_virtual_time(scenario, VirtualRunOptions());
    CHECK(report.verdict == Verdict::kAssertion);
    CHECK(report.message.find("expected \"Dancing\"") != std::string::npos);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
