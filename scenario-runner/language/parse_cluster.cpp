// Parses spec.cluster except its node pools: nodes, timings, components with their flags, and the behaviour of images.
#include "scenario-runner/language/parse.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "clusters/spec/component_options.hpp"
#include "clusters/spec/kubeadm_support.hpp"
#include "clusters/spec/program_launch.hpp"
#include "kubelet-sim/kubelet/webhooks/rules.hpp"
#include "kubelet-sim/runtime/behaviour.hpp"
#include "kubelet-sim/traffic/stale_endpoints.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/release_key.hpp"
#include "scheduler/config/configuration.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// The timings that a scenario may shorten in real time, under their names in Kubernetes.
const std::set<std::string>& known_timings() {
  static const std::set<std::string> kTimings = {"node-monitor-period",
                                                 "node-monitor-grace-period",
                                                 "node-startup-grace-period",
                                                 "default-unreachable-toleration-seconds",
                                                 "default-not-ready-toleration-seconds",
                                                 "node-lease-renew-interval"};
  return kTimings;
}

void parse_timings(Source& source, const json& timings, const std::string& pointer, Scenario& scenario) {
  Fields names(source, timings, pointer, "realTimings");
  for (const auto& name : known_timings()) {
    auto duration = names.duration(name);
    if (!duration) continue;
    if (name.ends_with("-seconds") && *duration % std::chrono::seconds(1) != Duration::zero()) {
      source.fail("KL105", names.pointer(name), "\"" + name + "\" takes whole seconds");
    }
    scenario.real_timings.push_back({name, *duration});
  }
  names.finish();
}

void parse_flags(Source& source, const json& flags, const std::string& pointer, const std::string& component,
                 ComponentSetup& setup) {
  if (!flags.is_object() || flags.size() > kMaxFlags) {
    source.fail("KL103", pointer,
                fmt::format("\"flags\" is a mapping of flags and their values, at most {}", kMaxFlags));
    return;
  }
  bool are_valid = true;
  for (const auto& [name, value] : flags.items()) {
    std::string at = pointer + "/" + escape_pointer(name);
    auto known = known_flags(component);
    if (!known.contains(name)) {
      std::string list;
      for (const auto& one : known) list += (list.empty() ? "" : ", ") + one;
      source.fail_key("KL106", at, fmt::format("{} has no flag \"{}\" (known: {})", component, name, list),
                      did_you_mean(name, known));
      are_valid = false;
    } else if (!value.is_primitive() || value.is_null()) {
      source.fail(at, "the value of a flag is a string, a number, true or false");
      are_valid = false;
    } else {
      setup.flags.emplace_back(name, value.is_string() ? value.get<std::string>() : value.dump());
      auto problem = flag_problem(component, setup.flags.back());
      if (!problem.empty()) source.fail(at, problem);
      are_valid = are_valid && problem.empty();
    }
  }
  auto problem = are_valid ? flags_problem(component, setup.flags) : "";
  if (!problem.empty()) source.fail(pointer, problem);
}

// A KubeSchedulerConfiguration, or the name of its file relative to the scenario.
std::string parse_scheduler_config(Source& source, const json& value, const std::string& pointer) {
  Result<std::string> text = api::json_text(value);
  if (value.is_string()) {
    text = load_scheduler_config(path_beside(source.path, value.get<std::string>()));
  } else if (auto parsed = scheduler::parse_configuration(*text); !parsed) {
    text = failure(parsed.error());
  }
  if (!text) source.fail(pointer, text.error().message());
  return text.value_or("");
}

// The program is started where the scenario is, so that its files are found as all others are.
void parse_scheduler_command(Source& source, Fields& fields, SchedulerCommand& program) {
  if (!fields.has("command") && !fields.has("names") && !fields.has("timeout")) return;
  program.line = fields.required_text("command");
  program.folder = path_beside(source.path, ".");
  program.patience = fields.duration("timeout").value_or(program.patience);
  const json* names = fields.get("names");
  if (names && names->is_array() && std::ranges::all_of(*names, &json::is_string)) {
    names->get_to(program.names);
  } else if (names) {
    source.fail("KL103", fields.pointer("names"), "\"names\" is a list of schedulers", "[my-scheduler]");
  }
  if (auto words = split_command(program.line); !words) source.fail(fields.pointer("command"), words.error().message());
}

// "off", which YAML reads as false, or {start: false, flags: {...}}.
void parse_component_setup(Source& source, const json& value, const std::string& pointer, const std::string& component,
                           Scenario& scenario) {
  ComponentSetup setup;
  if (value.is_boolean() || value == "off" || value == "on") {
    setup.is_off = value == false || value == "off";
  } else if (value.is_object()) {
    Fields fields(source, value, pointer,
                  component == "scheduler" ? "the scheduler's setup" : "the setup of a component");
    if (fields.has("start")) setup.is_off = !fields.boolean("start");
    if (const json* flags = fields.get("flags")) {
      parse_flags(source, *flags, fields.pointer("flags"), component, setup);
    }
    if (const json* config = fields.get("config"); config && component == "scheduler") {
      setup.config = parse_scheduler_config(source, *config, fields.pointer("config"));
    } else if (config) {
      source.fail_key(fields.pointer("config"), "only the scheduler has a \"config\"");
    }
    if (component == "scheduler") parse_scheduler_command(source, fields, setup.program);
    fields.finish();
  } else {
    source.fail(pointer, "\"" + component + "\" is off, or a mapping with \"flags\"");
  }
  if (setup.is_off && component == "apiserver") {
    source.fail(pointer, "the apiserver cannot be off from the beginning; a step can kill it");
  }
  scenario.components[component] = std::move(setup);
}

void parse_components(Source& source, const json& value, const std::string& pointer, Scenario& scenario) {
  Fields components(source, value, pointer, "components");
  for (const char* name : {"apiserver", "scheduler", "controller-manager", "kubelet-sim"}) {
    if (const json* setup = components.get(name)) {
      parse_component_setup(source, *setup, components.pointer(name), name, scenario);
    }
  }
  components.finish();
}

// {image: "web:*", run: "5s exit 1 x3, forever"}, in the same notation as the annotations of pods.
// The rules are a list, or its text as in the annotation.
std::string parse_webhook_behaviour(Source& source, const json& value, const std::string& pointer) {
  std::string text = value.is_string() ? value.get<std::string>() : api::json_text(value);
  const auto rules = kubelet_sim::parse_webhook_rules(text);
  if (!rules) source.fail(pointer, "\"webhook\": " + rules.error().message());
  return text;
}

void parse_behaviour(Source& source, const json& value, const std::string& pointer, Scenario& scenario) {
  Fields fields(source, value, pointer, "a behaviour");
  kubelet_sim::ImageRule rule;
  rule.image = fields.required_text("image");
  for (const auto& name : kubelet_sim::behaviour_names()) {
    if (!fields.has(name)) continue;
    if (name == "webhook") {
      rule.texts[name] = parse_webhook_behaviour(source, *fields.get(name), fields.pointer(name));
      continue;
    }
    std::string text = fields.text(name);
    kubelet_sim::Behaviour tried;
    if (kubelet_sim::apply_behaviour(tried, name, text)) {
      rule.texts[name] = text;
    } else if (!text.empty()) {
      source.fail(fields.pointer(name), "\"" + text + "\" is not a valid behavior for \"" + name + "\", like " +
                                            (name == "pull"     ? "3s, not-found, denied or timeout"
                                             : name == "run"    ? "forever, 90s, \"5s exit 1 x3, forever\" or 2m oom"
                                             : name == "cpu"    ? "250m or \"wave 100m to 900m every 10m\""
                                             : name == "memory" ? "64Mi or \"ramp 10Mi to 500Mi in 5m\""
                                             : name == "stop"   ? "ignore, 2s or \"2s exit 3\""
                                                                : "ok, fail or \"fail 60s-90s, 120s-\""));
    }
  }
  fields.finish();
  if (rule.texts.empty() && !source.has_error_at(pointer))
    source.fail(pointer, "a behavior needs at least one of pull, run, stop, liveness, readiness, startup");
  scenario.behaviours.push_back(std::move(rule));
}

void parse_behaviours(Source& source, const json& list, const std::string& pointer, Scenario& scenario) {
  if (!list.is_array() || list.size() > kMaxBehaviours) {
    source.fail("KL103", pointer, fmt::format("\"behaviours\" is a list of at most {}", kMaxBehaviours));
    return;
  }
  for (std::size_t i = 0; i < list.size(); ++i) {
    parse_behaviour(source, list[i], pointer + "/" + std::to_string(i), scenario);
  }
}

// The file can be large, so it is read only when the cluster starts.
void parse_state_file(Source& source, Fields& cluster, StateFile& state) {
  if (cluster.has("state")) {
    state.path = path_beside(source.path, cluster.text("state"));
    if (std::error_code error; !std::filesystem::is_regular_file(state.path, error)) {
      source.fail("KL401", cluster.pointer("state"), "there is no file " + state.path);
    }
  }
  const json* names = cluster.get("reschedule");
  if (!names) return;
  cluster.require("state");
  if (*names == "all") {
    state.reschedules_all = true;
  } else if (names->is_array() && std::ranges::all_of(*names, &json::is_string)) {
    names->get_to(state.rescheduled);
  } else {
    source.fail("KL103", cluster.pointer("reschedule"), "\"reschedule\" is a list of schedulers, or all",
                "[default-scheduler]");
  }
}

}  // namespace

void parse_cluster(Source& source, const json& value, const std::string& pointer, Scenario& scenario) {
  Fields cluster(source, value, pointer, "cluster");
  scenario.release = parse_release_key(source, cluster);
  scenario.starts_cold = cluster.boolean("coldStart");
  scenario.control_plane = parse_control_plane(cluster);
  const json* pools = cluster.get("nodePools");
  parse_state_file(source, cluster, scenario.state);
  // With node pools or imported nodes the default is to have no plain nodes.
  scenario.is_kubeadm = cluster.boolean("kubeadm");
  if (scenario.is_kubeadm && !kubeadm_support().complete_cluster)
    source.fail("KL100", cluster.pointer("kubeadm"), missing_feature("\"kubeadm\"", "toolbox").error().message());
  const int usual_nodes = scenario.is_kubeadm ? 2 : 3;
  scenario.nodes = static_cast<int>(
      cluster.integer("nodes", 0, kMaxNodes).value_or(pools || cluster.has("state") ? 0 : usual_nodes));
  for (const char* key :
       {"coldStart", "store", "etcdMembers", "apiservers", "state", "components", "realTimings", "pace"}) {
    if (!scenario.is_kubeadm || !cluster.has(key)) continue;
    source.fail("KL103", cluster.pointer(key),
                fmt::format("\"{}\" cannot be used with \"kubeadm\"; edit the static pod manifests instead", key));
  }
  if (pools) parse_node_pools(source, *pools, cluster.pointer("nodePools"), scenario);
  if (const json* components = cluster.get("components")) {
    parse_components(source, *components, cluster.pointer("components"), scenario);
  }
  if (cluster.one_of("pace", {"real", "unlimited"}) == "unlimited") lift_limits(scenario.components);
  if (pools) add_autoscaler(source, cluster.pointer("nodePools"), scenario);
  if (const json* behaviours = cluster.get("behaviours")) {
    parse_behaviours(source, *behaviours, cluster.pointer("behaviours"), scenario);
  }
  scenario.kube_proxy_delay = cluster.duration("kubeProxyDelay");
  if (scenario.kube_proxy_delay > kubelet_sim::traffic::kMaxKubeProxyDelay) {
    source.fail("KL105", cluster.pointer("kubeProxyDelay"),
                "\"kubeProxyDelay\" is at most " + format_duration(kubelet_sim::traffic::kMaxKubeProxyDelay));
  }
  scenario.is_start_instant = cluster.one_of("podStart", {"full", "instant"}) == "instant";
  if (scenario.is_start_instant && scenario.is_kubeadm)
    source.fail("KL103", cluster.pointer("podStart"), "\"podStart: instant\" cannot be used with \"kubeadm\"");
  if (const json* timings = cluster.get("realTimings")) {
    parse_timings(source, *timings, cluster.pointer("realTimings"), scenario);
  }
  cluster.finish();
}

}  // namespace kubeloop::simulator
