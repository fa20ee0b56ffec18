// A scheduling profile: which plugins run at which extension point, in which order and with which weight. Copies
// share the plugins, which are immutable.
#pragma once
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "scheduler/framework/plugin.hpp"
#include "scheduler/framework/profile_spec.hpp"

namespace kubeloop::scheduler {

// Creates a plugin. Each file in plugins/ defines the specialisation for its own class; see plugin_list.cpp.
template <class Tag>
std::unique_ptr<Plugin> make_plugin(const PluginArgs& args);

struct KnownPlugin {
  std::string_view name;
  std::int64_t weight;
  std::unique_ptr<Plugin> (*make)(const PluginArgs&);
  std::set<std::string_view> idle_points;  // a configuration may name the plugin there, with no effect
};
// In the default order.
const std::vector<KnownPlugin>& known_plugins();
std::vector<std::string> plugin_names();
// Whether a profile has the known plugin without enabling it.
bool is_default_plugin(std::string_view name, const api::FeatureGates& gates);

class Profile {
 public:
  template <class Point>
  struct Entry {
    const Plugin* plugin;
    const Point* point;
    std::size_t index;    // of the plugin in the profile
    std::int64_t weight;  // of its scores, at least 1
  };
  template <class Point>
  using Entries = std::vector<Entry<Point>>;

  explicit Profile(std::string name) : scheduler_name(std::move(name)) {}

  // Registers the plugin at every extension point that it implements, after those already registered.
  void add(std::unique_ptr<Plugin> plugin, std::int64_t weight = 0);

  std::string scheduler_name;   // spec.schedulerName of the pods that use this profile
  std::string fit_strategy;     // of NodeResourcesFit, for explanations
  bool scores_change_of_balance = false;  // of NodeResourcesBalancedAllocation, likewise
  int percentage_of_nodes = 0;  // how many nodes must be feasible to end the search; 0: depends on the cluster's size
  std::size_t plugin_count() const { return plugins_.size(); }

  DeviceRules device_rules;  // for a cache that has no Env

  Entries<PreEnqueuePlugin> pre_enqueue;
  Entries<QueueSortPlugin> queue_sort;
  Entries<RequeuePlugin> requeue;
  Entries<PreFilterPlugin> pre_filter;
  Entries<FilterPlugin> filter;
  Entries<PostFilterPlugin> post_filter;
  Entries<PreScorePlugin> pre_score;
  Entries<ScorePlugin> score;
  Entries<ReservePlugin> reserve;
  Entries<PermitPlugin> permit;
  Entries<PreBindPlugin> pre_bind;
  Entries<BindPlugin> bind;

 private:
  friend Result<Profile> make_profile(const ProfileSpec& spec);
  void own(std::unique_ptr<Plugin> plugin);

  std::vector<std::shared_ptr<const Plugin>> plugins_;
};

// 400 with upstream's message if a plugin is unknown, enabled twice, or enabled at a point that it does not extend, and
// if no plugin sorts the queue or binds.
Result<Profile> make_profile(const ProfileSpec& spec);
// The profile "default-scheduler" with upstream's plugin order and weights.
Profile make_default_profile();

// Null if the pods with this spec.schedulerName belong to another scheduler.
const Profile* find_profile(std::span<const Profile> profiles, std::string_view scheduler_name);

}  // namespace kubeloop::scheduler
