// Builds a profile: merges the user's choices with the default plugins, and puts the plugins of each extension point in
// order. Source: mergePlugins and expandMultiPointPlugins in kube-scheduler.
#include "scheduler/framework/profile.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace kubeloop::scheduler {
namespace {

using Choices = std::vector<PluginChoice>;

// Calls visit(entries, the point's name in a configuration, upstream's name of its interface).
void for_each_point(Profile& profile, auto visit) {
  visit(profile.pre_enqueue, "preEnqueue", "PreEnqueuePlugin");
  visit(profile.queue_sort, "queueSort", "QueueSortPlugin");
  visit(profile.pre_filter, "preFilter", "PreFilterPlugin");
  visit(profile.filter, "filter", "FilterPlugin");
  visit(profile.post_filter, "postFilter", "PostFilterPlugin");
  visit(profile.pre_score, "preScore", "PreScorePlugin");
  visit(profile.score, "score", "ScorePlugin");
  visit(profile.reserve, "reserve", "ReservePlugin");
  visit(profile.permit, "permit", "PermitPlugin");
  visit(profile.pre_bind, "preBind", "PreBindPlugin");
  visit(profile.bind, "bind", "BindPlugin");
}

// Returns false if the plugin does not implement the point.
template <class Point>
bool register_at(Profile::Entries<Point>& entries, const Plugin& plugin, std::size_t index, std::int64_t weight) {
  const auto* point = dynamic_cast<const Point*>(&plugin);
  if (point != nullptr) entries.push_back({&plugin, point, index, weight == 0 ? 1 : weight});
  return point != nullptr;
}

std::ptrdiff_t times_chosen(const Choices& choices, std::string_view name) {
  return std::ranges::count(choices, name, &PluginChoice::name);
}

bool is_disabled_in(const PluginSet& set, std::string_view name) {
  return times_chosen(set.disabled, name) > 0 || times_chosen(set.disabled, "*") > 0;
}

// The position in known_plugins(), or its size.
std::size_t plugin_index(std::string_view name) {
  return static_cast<std::size_t>(std::ranges::find(known_plugins(), name, &KnownPlugin::name) -
                                  known_plugins().begin());
}

PluginSet set_at(const ProfileSpec& spec, const std::string& point) {
  const auto set = spec.plugins.find(point);
  return set == spec.plugins.end() ? PluginSet() : set->second;
}

// A default plugin that the user enables again keeps its place and takes the new weight.
Choices merged_with_defaults(const ProfileSpec& spec) {
  PluginSet user = set_at(spec, "multiPoint");
  Choices merged;
  for (const auto& plugin : known_plugins()) {
    if (is_disabled_in(user, plugin.name) || !is_default_plugin(plugin.name, spec.args.gates)) continue;
    merged.push_back({std::string(plugin.name), plugin.weight});
    const auto again = std::ranges::find(user.enabled, plugin.name, &PluginChoice::name);
    if (again == user.enabled.end()) continue;
    merged.back() = *again;
    user.enabled.erase(again);
  }
  merged.insert(merged.end(), user.enabled.begin(), user.enabled.end());
  return merged;
}

// First come the plugins that both lists name, then those of multiPoint, then those that only the point names.
Choices ordered_at_point(PluginSet point, Choices multi_point) {
  std::erase_if(multi_point, [&](const PluginChoice& choice) { return is_disabled_in(point, choice.name); });
  Choices ordered, last;
  for (const auto& choice : point.enabled)
    (times_chosen(multi_point, choice.name) > 0 ? ordered : last).push_back(choice);
  for (const auto& choice : multi_point) {
    if (times_chosen(point.enabled, choice.name) == 0) ordered.push_back(choice);
  }
  ordered.insert(ordered.end(), last.begin(), last.end());
  return ordered;
}

// Calls add(index, weight) for each plugin of the point. Returns what is wrong, or "".
std::string fill_point(const ProfileSpec& spec, const std::string& point, std::string_view interface,
                       const std::function<bool(std::size_t, std::int64_t)>& add) {
  const PluginSet own = set_at(spec, point);
  const Choices choices = ordered_at_point(own, merged_with_defaults(spec));
  for (const auto& [name, weight] : choices) {
    const std::size_t index = plugin_index(name);
    if (index == known_plugins().size()) return fmt::format("{} \"{}\" does not exist", interface, name);
    const bool is_extended = add(index, weight) || known_plugins()[index].idle_points.contains(point);
    if (!is_extended && times_chosen(own.enabled, name) > 0) {
      return fmt::format("plugin \"{}\" does not extend {} plugin", name, interface);
    }
    if (is_extended && times_chosen(choices, name) > 1) {
      return fmt::format("plugin \"{}\" already registered as \"{}\"", name, interface);
    }
  }
  return "";
}

// Upstream, some plugins fail without the data of their PreFilter or PreScore, although ours need none.
class MissingState final : public FilterPlugin, public ScorePlugin {
 public:
  MissingState(std::string_view point, std::string_view plugin) : point_(point), plugin_(plugin) {}

  PluginStatus filter(const CycleState&, const PodInfo&, const NodeInfo&) const override {
    return missing_state(point_, plugin_);
  }
  PluginStatus score(const CycleState&, const ScoreInput&, std::span<std::int64_t>) const override {
    return missing_state(point_, plugin_);
  }
  // Takes the place of the plugin in `entries`, unless that also runs at `earlier_point`.
  void stand_in(auto& entries, const ProfileSpec& spec, const std::string& earlier_point) const {
    const auto earlier = ordered_at_point(set_at(spec, earlier_point), merged_with_defaults(spec));
    for (auto& entry : entries) {
      if (entry.plugin->name() == plugin_ && times_chosen(earlier, plugin_) == 0) entry.point = this;
    }
  }

 private:
  std::string_view point_, plugin_;
};

}  // namespace

void Profile::own(std::unique_ptr<Plugin> plugin) {
  register_at(requeue, *plugin, plugins_.size(), 0);
  plugins_.push_back(std::move(plugin));
}

void Profile::add(std::unique_ptr<Plugin> plugin, std::int64_t weight) {
  for_each_point(*this, [&](auto& entries, auto...) { register_at(entries, *plugin, plugins_.size(), weight); });
  own(std::move(plugin));
}

Result<Profile> make_profile(const ProfileSpec& spec) {
  Profile profile(spec.schedulerName);
  profile.fit_strategy = spec.args.NodeResourcesFit.scoringStrategy.type;
  profile.scores_change_of_balance = spec.args.gates.is_on("BalancedAllocationScoresChange");
  profile.percentage_of_nodes = static_cast<int>(spec.percentageOfNodesToScore);
  for (const auto& plugin : known_plugins()) profile.own(plugin.make(spec.args));
  profile.device_rules = DeviceRules(spec.args.gates.release());
  std::string problem;
  for_each_point(profile, [&](auto& entries, const char* point, const char* interface) {
    auto add = [&](std::size_t index, std::int64_t weight) {
      return register_at(entries, *profile.plugins_[index], index, weight);
    };
    if (problem.empty()) problem = fill_point(spec, point, interface, add);
  });
  // No plugin extends PostBind, and placements are for pod groups, which are not simulated.
  for (const auto& [point, interface] : {std::pair("postBind", "PostBindPlugin"),
                                         {"placementGenerate", "PlacementGeneratePlugin"},
                                         {"placementScore", "PlacementScorePlugin"}}) {
    if (problem.empty()) problem = fill_point(spec, point, interface, [](auto...) { return false; });
  }
  if (problem.empty() && profile.queue_sort.size() != 1) {
    problem = fmt::format("only one queue sort plugin required for profile with scheduler name \"{}\", but got {}",
                          spec.schedulerName, profile.queue_sort.size());
  }
  if (problem.empty() && profile.bind.empty()) {
    problem =
        fmt::format("at least one bind plugin is needed for profile with scheduler name \"{}\"", spec.schedulerName);
  }
  if (!problem.empty()) return failure(400, "BadRequest", std::move(problem));
  static const MissingState kPorts("PreFilter", "NodePorts"), kFit("PreFilter", "NodeResourcesFit"),
      kTaints("PreScore", "TaintToleration");
  kPorts.stand_in(profile.filter, spec, "preFilter");
  kFit.stand_in(profile.filter, spec, "preFilter");
  kTaints.stand_in(profile.score, spec, "preScore");
  return profile;
}

Profile make_default_profile() {
  return *make_profile(ProfileSpec());
}

const Profile* find_profile(std::span<const Profile> profiles, std::string_view scheduler_name) {
  const auto found = std::ranges::find(profiles, scheduler_name, &Profile::scheduler_name);
  return found == profiles.end() ? nullptr : &*found;
}

}  // namespace kubeloop::scheduler
