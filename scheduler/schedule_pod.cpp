// Makes one scheduling decision: filters the nodes, scores those that remain, and picks the best. In a large cluster it
// stops filtering when it has found enough nodes, and the next decision continues from there.
#include "scheduler/schedule_pod.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "scheduler/extenders/extender_round.hpp"
#include "scheduler/run_plugins.hpp"

namespace kubeloop::scheduler {
namespace {

using Code = PluginStatus::Code;
using Feasible = std::vector<const NodeInfo*>;

// Which of the `best` totals rises to position `at` when a binary heap is built bottom-up: a parent stays unless a
// child is higher, and the left child wins a tie.
std::optional<std::size_t> heap_root(const std::vector<std::int64_t>& totals, std::int64_t best, std::size_t at) {
  if (at >= totals.size()) return std::nullopt;
  if (totals[at] == best) return at;
  const auto left = heap_root(totals, best, 2 * at + 1);
  return left ? left : heap_root(totals, best, 2 * at + 2);
}

// The state of one decision. Steps that return bool return false if they have ended it.
class Decision {
 public:
  Decision(const Profile& profile, const Snapshot& snapshot, const PodInfo& pod, Rng& rng, std::size_t start,
           ExtenderRound* extenders)
      : profile_(profile),
        snapshot_(snapshot),
        pod_(pod),
        rng_(rng),
        start_(start),
        extenders_(extenders),
        filters_(profile, snapshot, pod, verdict_.state) {
    verdict_.node_count = snapshot.nodes.size();
    verdict_.next_start = start;
  }

  Verdict run() {
    if (snapshot_.nodes.empty()) {
      verdict_.is_nomination_cleared = true;
      reject("no nodes available to schedule pods");
      return std::move(verdict_);
    }
    if (find_feasible()) {
      verdict_.feasible_count = feasible_.size();
      if (feasible_.empty()) {
        explain_failure();
      } else if (feasible_.size() == 1 || score()) {
        select();
      }
    }
    return std::move(verdict_);
  }

 private:
  void reject(std::string message) {
    verdict_.outcome = Verdict::Outcome::kUnschedulable;
    verdict_.message = std::move(message);
  }

  bool fail(std::string message) {
    verdict_.outcome = Verdict::Outcome::kError;
    verdict_.message = std::move(message);
    verdict_.is_nomination_cleared = true;
    return false;
  }

  bool find_feasible() {
    auto& diagnosis = verdict_.diagnosis;
    auto status = filters_.pre_filter();
    diagnosis.unschedulable_plugins = filters_.narrowing_plugins();
    if (status.is_rejected()) {
      diagnosis.add_rejector(status);
      diagnosis.pre_filter_message = status.message();
      diagnosis.absent_nodes = std::move(status);
      return true;
    }
    if (!status.is_success()) return fail(status.message());
    if (try_nominated_node()) return verdict_.message.empty();
    const auto& narrowed = filters_.narrowed_nodes();
    return (narrowed ? search(named_nodes(*narrowed)) : search(snapshot_.nodes)) && filter_by_extenders(false);
  }

  bool filter_by_extenders(bool is_nominated) {
    if (extenders_ == nullptr) return true;
    std::vector<NodeVerdict> refused;
    const auto status = extenders_->filter(feasible_, is_nominated, refused);
    for (auto& one : refused) note_rejection(*one.node, std::move(one.status));
    return status.is_success() || fail(status.message());
  }

  // Returns true if this ends the search: the nominated node is feasible (and then the only candidate), or a filter
  // failed.
  bool try_nominated_node() {
    const auto* node = snapshot_.find(pod_.pod->status.nominatedNodeName);
    if (node == nullptr) return false;
    auto status = filters_.filter(*node);
    if (status.is_success()) {
      feasible_.push_back(node);
      return !filter_by_extenders(true) || !feasible_.empty();
    }
    if (!status.is_rejected()) return !fail(status.message());
    note_rejection(*node, std::move(status));
    return false;
  }

  Feasible named_nodes(const std::set<std::string>& names) {
    Feasible nodes;
    for (const auto& name : names) {
      if (const auto* node = snapshot_.find(name)) nodes.push_back(node);
    }
    auto text = fmt::format("node(s) didn't satisfy plugin(s) {}", bracketed(filters_.narrowing_plugins()));
    verdict_.diagnosis.absent_nodes = PluginStatus::unresolvable(std::move(text));
    return nodes;
  }

  bool search(const Feasible& nodes) {
    const bool wants_choice = !profile_.score.empty() || (extenders_ && extenders_->wants_choice());
    const std::size_t wanted = wants_choice ? nodes_to_find(nodes.size(), profile_.percentage_of_nodes) : 1;
    bool is_ok = true;
    feasible_.reserve(wanted);
    std::size_t next = nodes.empty() ? 0 : start_ % nodes.size();
    for (std::size_t i = 0; i < nodes.size() && is_ok; ++i) {
      const NodeInfo& node = *nodes[next];
      if (++next == nodes.size()) next = 0;
      auto status = filters_.filter(node);
      if (status.is_success()) {
        if (feasible_.size() == wanted) break;
        feasible_.push_back(&node);
      } else if (status.is_rejected()) {
        note_rejection(node, std::move(status));
      } else {
        is_ok = fail(status.message());
      }
    }
    const std::size_t processed = feasible_.size() + verdict_.diagnosis.nodes.size();
    verdict_.next_start = (start_ + processed) % snapshot_.nodes.size();
    return is_ok;
  }

  // The nominated node may be filtered twice: it keeps its position and takes the later status.
  void note_rejection(const NodeInfo& node, PluginStatus&& status) {
    auto& diagnosis = verdict_.diagnosis;
    if (diagnosis.nodes.empty()) diagnosis.nodes.reserve(snapshot_.nodes.size());
    if (diagnosis.nodes.empty() || !status.is_copy_of(diagnosis.nodes.back().status)) diagnosis.add_rejector(status);
    bool is_first_nominated = !diagnosis.nodes.empty() && diagnosis.nodes.front().node == &node;
    if (is_first_nominated) {
      diagnosis.nodes.front().status = std::move(status);
    } else {
      diagnosis.nodes.emplace_back(&node, std::move(status));
    }
  }

  void explain_failure() {
    auto& diagnosis = verdict_.diagnosis;
    const std::function<PluginStatus(const NodeInfo&)> run_filters = [this](const NodeInfo& node) {
      return filters_.filter(node);
    };
    PostFilterInput input{verdict_.state, pod_, snapshot_, diagnosis, run_filters, rng_};
    if (extenders_) input.review = [this](auto& candidates) { return extenders_->review(candidates); };
    PluginStatus summary;
    for (const auto& entry : profile_.post_filter) {
      auto result = entry.point->post_filter(input);
      verdict_.is_nomination_cleared = verdict_.is_nomination_cleared || result.is_nomination_cleared;
      verdict_.preemption = std::move(result.preemption);
      diagnosis.unschedulable_plugins.merge(result.requeue_plugins);
      std::ranges::move(result.writes, std::back_inserter(verdict_.writes));
      auto& status = result.status;
      // The reasons of rejections are collected; any other status replaces them and ends the loop.
      if (status.code != Code::kUnschedulable) {
        summary = std::move(status);
        break;
      }
      for (const auto& reason : status.reasons) summary.reasons.push_back(reason);
    }
    diagnosis.post_filter_message = summary.message();
    reject(fit_error_text(diagnosis, snapshot_.nodes.size()));
  }

  bool pre_score(std::vector<bool>& is_skipped) {
    for (const auto& entry : profile_.pre_score) {
      auto status = entry.point->pre_score(verdict_.state, ScoreInput{pod_, feasible_, snapshot_});
      if (status.is_skip()) {
        is_skipped[entry.index] = true;
      } else if (!status.is_success()) {
        return fail(fmt::format("running PreScore plugin \"{}\": {}", entry.plugin->name(), status.message()));
      }
    }
    return true;
  }

  bool score() {
    std::vector<bool> is_skipped(profile_.plugin_count(), false);
    if (!pre_score(is_skipped)) return false;
    auto& table = verdict_.scores;
    std::vector<const ScorePlugin*> points;
    for (const auto& entry : profile_.score) {
      if (is_skipped[entry.index]) continue;
      table.columns.push_back({entry.plugin->name(), entry.weight});
      points.push_back(entry.point);
    }
    table.nodes = feasible_;
    table.scores.resize(feasible_.size() * points.size());
    table.raw_scores.reserve(table.scores.size());
    table.totals.assign(feasible_.size(), 0);
    for (std::size_t column = 0; column < points.size(); ++column) {
      if (!score_column(*points[column], column)) return false;
    }
    const auto status = extenders_ ? extenders_->score(table) : PluginStatus::success();
    return status.is_success() || fail(status.message());
  }

  bool score_column(const ScorePlugin& point, std::size_t column) {
    auto& table = verdict_.scores;
    const auto [plugin, weight] = table.columns[column];
    const auto scores = std::span(table.scores).subspan(column * feasible_.size(), feasible_.size());
    const auto status = point.score(verdict_.state, ScoreInput{pod_, feasible_, snapshot_}, scores);
    if (!status.is_success()) {
      return fail(fmt::format("running Score plugins: plugin \"{}\" failed with: {}", plugin, status.message()));
    }
    table.raw_scores.insert(table.raw_scores.end(), scores.begin(), scores.end());
    point.normalize(verdict_.state, scores);
    for (std::size_t i = 0; i < scores.size(); ++i) {
      if (scores[i] < 0 || scores[i] > kMaxNodeScore) {
        return fail(
            fmt::format("applying score defaultWeights on Score plugins: plugin \"{}\" returns an invalid score {}, "
                        "it should in the range of [0, {}] after normalizing",
                        plugin, scores[i], kMaxNodeScore));
      }
      table.totals[i] += scores[i] * weight;
    }
    return true;
  }

  void select() {
    verdict_.outcome = Verdict::Outcome::kScheduled;
    const auto& totals = verdict_.scores.totals;
    if (totals.empty()) {
      verdict_.node = feasible_.front()->name;
      return;
    }
    const std::int64_t best = std::ranges::max(totals);
    verdict_.node = feasible_[*heap_root(totals, best, 0)]->name;
  }

  const Profile& profile_;
  const Snapshot& snapshot_;
  const PodInfo& pod_;
  Rng& rng_;
  std::size_t start_;
  ExtenderRound* extenders_;
  Verdict verdict_;
  FilterRun filters_;
  Feasible feasible_;
};

}  // namespace

std::vector<std::string> Verdict::tied() const {
  std::vector<std::string> names;
  const auto best = std::ranges::max_element(scores.totals);
  for (std::size_t i = 0; i < scores.totals.size(); ++i) {
    if (scores.totals[i] == *best) names.push_back(scores.nodes[i]->name);
  }
  if (outcome != Outcome::kScheduled || names.size() < 2) names.clear();
  return names;
}

std::size_t nodes_to_find(std::size_t node_count, int percentage) {
  constexpr std::size_t kMinimum = 100;
  if (node_count < kMinimum) return node_count;
  auto share = static_cast<std::int64_t>(percentage);
  if (share == 0) share = std::max<std::int64_t>(5, 50 - static_cast<std::int64_t>(node_count) / 125);
  return std::max(kMinimum, node_count * static_cast<std::size_t>(share) / 100);
}

Verdict schedule_pod(const Profile& profile, const Snapshot& snapshot, const PodInfo& pod, Rng& rng, std::size_t start,
                     ExtenderRound* extenders) {
  return Decision(profile, snapshot, pod, rng, start, extenders).run();
}

}  // namespace kubeloop::scheduler
