// Tests that the components give right reasons in all built-in scenarios, and that the checker finds wrong ones.
#include <doctest/doctest.h>

#include "clusters/flow/reason_words.hpp"
#include "libs/api/reason.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/reason_checker.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Changes each value in turn. Returns the number of mutants.
int check_mutants_are_caught(const ReasonChecker& checker, const StatedReason& right) {
  // No object has these, or a formula hides a small change of them.
  const std::set<std::string> unchecked = {"rule", "key", "log", "answer", "message", "but", "value", "assumed"};
  const json values = right.reason.flatten();
  int mutants = 0;
  for (const auto& item : values.items()) {
    const json::json_pointer path(item.key());
    if (unchecked.contains(path.back()) || item.key().starts_with("/seen")) continue;
    if (path.back() == "pods" && right.reason.dump().contains("metric-ratio")) continue;
    StatedReason wrong = right;
    wrong.reason[path] =
        item.value().is_number() ? json(item.value().get<int>() + 7) : json(item.value().get<std::string>() + "x");
    CHECK_MESSAGE(!checker.check(wrong).empty(), item.key(), " of ", right.reason.dump());
    ++mutants;
  }
  return mutants;
}

TEST_CASE("every reason in the built-in scenarios fits the objects that its author saw, and a wrong one is caught") {
  std::map<std::string, int> rules;
  int reasons = 0, mutants = 0;
  for (const auto& path : tested_scenario_files()) {
    Scenario scenario = load_scenario(path).value();
    scenario.comes_to_rest = false;
    for (int seed = 1; scenario.runs_in_virtual_time && seed <= effort(2, 8); ++seed) {
      INFO(scenario.name, ", seed ", seed);
      ReasonChecker checker(scenario.node_pools);
      std::vector<FlowEvent> events;
      VirtualRunOptions options{.seed = static_cast<std::uint64_t>(seed),
                                .draws_faults = seed > 1,
                                .commit_observer = &checker,
                                .has_checkers = false,
                                .detail = Detail::kSteps};
      if (seed > 1) options.shuffle_seed = seed;
      options.spectator.on_event = [&events](const FlowEvent& event) { events.push_back(event); };
      CHECK(run_in_virtual_time(scenario, options).message == "");
      std::vector<std::string> problems;
      for (const auto& stated : checker.collect(events, problems)) {
        ++reasons;
        const std::string problem = checker.check(stated);
        if (!problem.empty()) problems.push_back(problem);
        if (problem.empty() && ++rules[stated.reason["rule"]] <= 10)
          mutants += check_mutants_are_caught(checker, stated);
      }
      for (const auto& problem : problems) FAIL_CHECK(problem);
    }
  }
  MESSAGE(reasons, " reasons of ", rules.size(), " rules; ", mutants, " mutants");
  for (const char* rule :
       {"availability", "waits-rollout", "next-ordinal", "waits-back-off", "metric-ratio", "toleration-ended",
        "owner-gone", "provisioned", "probe-threshold", "restart-policy", "exit-code"})
    CHECK_MESSAGE(rules.contains(rule), std::string(rule));
}

TEST_CASE("a reason is ASCII, and has words only if it is complete") {
  const auto words = [](const api::Reason& reason) { return reason_in_words(json::parse(reason.text())); };
  CHECK(api::Reason("a").with("b", "\r\n\xff\x7f").with("c", "").text() == R"({"rule":"a","b":"\r\n\ufffd\u007f"})");
  CHECK(words(api::Reason("deployment-size").with("wants", 1)) == "the Deployment wants 1 pod");
  CHECK(words(api::Reason("exit-code").with("code", 2).with("log", "{code}")) ==
        "its process exits with code 2; its log says: {code}");
  CHECK(words(api::Reason("deployment-size")).empty());
  CHECK(words(api::Reason("made-up")).empty());
}

}  // namespace
}  // namespace kubeloop::simulator
