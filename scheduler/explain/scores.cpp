// Says why the chosen node has won: the scores of all feasible nodes, those that scored alike together, and the plugins
// that make the difference to the next best.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scheduler/explain/explanation.hpp"

namespace kubeloop::scheduler {
namespace {

// Nodes with the same scores from all plugins.
struct ScoreGroup {
  std::size_t row;
  std::vector<std::string> nodes;
};

// The best first, and the winner before all others.
std::vector<ScoreGroup> group_scores(const DecisionRecord& decision, const ScoreTable& table, const std::string& only) {
  const auto names = decision.scores.node_names();
  std::vector<std::size_t> rows;
  for (std::size_t row = 0; row < names.size(); ++row) {
    if (only.empty() || names[row] == only || names[row] == decision.node) rows.push_back(row);
  }
  std::ranges::stable_sort(rows, {},
                           [&](auto row) { return std::pair(-table.totals[row], names[row] != decision.node); });
  std::vector<ScoreGroup> groups;
  std::map<std::vector<std::int64_t>, std::size_t> positions;
  for (const std::size_t row : rows) {
    std::vector<std::int64_t> cells;
    for (std::size_t i = 0; i < table.columns.size(); ++i)
      cells.insert(cells.end(), {table.raw_score(row, i), table.score(row, i)});
    const auto [position, is_new] = positions.emplace(std::move(cells), groups.size());
    if (is_new) groups.push_back({row});
    groups[position->second].nodes.push_back(names[row]);
  }
  return groups;
}

// "NodeAffinity +200, NodeResourcesFit -25"
std::string score_differences(const ScoreTable& table, std::size_t winner, std::size_t other) {
  std::multimap<std::int64_t, std::string_view, std::greater<>> by_points;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    by_points.emplace((table.score(winner, i) - table.score(other, i)) * table.columns[i].weight,
                      table.columns[i].plugin);
  }
  by_points.erase(0);
  std::vector<std::string> parts;
  for (const auto& [points, plugin] : by_points) parts.push_back(fmt::format("{} {:+}", plugin, points));
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string why_without_scores(const DecisionRecord& decision) {
  if (decision.went_to_nominated_node) return "was nominated for the pod and fits, so no other node was tried";
  const bool is_only = decision.refused.size() + 1 >= decision.node_count || decision.other_nodes.is_rejected();
  return fmt::format("is the {} node that fits, so nothing was scored", is_only ? "only" : "first");
}

}  // namespace

void add_choice(nlohmann::json& document, const DecisionRecord& decision, const std::string& only) {
  const ScoreTable table = decision.scores.table();
  const auto groups = group_scores(decision, table, only);
  if (groups.empty()) {
    document["why"] = fmt::format("{} {}.", decision.node, why_without_scores(decision));
    return;
  }
  const std::size_t winner = groups.front().row;
  std::vector<std::string> equals, sentences;
  const ScoreGroup* next = nullptr;
  for (const auto& group : groups) {
    auto plugins = nlohmann::json::array();
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      const auto [plugin, weight] = table.columns[i];
      const auto score = table.score(group.row, i);
      plugins.push_back({{"plugin", plugin},
                         {"weight", weight},
                         {"raw", table.raw_score(group.row, i)},
                         {"normalized", score},
                         {"weighted", score * weight}});
    }
    document["scores"].push_back({{"nodes", group.nodes}, {"total", table.totals[group.row]}, {"plugins", plugins}});
    const bool is_equal = table.totals[group.row] == table.totals[winner];
    if (is_equal) equals.insert(equals.end(), group.nodes.begin(), group.nodes.end());
    if (!is_equal && next == nullptr) next = &group;
  }
  if (equals.size() > 1) {
    document["equals"] = equals;
    sentences.push_back(fmt::format("{} nodes tie at {} points ({}); {} wins by search order.",
                                    equals.size(), table.totals[winner], some_of(equals), decision.node));
  }
  if (next != nullptr) {
    const auto margin = table.totals[winner] - table.totals[next->row];
    document["margin"] = margin;
    sentences.push_back(fmt::format("{} beats {} by {}: {}.", decision.node, some_of(next->nodes),
                                    counted(margin, "point"), score_differences(table, winner, next->row)));
  }
  if (sentences.empty()) sentences.push_back(decision.node + " has the highest total.");
  document["why"] = fmt::format("{}", fmt::join(sentences, "\n"));
}

}  // namespace kubeloop::scheduler
