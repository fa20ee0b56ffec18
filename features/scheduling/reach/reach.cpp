// Keeps the account, and matches the names of settings with the parts that they concern.
#include "features/scheduling/reach/reach.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "libs/base/text.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduling {
namespace {

using simulator::LeftOut;

// An extension point or an argument of a plugin, and the extension point at which it shows.
constexpr auto kShownAt = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"preEnqueue", "preEnqueue"}, {"queueSort", "queueSort"}, {"preFilter", "filter"}, {"filter", "filter"},
     {"postFilter", "postFilter"}, {"preScore", "score"},      {"score", "score"},      {"reserve", "reserve"},
     {"preBind", "reserve"},       {"bind", "bind"},           {"resources", "score"},  {"scoringStrategy", "score"},
     {"hardPodAffinityWeight", "score"}});

// "NodeAffinity (score) of batch"; the last two parts may be missing.
struct SettingName {
  explicit SettingName(std::string_view text) : name(text.substr(0, text.find(' '))) {
    constexpr std::string_view kOf = " of ";
    if (const auto of = text.find(kOf); of != std::string_view::npos) profile = text.substr(of + kOf.size());
    if (const auto open = text.find('('); open != std::string_view::npos)
      detail = text.substr(open + 1, text.find(')') - open - 1);
  }

  std::string name;    // of a plugin, or of a setting that belongs to none; "*" stands for all plugins
  std::string detail;  // an extension point, or an argument
  std::string profile;
};

bool is_setting_reached(const Reach& reach, const SettingName& setting, const ChangedDecisions& changed) {
  const bool is_plugin = !setting.detail.empty();
  const auto* shown = std::ranges::find(kShownAt, setting.detail, &decltype(kShownAt)::value_type::first);
  std::size_t parts = 0;
  std::size_t working = 0;
  for (const auto& [profile_name, profile] : reach.profiles) {
    const bool is_for_all = !is_plugin && setting.profile.empty();
    if (!is_for_all && profile_name != (setting.profile.empty() ? "default-scheduler" : setting.profile)) continue;
    for (const auto& [name, had_work] : profile.parts) {
      const SettingName part(name);
      if (setting.name != "*" && part.name != setting.name) continue;
      if (shown != kShownAt.end() && part.detail != shown->second) continue;
      ++parts;
      if (had_work || (changed.plugins.contains(part.name) && profile.bindings > 0)) ++working;
    }
  }
  // We cannot see the filters of a program's own plugin at work.
  const bool is_known = setting.name == "*" || std::ranges::count(scheduler::plugin_names(), setting.name) > 0;
  if (is_plugin && !is_known && changed.has_any) return true;
  if (setting.detail == "multiPoint" && setting.name != "*") return parts > 0 && working == parts;
  // Any other argument concerns only some pods, so the work of its plugin proves nothing.
  const bool is_other_argument = is_plugin && shown == kShownAt.end() && setting.detail != "multiPoint";
  return working > 0 && (!is_other_argument || changed.has_any);
}

}  // namespace

void Reach::note_binding(const api::Pod& pod) {
  ++profiles[pod.spec.schedulerName.str()].bindings;
  for (const auto* containers : {&pod.spec.initContainers, &pod.spec.containers}) {
    for (const api::Container& container : *containers) {
      for (const auto& request : container.resources.requests) resources.emplace(request.first);
    }
  }
}

void Reach::note_part(const std::string& profile, std::string_view name, std::string_view point, bool had_work) {
  profiles[profile].parts[point.empty() ? std::string(name) : concatenated({name, " (", point, ")"})] |= had_work;
}

void Reach::add(const Reach& other) {
  served.insert(other.served.begin(), other.served.end());
  resources.insert(other.resources.begin(), other.resources.end());
  for (const auto& [name, profile] : other.profiles) {
    profiles[name].bindings += profile.bindings;
    for (const auto& [part, had_work] : profile.parts) note_part(name, part, "", had_work);
  }
}

void to_json(nlohmann::json& out, const Reach& reach) {
  out = {{"served", reach.served}, {"profiles", nlohmann::json::object()}};
  for (const auto& [name, profile] : reach.profiles)
    out["profiles"][name] = {{"bindings", profile.bindings}, {"parts", profile.parts}};
}

void from_json(const nlohmann::json& in, Reach& reach) {
  in.at("served").get_to(reach.served);
  for (const auto& [name, profile] : in.at("profiles").items()) {
    profile.at("bindings").get_to(reach.profiles[name].bindings);
    profile.at("parts").get_to(reach.profiles[name].parts);
  }
}

std::vector<LeftOut> idle_profiles(const Reach& reach) {
  std::vector<LeftOut> entries;
  for (const std::string& name : reach.served) {
    if (reach.profiles.contains(name) && reach.profiles.at(name).bindings > 0) continue;
    entries.push_back({.subject = "the profile " + name,
                       .cause = "no-bindings",
                       .text = "it has bound no pod",
                       .remedy = "test it with pods and nodes that it can match, or remove it from the configuration; "
                                 "--scheduler-name says which pods a program serves"});
  }
  return entries;
}

std::vector<LeftOut> idle_settings(const Reach& reach, const std::vector<std::string>& settings,
                                   const ChangedDecisions& changed) {
  std::vector<LeftOut> entries;
  for (const std::string& setting : settings) {
    if (is_setting_reached(reach, SettingName(setting), changed)) continue;
    entries.push_back({.subject = "the changed setting " + setting,
                       .cause = "idle-setting",
                       .text = "no pod here has put it to use",
                       .remedy = setting.contains("percentageOfNodesToScore")
                                     ? "add a scenario with more than 100 nodes"
                                     : "add a scenario that does; `sched generate` has work for every default plugin"});
  }
  return entries;
}

}  // namespace kubeloop::scheduling
