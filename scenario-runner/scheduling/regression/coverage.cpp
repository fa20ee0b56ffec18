// Counts pods and plugins, and says in words which of them had no part in a run.
#include "scenario-runner/scheduling/regression/coverage.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

std::string pods_text(std::size_t count) {
  return fmt::format("{} pod{}", count, count == 1 ? "" : "s");
}

std::set<std::string> scored_resource_names(const json& configuration) {
  std::set<std::string> names;
  for (const json& profile : member_of(configuration, "profiles")) {
    for (const json& plugin : member_of(profile, "pluginConfig")) {
      const json& args = member_of(plugin, "args");
      for (const json* owner : {&args, &member_of(args, "scoringStrategy")}) {
        for (const json& resource : member_of(*owner, "resources")) {
          if (const json& name = member_of(resource, "name"); name.is_string()) names.insert(name);
        }
      }
    }
  }
  return names;
}

}  // namespace

void Coverage::note_pod(const std::string& scheduler_name, bool has_node, bool is_pinned) {
  if (has_node && is_pinned) {
    ++pinned_;
  } else {
    ++(has_node ? by_scheduler_[scheduler_name].placed : by_scheduler_[scheduler_name].waiting);
  }
}

void Coverage::note_attempt(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict, bool is_first) {
  if (is_first) ++by_scheduler_[pod.pod->spec.schedulerName].tried;
  const auto& table = verdict.scores;
  for (std::size_t column = 0; !verdict.node.empty() && column < table.columns.size(); ++column) {
    const std::string_view plugin = table.columns[column].plugin;
    if (deciding_.contains(plugin)) continue;
    if (!scoring_.contains(plugin)) scoring_.emplace(plugin);
    const auto scores = std::span(table.scores).subspan(column * table.nodes.size(), table.nodes.size());
    if (std::ranges::adjacent_find(scores, std::not_equal_to()) != scores.end()) deciding_.emplace(plugin);
  }
}

void Coverage::note_resources(const json& configuration, const scheduler::Snapshot& snapshot) {
  for (const auto& name : scored_resource_names(configuration)) {
    const auto has_it = [&name](const scheduler::NodeInfo* node) { return node->allocatable.get(name) > 0; };
    if (std::ranges::none_of(snapshot.nodes, has_it)) missing_resources_.insert(name);
  }
  if (scoring_.empty()) return;
  // These skip the pods that give them nothing to do.
  scoring_.insert({"InterPodAffinity", "NodeAffinity", "PodTopologySpread"});
}

std::vector<std::string> Coverage::untested(const std::set<std::string>& served) const {
  std::vector<std::string> lines;
  for (const auto& [name, pods] : by_scheduler_) {
    const bool is_served = served.contains(name);
    const std::string of = is_served ? "" : fmt::format(" of the scheduler \"{}\", which has no profile here,", name);
    if (pods.placed > 0) {
      const std::string whose = is_served ? fmt::format(" of \"{}\"", name) : of;
      lines.push_back(fmt::format("{}{} had a node from the start", pods_text(pods.placed), whose));
    }
    if (pods.waiting <= pods.tried) continue;
    lines.push_back(fmt::format("{}{} never came to a decision{}", pods_text(pods.waiting - pods.tried), of,
                                is_served ? ": gated, deleted early, or without a ResourceClaim" : ""));
  }
  if (pinned_ > 0) lines.push_back(pods_text(pinned_) + " of DaemonSets or static, which keep their nodes");
  for (const auto& name : served) {
    const auto pods = by_scheduler_.find(name);
    if (pods != by_scheduler_.end() && pods->second.tried > 0) continue;
    lines.push_back(fmt::format("the profile \"{}\": no pod has used it", name));
  }
  for (const auto& name : missing_resources_) {
    lines.push_back(fmt::format("the scores for {}: no node has this resource", name));
  }
  std::vector<std::string> silent;
  std::ranges::set_difference(scoring_, deciding_, std::back_inserter(silent));
  if (!silent.empty()) {
    lines.push_back(fmt::format("the scores of {}: they never told nodes apart", fmt::join(silent, ", ")));
  }
  return lines;
}

}  // namespace kubeloop::simulator
