// Counts pods and plugins, and says in words which of them had no part in a run.
#include "features/scheduling/regression/coverage.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <span>

#include "features/scheduling/regression/recording.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scheduler/cache.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr std::string_view kNoGates = "SchedulingGates (preEnqueue): no pod was held back",
                           kNoOvertaking =
                               "PrioritySort (queueSort): no pods with different priorities arrived together",
                           kNoVictims = "DefaultPreemption (postFilter): no pod has preempted another",
                           kNoClaims = "VolumeBinding (reserve, preBind): no pod with a PVC was placed",
                           kNoDevices = "DynamicResources (reserve, preBind): no pod with a ResourceClaim was placed",
                           kNoRetries = "queueing hints and back-off: no pod was placed at a later attempt",
                           kFewNodes = "percentageOfNodesToScore: it needs more than 100 nodes";
constexpr std::string_view kOfScheduler = " of the scheduler \"", kNoProfile = "\", which has no profile here,";
constexpr std::array kUnexercised = {kNoGates, kNoOvertaking, kNoVictims, kNoClaims, kNoDevices, kNoRetries, kFewNodes};

// The part of a scheduler that one of those lines is about.
struct OtherPart {
  std::string_view line, name, point;
};
constexpr OtherPart kOtherParts[] = {{kNoGates, "SchedulingGates", "preEnqueue"},
                                     {kNoOvertaking, "PrioritySort", "queueSort"},
                                     {kNoVictims, "DefaultPreemption", "postFilter"},
                                     {kNoClaims, "VolumeBinding", "reserve"},
                                     {kNoDevices, "DynamicResources", "reserve"},
                                     {kNoRetries, scheduling::kBackOffSettings[0], ""},
                                     {kNoRetries, scheduling::kBackOffSettings[1], ""},
                                     {kFewNodes, scheduling::kNodeShareSetting, ""}};

// Whether a node that is not among the best would be, without this plugin.
bool is_decisive(const scheduler::ScoreTable& table, std::size_t column) {
  const auto scores = std::span(table.scores).subspan(column * table.nodes.size(), table.nodes.size());
  if (std::ranges::adjacent_find(scores, std::not_equal_to()) == scores.end()) return false;
  const auto without = [&](std::size_t row) {
    return table.totals[row] - (scores[row] * std::max<std::int64_t>(table.columns[column].weight, 1));
  };
  const auto best = static_cast<std::size_t>(std::ranges::max_element(table.totals) - table.totals.begin());
  for (std::size_t row = 0; row < scores.size(); ++row) {
    if (table.totals[row] < table.totals[best] && without(row) >= without(best)) return true;
  }
  return false;
}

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

std::vector<std::string> summarize_untested(std::vector<std::string> lines, bool keeps_preemption) {
  const auto is_routine = [keeps_preemption](const std::string& line) {
    if (keeps_preemption && line.ends_with(kNoVictims)) return false;
    return line.contains(" plugins that ") ||
           std::ranges::any_of(kUnexercised, [&line](std::string_view known) { return line.ends_with(known); });
  };
  if (std::erase_if(lines, is_routine) > 0)
    lines.emplace_back("plugins and features that these pods do not use; `sched diff --all` lists them");
  return lines;
}

// These lines are all that a recording says about them.
std::set<std::string> unserved_names(const RecordedRun& run) {
  std::set<std::string> names;
  for (const std::string& line : run.untested) {
    const std::size_t start = line.find(kOfScheduler), end = line.find(kNoProfile);
    if (start < end && end != std::string::npos) names.insert(line.substr(0, end).substr(start + kOfScheduler.size()));
  }
  return names;
}

void Coverage::note_pod(const std::string& scheduler_name, bool has_node, bool is_pinned) {
  if (has_node && is_pinned) {
    ++pinned_;
  } else {
    ++(has_node ? by_scheduler_[scheduler_name].placed : by_scheduler_[scheduler_name].waiting);
  }
}

void Coverage::note_attempt(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict, bool is_first) {
  const std::string profile = pod.pod->spec.schedulerName.str();
  if (is_first) ++by_scheduler_[profile].tried;
  if (verdict.preemption.chosen() != nullptr) exercised_.insert(kNoVictims);
  for (const auto& plugin : verdict.diagnosis.unschedulable_plugins) filters_[profile][std::string(plugin)] = true;
  if (verdict.node.empty()) return;
  reach_.note_binding(*pod.pod);
  if (!pod.claims.empty()) exercised_.insert(kNoClaims);
  if (!pod.pod->spec.resourceClaims.empty()) exercised_.insert(kNoDevices);
  const auto& table = verdict.scores;
  auto& scores = scores_[profile];
  for (std::size_t column = 0; column < table.columns.size(); ++column) {
    auto known = scores.find(table.columns[column].plugin);
    if (known == scores.end()) known = scores.emplace(table.columns[column].plugin, false).first;
    known->second = known->second || is_decisive(table, column);
  }
}

void Coverage::note_filters(const scheduler::Attempt& attempt, const scheduler::Verdict& own) {
  const std::string& profile = attempt.profile.scheduler_name;
  if (profiles_.insert(&attempt.profile).second) {
    for (const auto& entry : attempt.profile.filter) filters_[profile].emplace(entry.plugin->name(), false);
    for (const auto& entry : attempt.profile.score) scores_[profile].emplace(entry.plugin->name(), false);
  }
  for (const auto& plugin : own.diagnosis.unschedulable_plugins) filters_[profile][std::string(plugin)] = true;
  const std::string_view created = attempt.pod.pod->metadata.creationTimestamp;
  if (created <= last_creation_ && attempt.pod.priority < last_priority_ && !refused_.contains(attempt.pod.uid()))
    exercised_.insert(kNoOvertaking);
  last_creation_ = created;
  last_priority_ = attempt.pod.priority;
  if (own.node.empty()) refused_.insert(attempt.pod.uid());
  if (!own.node.empty() && refused_.erase(attempt.pod.uid()) > 0) exercised_.insert(kNoRetries);
}

bool Coverage::has_gates() const {
  return exercised_.contains(kNoGates);
}

void Coverage::note_gate() {
  exercised_.insert(kNoGates);
}

void Coverage::note_configuration(const json& configuration, const scheduler::Cache& cache) {
  if (scheduler::nodes_to_find(cache.nodes().size(), 1) < cache.nodes().size()) exercised_.insert(kFewNodes);
  for (const json& profile : member_of(configuration, "profiles")) {
    for (const auto& point : member_of(profile, "plugins").items()) {
      for (const json& plugin : member_of(point.value(), "enabled")) {
        const std::string& name = api::text_at(plugin, "name");
        if (std::ranges::count(scheduler::plugin_names(), name) > 0) continue;
        if (point.key() == "score") {
          scores_[profile.value("schedulerName", "default-scheduler")].emplace(name, false);
        } else {
          foreign_.insert(name);
        }
      }
    }
  }
  for (const auto& name : scored_resource_names(configuration)) {
    const auto has_it = [&name](const auto& node) { return node.second->allocatable.get(name) > 0; };
    if (std::ranges::none_of(cache.nodes(), has_it)) missing_resources_.insert(name);
  }
}

std::vector<std::string> Coverage::untested(const std::set<std::string>& served) const {
  std::vector<std::string> lines;
  for (const auto& [name, pods] : by_scheduler_) {
    const bool is_served = served.contains(name);
    const std::string of = is_served ? "" : concatenated({kOfScheduler, name, kNoProfile});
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
  if (!profiles_.empty()) add_idle_plugins(lines);
  return lines;
}

scheduling::Reach Coverage::reach() const {
  scheduling::Reach reach = reach_;
  for (const auto& [work, point] : {std::pair(&filters_, "filter"), std::pair(&scores_, "score")}) {
    for (const auto& [profile, plugins] : *work) {
      for (const auto& [plugin, had_work] : plugins) reach.note_part(profile, plugin, point, had_work);
    }
  }
  for (const auto& [profile, pods] : by_scheduler_) {
    for (const auto& [line, name, point] : kOtherParts)
      reach.note_part(profile, name, point, exercised_.contains(line));
    reach.note_part(profile, "DefaultBinder", "bind", reach.profiles[profile].bindings > 0);
  }
  return reach;
}

void Coverage::add_idle_plugins(std::vector<std::string>& lines) const {
  for (const auto& [work, label] : {std::pair(&filters_, "Filter plugins that rejected no node"),
                                    std::pair(&scores_, "Score plugins that decided no placement")}) {
    std::map<std::string, bool> in_any_profile;
    for (const auto& [profile, plugins] : *work) {
      for (const auto& [plugin, had_work] : plugins) in_any_profile[plugin] |= had_work;
    }
    std::erase_if(in_any_profile, [](const auto& plugin) { return plugin.second; });
    if (in_any_profile.empty()) continue;
    lines.push_back(fmt::format("{}: {}", label, fmt::join(std::views::keys(in_any_profile), ", ")));
  }
  for (const auto line : kUnexercised) {
    if (!exercised_.contains(line)) lines.emplace_back(line);
  }
  if (!foreign_.empty())
    lines.push_back(fmt::format("whether each extension point of {} had work: a program logs only its scores",
                                fmt::join(foreign_, ", ")));
}

api::StringMap settings_of(const json& configuration) {
  api::StringMap settings;
  const auto add = [&settings](const std::string& name, const json& value) {
    if (!value.is_null()) settings[name] = fmt::format("{:x}", fnv1a(settings[name] + value.dump()) % UINT32_MAX);
  };
  for (const char* name : {scheduling::kNodeShareSetting, scheduling::kExtendersSetting})
    add(name, member_of(configuration, name));
  for (const char* name : scheduling::kBackOffSettings) add(name, member_of(configuration, name));
  for (const json& profile : member_of(configuration, "profiles")) {
    const std::string& own = api::text_at(profile, "schedulerName");
    const std::string of = own.empty() || own == "default-scheduler" ? "" : " of " + own;
    add(scheduling::kNodeShareSetting + of, member_of(profile, scheduling::kNodeShareSetting));
    for (const json& plugin : member_of(profile, "pluginConfig")) {
      for (const auto& argument : member_of(plugin, "args").items())
        add(fmt::format("{} ({}){}", api::text_at(plugin, "name"), argument.key(), of), argument.value());
    }
    for (const auto& point : member_of(profile, "plugins").items()) {
      for (const char* list : {"enabled", "disabled"}) {
        for (const json& plugin : member_of(point.value(), list))
          add(fmt::format("{} ({}){}", api::text_at(plugin, "name"), point.key(), of), json::array({list, plugin}));
      }
    }
  }
  return settings;
}

}  // namespace kubeloop::simulator
