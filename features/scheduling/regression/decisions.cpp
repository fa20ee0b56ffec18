// Names pods, and copies from a verdict what a recording keeps.
#include "features/scheduling/regression/decisions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "libs/base/text.hpp"
#include "scheduler/devices/pod_devices.hpp"

namespace kubeloop::simulator {
namespace {

// The rows of the table that a recording keeps.
std::vector<std::size_t> kept_rows(const scheduler::Verdict& verdict, const std::string& rival) {
  const auto& table = verdict.scores;
  std::vector<std::size_t> rows;
  if (table.totals.size() != table.nodes.size() || table.nodes.empty()) return rows;
  const std::int64_t best = std::ranges::max(table.totals);
  std::optional<std::size_t> second;
  bool has_winner = false;
  for (std::size_t row = 0; row < table.nodes.size(); ++row) {
    // Comparing names takes longer than comparing totals.
    const bool is_winner = !has_winner && table.totals[row] == best && table.nodes[row]->name == verdict.node;
    has_winner = has_winner || is_winner;
    if (is_winner || verdict.node_count <= kMaxFullyRated || (!rival.empty() && table.nodes[row]->name == rival)) {
      rows.push_back(row);
    }
    if (!is_winner && (!second || table.totals[row] > table.totals[*second])) second = row;
  }
  if (second && std::ranges::count(rows, *second) == 0) rows.push_back(*second);
  return rows;
}

void rate_scored_nodes(PodDecision& decision, const scheduler::Verdict& verdict, const std::string& rival) {
  const auto& table = verdict.scores;
  const auto rows = kept_rows(verdict, rival);
  if (rows.empty()) return;
  std::vector<std::pair<std::string_view, std::size_t>> columns;
  columns.reserve(table.columns.size());
  for (const auto& column : table.columns) columns.emplace_back(plugin_name(column.plugin), columns.size());
  std::ranges::sort(columns);
  decision.weights.reserve(columns.size());
  for (const auto& [plugin, column] : columns) decision.weights.emplace_back(plugin, table.columns[column].weight);
  for (const std::size_t row : rows) {
    NodeRating& rating = decision.nodes[table.nodes[row]->name];
    rating.total = table.totals[row];
    for (const auto& [plugin, column] : columns) {
      if (const auto score = table.score(row, column); score != 0) rating.scores.emplace_back(plugin, score);
    }
  }
}

void rate_refused_nodes(PodDecision& decision, const scheduler::Verdict& verdict, const std::string& rival) {
  if (verdict.node_count > kMaxFullyRated && rival.empty()) return;
  for (const auto& [node, status] : verdict.diagnosis.nodes) {
    if (verdict.node_count > kMaxFullyRated && node->name != rival) continue;
    decision.nodes[node->name] = {std::string(status.plugin.empty() ? "an extender" : status.plugin), status.message()};
  }
}

// For a rival that was neither scored nor refused by a filter.
std::optional<NodeRating> rating_of_absent(const Choice& choice) {
  const scheduler::Verdict& verdict = *choice.verdict;
  if (choice.is_foreign) {
    if (!choice.tells_scores || verdict.node.empty()) return std::nullopt;
    return NodeRating{"a filter", "the program has not scored this node"};
  }
  if (const auto& absent = verdict.diagnosis.absent_nodes; !absent.reasons.empty()) {
    return NodeRating{std::string(absent.plugin.empty() ? "PreFilter" : absent.plugin), absent.message()};
  }
  if (verdict.feasible_count > 1 && verdict.feasible_count + verdict.diagnosis.nodes.size() < verdict.node_count) {
    return NodeRating{kNotExamined, "the search had found enough nodes before"};
  }
  return std::nullopt;
}

}  // namespace

std::string_view plugin_name(std::string_view name) {
  thread_local std::set<std::string, std::less<>> names;
  const auto known = names.find(name);
  return known != names.end() ? *known : *names.emplace(name).first;
}

std::size_t PodNames::number(const scheduler::PodInfo& pod) {
  const auto& metadata = pod.pod->metadata;
  const auto [entry, is_new] = numbers_.try_emplace(metadata.uid, names_.size());
  if (!is_new) return entry->second;
  // The pods of a StatefulSet have a generateName too, but a short ordinal after it.
  const bool is_random = !metadata.generateName.empty() && !metadata.labels.contains("apps.kubernetes.io/pod-index");
  const std::string name = is_random ? metadata.namespace_ + "/" + metadata.generateName : pod.key;
  const int use = ++uses_[name];
  names_.push_back(is_random || use > 1 ? fmt::format("{}#{}", name, use) : name);
  return entry->second;
}

const std::string& PodNames::name(const scheduler::PodInfo& pod) const {
  const auto known = numbers_.find(pod.uid());
  return known == numbers_.end() ? pod.key : names_[known->second];
}

Choice choice_of(scheduler::Verdict& verdict) {
  Choice choice{&verdict};
  if (verdict.node.empty()) return choice;
  const auto* claims = verdict.state.find<scheduler::PodDevices>();
  if (claims != nullptr && claims->has_claims() && verdict.state.find<scheduler::DevicePlan>() == nullptr) {
    if (auto plan = claims->plan_on(verdict.node)) verdict.state.put(std::move(*plan));
  }
  if (const auto* plan = verdict.state.find<scheduler::DevicePlan>()) {
    for (const auto& step : plan->steps) {
      for (const auto& one : step.allocation.devices.results) choice.devices.push_back(one.request + "=" + one.id());
    }
  }
  return choice;
}

PodDecision describe_choice(const Choice& choice, const scheduler::PodInfo& pod, const PodNames& names,
                            const std::string& rival) {
  const scheduler::Verdict& verdict = *choice.verdict;
  PodDecision decision{names.name(pod), verdict.node, verdict.message};
  decision.devices = choice.devices;
  if (const auto* preemption = verdict.preemption.chosen()) {
    for (const auto& victim : preemption->victims) decision.victims.insert(names.name(*victim));
  }
  rate_scored_nodes(decision, verdict, rival);
  rate_refused_nodes(decision, verdict, rival);
  if (verdict.node_count > kMaxFullyRated) decision.ties = digest_of_ties(verdict);
  if (!verdict.node.empty()) decision.nodes[verdict.node];
  if (rival.empty() || decision.nodes.contains(rival)) return decision;
  if (auto rating = rating_of_absent(choice)) decision.nodes[rival] = std::move(*rating);
  return decision;
}

std::uint32_t digest_of_ties(const scheduler::Verdict& verdict) {
  const auto& table = verdict.scores;
  const std::int64_t best = table.totals.empty() ? 0 : std::ranges::max(table.totals);
  if (std::ranges::count(table.totals, best) < 3) return 0;
  std::uint64_t sum = 0;
  for (std::size_t row = 0; row < table.totals.size(); ++row) {
    if (table.totals[row] != best) continue;
    const std::uint64_t hash = fnv1a(table.nodes[row]->name);
    sum += hash * hash * hash;  // hashes of similar names are evenly spaced
  }
  return static_cast<std::uint32_t>(sum % UINT32_MAX) + 1;
}

}  // namespace kubeloop::simulator
