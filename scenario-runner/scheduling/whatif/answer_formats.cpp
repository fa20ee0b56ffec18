// Writes the answer of `kubeloop whatif` as text or JSON. Declared in whatif.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <span>

#include "scenario-runner/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {
namespace {

using Origin = PodFate::Origin;

std::string number_of(std::size_t count, std::string_view thing) {
  return fmt::format("{} {}{}", count, thing, count == 1 ? "" : "s");
}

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

std::string fate_text(const std::string& key, const PodFate& fate) {
  const std::string from = fate.origin == Origin::kNew ? "new" : fate.from;
  std::string text =
      fmt::format("{}: {} -> {}", key, from.empty() ? "Pending" : from, fate.to.empty() ? "no node" : fate.to);
  if (fate.origin == Origin::kEvicted) text += " (evicted)";
  if (!fate.victims.empty()) text += fmt::format(", evicts {}", fmt::join(fate.victims, ", "));
  return fate.to.empty() ? text + "\n    " + fate.why : text;
}

std::string objection_text(const BudgetObjection& one) {
  return fmt::format("{} {} the drain: {} of its pods must be evicted, and it allows {} at a time", one.budget,
                     one.blocks ? "blocks" : "slows", one.leaving, one.allowed);
}

// The worst first.
std::vector<std::string> availability_lines(const WhatIfAnswer& answer) {
  std::multimap<double, std::string> by_share;
  for (const auto& [name, one] : answer.workloads) {
    by_share.emplace(
        one.before == 0 ? 1 : static_cast<double>(one.lowest) / static_cast<double>(one.before),
        fmt::format("{}: {} before, minimum {}, {} of {} after", name, one.before, one.lowest, one.after, one.wanted));
  }
  const auto lines = std::views::values(by_share);
  return {lines.begin(), lines.end()};
}

std::vector<std::string> removed_names(const WhatIfAnswer& answer) {
  const auto names = std::views::keys(answer.removed);
  return {names.begin(), names.end()};
}

std::string section_text(const std::string& heading, std::span<const std::string> lines, std::size_t limit) {
  if (lines.empty()) return "";
  const std::size_t shown = std::min(lines.size(), limit);
  const std::string rest =
      shown < lines.size() ? fmt::format("  and {} more; --all lists them\n", lines.size() - shown) : "";
  return fmt::format("{}:\n  {}\n{}", heading, fmt::join(lines.first(shown), "\n  "), rest);
}

std::string nodes_line(const char* what, std::span<const std::string> nodes, std::size_t limit) {
  if (nodes.empty()) return "";
  return fmt::format("  {}: {}{}\n", what, fmt::join(nodes.first(std::min(nodes.size(), limit)), ", "),
                     nodes.size() > limit ? fmt::format(" and {} more", nodes.size() - limit) : "");
}

}  // namespace

std::string what_if_text(const WhatIfAnswer& answer, std::size_t limit) {
  std::vector<std::string> placed, lost, as_before, objections;
  for (const auto& [key, fate] : answer.pods) {
    auto& without_node = fate.origin == Origin::kPending ? as_before : lost;
    (fate.to.empty() ? without_node : placed).push_back(fate_text(key, fate));
  }
  objections.reserve(answer.budgets.size());
  for (const auto& one : answer.budgets) objections.push_back(objection_text(one));
  std::string text = answer.played.empty() ? "" : fmt::format("simulated: {}\n", fmt::join(answer.played, "; then "));
  text += fmt::format("nodes: {} -> {}\n", answer.nodes_before, answer.nodes_after());
  text += nodes_line("added", answer.added, limit) + nodes_line("removed", removed_names(answer), limit) +
          nodes_line("not needed", answer.spare, limit);
  text += section_text("nodes that cannot be drained", answer.needed, limit);
  text += section_text("Ready pods", availability_lines(answer), limit);
  text += section_text("scheduled, " + number_of(placed.size(), "pod"), placed, limit);
  text += section_text("Pending or lost, " + number_of(lost.size(), "pod"), lost, limit);
  text += section_text("Pending as before, " + number_of(as_before.size(), "pod"), as_before, limit);
  text += section_text("rejected by the API server", answer.refusals, limit);
  text += section_text("PDBs", objections, limit);
  text += section_text("not tested", answer.notes, limit);
  text += section_text("problems", answer.problems, answer.failures.empty() ? limit : SIZE_MAX);
  if (answer.depends_on_chance())
    return text + fmt::format("FLAKY: {} of {} runs failed; they differ only in tie-breaks and timing.\n",
                              answer.plays - answer.good_plays, answer.plays);
  const auto loses_pods = [](const auto& one) { return one.second.lowest < one.second.before; };
  const bool is_still =
      answer.pods.empty() && answer.failures.empty() && std::ranges::none_of(answer.workloads, loses_pods);
  if (answer.is_fine())
    return text + (is_still ? "PASS: no pod has to move.\n" : "PASS: no workload is left with fewer pods.\n");
  return text + "FAIL: " + number_of(answer.problems.size(), "problem") + ", listed above.\n";
}

nlohmann::ordered_json what_if_json(const WhatIfAnswer& answer) {
  using nlohmann::ordered_json;
  ordered_json all = {{"format", 1}, {"works", answer.is_fine()}};
  if (!answer.failed_kind.empty()) all[answer.failed_kind] = answer.failed_name;
  all["dependsOnChance"] = answer.depends_on_chance();
  all["plays"] = {{"all", answer.plays}, {"good", answer.good_plays}};
  all["played"] = answer.played;
  all["problems"] = answer.problems;
  all["nodes"] = {{"before", answer.nodes_before},
                  {"after", answer.nodes_after()},
                  {"added", answer.added},
                  {"removed", removed_names(answer)},
                  {"notNeeded", answer.spare}};
  const auto node_or_null = [](const std::string& node) { return node.empty() ? ordered_json() : ordered_json(node); };
  for (const char* list : {"workloads", "pods", "budgets"}) all[list] = ordered_json::array();
  all["nodes"]["removal"] = ordered_json::object();
  for (const auto& [name, removal] : answer.removed)
    all["nodes"]["removal"][name] = kRemovalNames.at(std::to_underlying(removal));
  for (const auto& [name, one] : answer.workloads) {
    all["workloads"].push_back({{"workload", name},
                                {"before", one.before},
                                {"lowest", one.lowest},
                                {"after", one.after},
                                {"wanted", one.wanted}});
  }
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
  for (const auto& one : answer.failures) all["each"].push_back(what_if_json(one));
  return all;
}

}  // namespace kubeloop::simulator
