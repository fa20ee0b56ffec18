// Translates the nodes, images and flags of a scenario into options of the components. One table per component lists
// the supported flags.
#include "clusters/spec/component_options.hpp"

#include <functional>
#include <map>

#include "apiserver/admission/options.hpp"
#include "clusters/spec/scaling_pools.hpp"
#include "controller-manager/framework/options.hpp"
#include "kubelet-sim/kubeadm_options.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "libs/base/user_file.hpp"
#include "libs/client/leader_election_plan.hpp"
#include "scheduler/config/configuration.hpp"

namespace kubeloop::simulator {
namespace {

using Election = std::optional<client::LeaderElectionOptions>;

constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";
constexpr const char* kRegionLabel = "topology.kubernetes.io/region";

// Sets an option from its text. Returns why the text is invalid, or "".
template <class Options>
using Setter = std::function<std::string(Options&, const std::string&)>;
template <class Options>
using Setters = std::map<std::string, Setter<Options>>;

std::string set_duration(Duration& target, const std::string& text) {
  auto duration = parse_go_duration(text);
  if (!duration || *duration <= Duration::zero()) return "\"" + text + "\" is not a duration like 50s";
  target = *duration;
  return "";
}

template <class Number>
std::string set_number(Number& target, const std::string& text, Number min, Number max) {
  const auto value = parse_number<Number>(text);
  if (!value || !(*value >= min) || !(*value <= max)) return "\"" + text + "\" is not a number in the allowed range";
  target = *value;
  return "";
}

template <class Options>
Setter<Options> duration(Duration Options::* member) {
  return [member](Options& options, const std::string& text) { return set_duration(options.*member, text); };
}

template <class Options, class Number>
Setter<Options> number(Number Options::* member, Number min, Number max) {
  return [member, min, max](Options& options, const std::string& text) {
    return set_number(options.*member, text, min, max);
  };
}

std::string set_elected(Election& election, const std::string& text) {
  if (text != "true" && text != "false") return "\"" + text + "\" is neither true nor false";
  if (text == "false") election.reset();
  return "";
}

Setter<Election> election_time(Duration client::LeaderElectionTiming::* member) {
  return [member](Election& election, const std::string& text) {
    Duration ignored{};
    return set_duration(election ? election->timing.*member : ignored, text);
  };
}

const Setters<Election>& election_setters() {
  using Timing = client::LeaderElectionTiming;
  static const Setters<Election> kSetters = {{"leader-elect", set_elected},
                                             {"leader-elect-lease-duration", election_time(&Timing::lease_duration)},
                                             {"leader-elect-renew-deadline", election_time(&Timing::renew_deadline)},
                                             {"leader-elect-retry-period", election_time(&Timing::retry_period)}};
  return kSetters;
}

const Setters<apiserver::HubOptions>& hub_setters() {
  using Options = apiserver::HubOptions;
  static const Setters<Options> kSetters = {
      {"default-not-ready-toleration-seconds", number(&Options::not_ready_toleration_seconds, 0, INT32_MAX)},
      {"default-unreachable-toleration-seconds", number(&Options::unreachable_toleration_seconds, 0, INT32_MAX)},
      {"disable-admission-plugins", apiserver::disable_admission_plugins},
      {"enable-admission-plugins", apiserver::enable_unconfigured_plugins},
      {"etcd-compaction-interval", duration(&Options::compaction_interval)},
      {"event-ttl", duration(&Options::event_ttl)},
      {"request-timeout", duration(&Options::request_timeout)}};
  return kSetters;
}

Setters<controller_manager::Options> manager_setters() {
  Setters<controller_manager::Options> setters;
  for (const auto& flag : controller_manager::option_flags()) setters[flag.name] = flag.set;
  return setters;
}

Setters<client::Pace> pace_setters() {
  Setters<client::Pace> setters;
  for (const auto& flag : client::pace_flags()) setters[flag.name] = flag.set;
  return setters;
}

const Setters<kubelet_sim::Timings>& kubelet_setters() {
  using Options = kubelet_sim::Timings;
  static const Setters<Options> kSetters = {{"node-lease-renew-interval", duration(&Options::lease_renew)},
                                            {"node-status-update-frequency", duration(&Options::node_status_update)}};
  return kSetters;
}

template <class Options>
std::string set_all(const Setters<Options>& setters, const std::vector<Flag>& flags, Options& options) {
  std::string problem;
  for (const auto& [name, value] : flags) {
    auto setter = setters.find(name);
    std::string wrong = setter == setters.end() ? "" : setter->second(options, value);
    if (problem.empty() && !wrong.empty()) problem = "--" + name + ": " + wrong;
  }
  return problem;
}

template <class Options>
void add_names(const Setters<Options>& setters, std::set<std::string>& names) {
  for (const auto& [name, setter] : setters) names.insert(name);
}

}  // namespace

kubelet_sim::NodeProfile profile_of(const NodePool& pool, int number) {
  kubelet_sim::NodeProfile profile;
  profile.name = pool.name + "-" + std::to_string(number);
  for (const auto& [name, quantity] : pool.capacity) profile.capacity[name] = quantity;
  profile.labels = pool.labels;
  if (!pool.zones.empty()) {
    profile.labels[kZoneLabel] = pool.zones[static_cast<std::size_t>(number - 1) % pool.zones.size()];
  }
  if (!pool.region.empty()) profile.labels[kRegionLabel] = pool.region;
  if (pool.scaling) profile.labels[kNodePoolLabel] = pool.name;
  profile.taints = pool.taints;
  profile.devices = pool.devices;
  return profile;
}

kubelet_sim::Options machines_of(const ClusterSpec& spec) {
  auto options = kubelet_sim::Options::with_nodes(spec.nodes);
  for (const auto& pool : spec.node_pools) {
    for (int number = 1; number <= pool.count; ++number) options.nodes.push_back(profile_of(pool, number));
  }
  options.image_rules = spec.behaviours;
  options.kube_proxy_delay = spec.kube_proxy_delay;
  options.is_start_instant = spec.is_start_instant;
  if (spec.is_kubeadm) options.add_control_plane({});
  return options;
}

bool has_own_machines(const ClusterSpec& spec) {
  return !spec.node_pools.empty() || !spec.behaviours.empty() || spec.kube_proxy_delay.has_value() ||
         spec.is_start_instant;
}

int node_count(const ClusterSpec& spec) {
  int count = spec.nodes;
  for (const auto& pool : spec.node_pools) count += pool.count;
  return count;
}

Result<std::string> load_scheduler_config(const std::string& path) {
  auto text = read_user_file(path);
  if (!text) return text;
  auto parsed = scheduler::parse_configuration(*text, path);
  return parsed ? text : failure(parsed.error());
}

std::set<std::string> known_flags(const std::string& component) {
  std::set<std::string> names;
  if (component == "apiserver") add_names(hub_setters(), names);
  if (component == "controller-manager") add_names(manager_setters(), names);
  if (component == "kubelet-sim") add_names(kubelet_setters(), names);
  if (component == "scheduler" || component == "controller-manager") add_names(election_setters(), names);
  if (component == "scheduler" || component == "kubelet-sim") add_names(pace_setters(), names);
  return names;
}

std::string flag_problem(const std::string& component, const Flag& flag) {
  std::vector<Flag> flags = {flag};
  apiserver::HubOptions hub;
  controller_manager::Options manager;
  kubelet_sim::Timings timings;
  if (component == "apiserver") return set_all(hub_setters(), flags, hub);
  client::Pace pace;
  if (std::string problem = set_all(pace_setters(), flags, pace); !problem.empty()) return problem;
  if (component == "kubelet-sim") return set_all(kubelet_setters(), flags, timings);
  std::string problem = component == "controller-manager" ? set_all(manager_setters(), flags, manager) : "";
  Election election = client::LeaderElectionOptions();
  return problem.empty() ? set_all(election_setters(), flags, election) : problem;
}

std::string flags_problem(const std::string& component, const std::vector<Flag>& flags) {
  Election election = client::LeaderElectionOptions();
  bool is_elected = component == "scheduler" || component == "controller-manager";
  if (!is_elected) return "";
  set_all(election_setters(), flags, election);
  return election ? client::timing_error(election->timing) : "";
}

void apply_flags(const std::vector<Flag>& flags, apiserver::HubOptions& options) {
  set_all(hub_setters(), flags, options);
}

void apply_flags(const std::vector<Flag>& flags, controller_manager::Options& options) {
  set_all(manager_setters(), flags, options);
  set_all(election_setters(), flags, options.election);
}

void apply_scheduler_flags(const std::vector<Flag>& flags, std::optional<client::LeaderElectionOptions>& election) {
  set_all(election_setters(), flags, election);
}

void apply_flags(const std::vector<Flag>& flags, kubelet_sim::Timings& timings) {
  set_all(kubelet_setters(), flags, timings);
}

void apply_flags(const std::vector<Flag>& flags, client::Pace& pace) {
  set_all(pace_setters(), flags, pace);
}

void lift_limits(std::map<std::string, ComponentSetup>& components) {
  for (const char* name : {"scheduler", "controller-manager", "kubelet-sim"}) {
    std::erase_if(components[name].flags, [](const Flag& flag) { return flag.first == "pace"; });
    components[name].flags.emplace_back("pace", "unlimited");
  }
}

}  // namespace kubeloop::simulator
