// Tests that the components give right reasons in all built-in scenarios, and that the checker finds wrong ones.
// The same runs show how often the API server infers the right cause of a write.
#include <doctest/doctest.h>
#include <fmt/ranges.h>

#include "clusters/flow/reason_words.hpp"
#include "clusters/flow/rules/rule_words.hpp"
#include "libs/api/reason.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/field_checker.hpp"
#include "tests/simulation/inference_score.hpp"
#include "tests/simulation/reason_checker.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Whether the checker promises to confirm the value at this place in a reason.
bool is_confirmed(const json& reason, const json::json_pointer& path) {
  // No object has these, or a formula hides a small change of them.
  const std::set<std::string> unchecked = {"rule", "key",   "log",     "answer",  "message",
                                           "but",  "value", "assumed", "command", "args"};
  const std::string text = path.to_string();
  if (text.contains("/fields/")) return path.back() == "value";
  if (text.contains("/candidates/")) return path.parent_pointer().back() == "objects";
  if (unchecked.contains(path.back()) || text.starts_with("/seen")) return false;
  if (path.back() == "pods" && reason.dump().contains("metric-ratio")) return false;
  return ReasonChecker::knows(reason.at(path.parent_pointer()).value("rule", ""));
}

void add_unknown_rules(const json& reason, std::set<std::string>& rules) {
  const json values = reason.flatten();
  for (const auto& item : values.items()) {
    if (item.key().ends_with("/rule") && !ReasonChecker::knows(item.value().get<std::string>()))
      rules.insert(item.value().get<std::string>());
  }
}

// Changes each value in turn. Returns the number of mutants.
int check_mutants_are_caught(const ReasonChecker& checker, const StatedReason& right) {
  const json values = right.reason.flatten();
  int mutants = 0;
  for (const auto& item : values.items()) {
    const json::json_pointer path(item.key());
    if (!is_confirmed(right.reason, path)) continue;
    StatedReason wrong = right;
    const json& value = item.value();
    const bool is_count = value.is_number() && !item.key().contains("/fields/");  // a field may have had that one too
    wrong.reason[path] = is_count ? json(value.get<std::int64_t>() + 7)
                                  : json((value.is_string() ? value.get<std::string>() : value.dump()) + "x");
    CHECK_MESSAGE(!checker.check(wrong).empty(), item.key(), " of ", right.reason.dump());
    ++mutants;
  }
  return mutants;
}

TEST_CASE("every reason in the built-in scenarios fits the objects that its author saw, and a wrong one is caught") {
  std::map<std::string, int> rules;
  std::set<std::string> unknown_rules;
  int reasons = 0, decisions = 0, mutants = 0;
  InferenceScore inferred;
  const auto paths = tested_scenario_files();
  const auto also_under_faults = sample_of(paths, 3);
  for (const auto& path : paths) {
    const int seeds = std::ranges::contains(also_under_faults, path) ? effort(2, 8) : 1;
    Scenario scenario = load_scenario(path).value();
    scenario.comes_to_rest = false;
    for (int seed = 1; scenario.runs_in_virtual_time && seed <= seeds; ++seed) {
      INFO(scenario.name, ", seed ", seed);
      ReasonChecker checker(scenario.node_pools);
      LineageRecord lineages(checker);
      std::vector<FlowEvent> events;
      VirtualRunOptions options{.seed = static_cast<std::uint64_t>(seed),
                                .draws_faults = seed > 1,
                                .commit_observer = &lineages,
                                .has_checkers = false,
                                .detail = Detail::kSteps};
      if (seed > 1) options.shuffle_seed = seed;
      options.spectator.on_event = [&events](const FlowEvent& event) { events.push_back(event); };
      CHECK(run_in_virtual_time(scenario, options).message == "");
      if (seed == 1) score_inference(events, lineages, inferred);
      std::vector<std::string> problems;
      for (const auto& stated : checker.collect(events, problems)) {
        ++(stated.is_decision ? decisions : reasons);
        add_unknown_rules(stated.reason, unknown_rules);
        const std::string problem = checker.check(stated);
        if (!problem.empty()) problems.push_back(problem);
        if (problem.empty() && ++rules[stated.reason["rule"]] <= 10)
          mutants += check_mutants_are_caught(checker, stated);
      }
      for (const auto& problem : problems) FAIL_CHECK(problem);
    }
  }
  MESSAGE(reasons, " reasons and ", decisions, " decisions of ", rules.size(), " rules; ", mutants, " mutants");
  MESSAGE(fmt::format("of {} rules, only the fields and the candidates are checked: {}", unknown_rules.size(),
                      fmt::join(unknown_rules, " ")));
  MESSAGE(inferred.right, " of ", inferred.writes, " inferred causes are right");
  CHECK(inferred.writes > 1000);
  CHECK(inferred.right * 10 >= inferred.writes * 9);
  CHECK(decisions > 0);
  for (const char* rule :
       {"availability", "waits-rollout", "next-ordinal", "waits-back-off", "metric-ratio", "toleration-ended",
        "owner-gone", "provisioned", "probe-threshold", "restart-policy", "exit-code"})
    CHECK_MESSAGE(rules.contains(rule), std::string(rule));
}

TEST_CASE("the path of a field names an element by its key, its index or its name") {
  const json pod = json::parse(R"({"metadata": {"labels": {"a.io/b": "c"}},
                                   "spec": {"containers": [{"name": "main", "image": "nginx"}]}})");
  CHECK(value_at_field(pod, "metadata.labels[a.io/b]") == "c");
  CHECK(value_at_field(pod, "spec.containers[main].image") == "nginx");
  CHECK(value_at_field(pod, "spec.containers[0].image") == "nginx");
  CHECK(value_at_field(pod, "spec.containers[1].image").is_null());
  CHECK(value_at_field(pod, "spec.nodeName").is_null());
}

TEST_CASE("no two rules have one name") {
  std::set<std::string_view> names;
  for (const auto table : {workload_rules(), resource_rules(), kubelet_rules(), request_rules()}) {
    for (const RuleWords& row : table) CHECK_MESSAGE(names.insert(row.rule).second, row.rule);
  }
}

TEST_CASE("the fields and candidates that the words of a rule leave out are added to them") {
  api::Candidates nodes;
  for (const char* node : {"nodes/a", "nodes/b"})
    nodes.add(node, api::Reason("made-up").field("spec.unschedulable", true));
  const auto reason = api::Reason("made-up").field("spec.template.spec.containers[x].image", "nginx").among(nodes);
  const DecisionWords words = decision_in_words("waits", json::parse(reason.text()), "the pod web", "web");
  CHECK(words.predicate == "waits on the pod web, by the rule made-up");
  CHECK(words.because == "image is nginx; it has looked at a and b (unschedulable is true)");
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
