// Writes the answer of `kubeloop whatif` as JSON or JUnit XML. Declared in answer.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <ranges>

#include "features/scheduling/regression/outcome.hpp"
#include "features/scheduling/whatif/answer.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::ordered_json;
using Origin = PodFate::Origin;

const char* origin_word(Origin origin) {
  switch (origin) {
    case Origin::kRemovedNode:
      return "displaced";
    case Origin::kNew:
      return "new";
    case Origin::kEvicted:
      return "evicted";
    case Origin::kPending:
      break;
  }
  return "pending";
}

std::vector<std::string> removed_names(const WhatIfAnswer& answer) {
  const auto names = std::views::keys(answer.removed);
  return {names.begin(), names.end()};
}

// `key` is "workload" or "service".
ordered_json availability_json(const std::map<std::string, Availability>& all, std::string_view key) {
  ordered_json list = ordered_json::array();
  for (const auto& [name, one] : all) {
    ordered_json entry = {{key, name}, {"before", one.before}, {"lowest", one.lowest}, {"after", one.after}};
    if (key == "workload") entry.update({{"wanted", one.wanted}, {"pending", one.pending}, {"missing", one.missing}});
    entry["downtimeSeconds"] = to_thousandths(one.down.seconds());
    entry["staysDown"] = one.down.lasts;
    entry["belowPdbSeconds"] = to_thousandths(one.below_budget.seconds());
    entry["staysBelowPdb"] = one.below_budget.lasts;
    if (one.below_budget) entry["pdb"] = one.budget;
    ordered_json& timeline = entry["timeline"] = ordered_json::array();
    for (const auto& [second, ready] : one.timeline) timeline.push_back({to_thousandths(second), ready});
    list.push_back(std::move(entry));
  }
  return list;
}

ordered_json scaling_json(const WhatIfAnswer& answer) {
  ordered_json nodes = ordered_json::array();
  for (const auto& one : answer.scaled)
    nodes.push_back({{"node", one.name}, {"pool", one.pool}, {"zone", one.zone}, {"second", to_tenths(one.second)}});
  return {{"notSimulated", answer.autoscaler.empty() ? ordered_json() : ordered_json(answer.autoscaler)},
          {"added", nodes},
          {"waitSeconds", to_tenths(answer.longest_wait)},
          {"costPerHour", answer.cost() < 0 ? ordered_json() : ordered_json(to_thousandths(answer.cost()))}};
}

ordered_json weaknesses_json(const WhatIfAnswer& answer) {
  constexpr std::array kStandings = {"fails", "warning", "tolerated", "accepted", "as before"};
  ordered_json list = ordered_json::array();
  for (const auto& one : answer.weaknesses) {
    if (one.is_repetition) continue;
    list.push_back({{"object", one.object},
                    {"standing", kStandings.at(std::to_underlying(one.standing))},
                    {"metric", one.metric},
                    {"effect", one.text},
                    {"cause", one.cause.title},
                    {"field", one.cause.field},
                    {"remedy", one.cause.remedy}});
  }
  return list;
}

std::vector<std::string> problems_with_causes(const WhatIfAnswer& answer) {
  std::vector<std::string> lines = answer.problems;
  for (const auto& one : answer.weaknesses) {
    if (one.standing != Standing::kFails || one.is_repetition || one.cause.title.empty()) continue;
    lines.push_back(fmt::format("{}: cause: {}; field: {}; remedy: {}", one.object, one.cause.title, one.cause.field,
                                one.cause.remedy));
  }
  return lines;
}

JunitCase junit_case_of(std::string name, const std::vector<std::string>& grounds) {
  return {.name = std::move(name),
          .verdict = grounds.empty() ? Verdict::kPassed : Verdict::kAssertion,
          .message = fmt::format("{}", fmt::join(grounds, "\n"))};
}

}  // namespace

std::string what_if_junit(const WhatIfAnswer& answer) {
  std::vector<JunitCase> cases;
  // Single failures are tried only if the change works; their problems are among its own.
  cases.push_back(
      junit_case_of(answer.played.empty() ? "the change" : fmt::format("{}", fmt::join(answer.played, "; then ")),
                    answer.failures.empty() ? problems_with_causes(answer) : std::vector<std::string>()));
  for (const auto& one : answer.failures) {
    const std::string name = fmt::format("without the {} {}", one.failed_kind, one.failed_name);
    cases.push_back(junit_case_of(name, problems_with_causes(one)));
  }
  for (const auto& note : answer.notes) cases.push_back({.name = note, .message = "not tested", .is_skipped = true});
  return to_junit(answer.judgement(), {{"whatif", cases}});
}

ordered_json what_if_json(const WhatIfAnswer& answer) {
  ordered_json all = {{"format", 1}, {"works", answer.passes()}, {"verdict", to_lower(what_if_verdict(answer).first)}};
  if (answer.failed_kind.empty()) add_judgement(all, answer.judgement());
  if (!answer.failed_kind.empty()) all[answer.failed_kind] = answer.failed_name;
  all["dependsOnChance"] = answer.depends_on_chance();
  all["plays"] = {{"all", answer.plays}, {"good", answer.good_plays}};
  all["played"] = answer.played;
  all["problems"] = answer.problems;
  all["accepted"] = answer.accepted;
  all["notSimulated"] = answer.unknowns;
  all["nodes"] = {{"before", answer.nodes_before}, {"after", answer.nodes_after()},    {"added", answer.added},
                  {"copiedFrom", answer.models},   {"removed", removed_names(answer)}, {"notNeeded", answer.spare}};
  const auto node_or_null = [](const std::string& node) { return node.empty() ? ordered_json() : ordered_json(node); };
  all["autoscaler"] = scaling_json(answer);
  all["workloads"] = availability_json(answer.workloads, "workload");
  all["services"] = availability_json(answer.services, "service");
  for (const char* list : {"pods", "budgets"}) all[list] = ordered_json::array();
  all["nodes"]["removal"] = ordered_json::object();
  for (const auto& [name, removal] : answer.removed)
    all["nodes"]["removal"][name] = kRemovalNames.at(std::to_underlying(removal));
  for (const auto& [key, fate] : answer.pods) {
    ordered_json pod = {{"pod", key},
                        {"origin", origin_word(fate.origin)},
                        {"from", node_or_null(fate.from)},
                        {"to", node_or_null(fate.to)},
                        {"hasController", fate.has_controller}};
    if (fate.to.empty()) pod["why"] = fate.why;
    if (!fate.victims.empty()) pod["victims"] = fate.victims;
    all["pods"].push_back(std::move(pod));
  }
  for (const auto& one : answer.budgets) {
    all["budgets"].push_back(
        {{"budget", one.budget}, {"leaving", one.leaving}, {"allowed", one.allowed}, {"blocks", one.blocks}});
  }
  all["refused"] = answer.refusals;
  all["notTested"] = answer.notes;
  all["weaknesses"] = weaknesses_json(answer);
  if (answer.failed_kind.empty()) all["noLongerNeeded"] = ordered_json::array();
  for (const auto& entry : answer.obsolete_entries)
    all["noLongerNeeded"].push_back({{"object", entry.object}, {"when", entry.when}, {"metric", entry.metric}});
  for (const auto& one : answer.failures) all["each"].push_back(what_if_json(one));
  return all;
}

}  // namespace kubeloop::simulator
