// Parses spec.steps: the options that all steps share, and every step that has no parser in parse_check_steps.cpp,
// parse_bulk_steps.cpp or parse_faults.cpp.
#include "scenario-runner/language/parse.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/document_parts.hpp"
#include "scenario-runner/language/match.hpp"
#include "scenario-runner/language/rules_step.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxSteps = 10'000;
constexpr std::size_t kMaxStepName = 200;

// For node: {stop: node-1} and component: {kill: scheduler}: returns whether the key is "start", and its value.
std::pair<bool, std::string> parse_start_or(Source& source, Fields& fields, const std::string& stop_key,
                                            const std::string& pointer) {
  std::string start = fields.text("start");
  std::string stop = fields.text(stop_key);
  if (start.empty() == stop.empty()) source.fail("KL107", pointer, "needs either \"start\" or \"" + stop_key + "\"");
  return {!start.empty(), start.empty() ? stop : start};
}

Step parse_node(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a node step");
  NodeStep node;
  std::tie(node.is_start, node.name) = parse_start_or(source, fields, "stop", pointer);
  fields.finish();
  Step step;
  step.text = (node.is_start ? "start node " : "stop node ") + node.name;
  step.action = std::move(node);
  return step;
}

Step parse_component(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a component step");
  ComponentStep component;
  std::tie(component.is_start, component.name) = parse_start_or(source, fields, "kill", pointer);
  component.place = fields.text("at");
  fields.finish();
  check_component_name(source, component.name, fields.pointer(component.is_start ? "start" : "kill"));
  if (component.is_start && !component.place.empty())
    source.fail_key("KL107", fields.pointer("at"), "\"at\" requires \"kill\"", "");
  static const std::map<std::string, std::set<std::string>> kPlaces = {
      {"scheduler", {"before-bind", "after-bind"}},
      {"controller-manager", {"before-eviction"}},
      {"kubelet-sim", {"before-status-patch", "before-pod-delete"}},
      {"apiserver", {}}};
  const bool has_no_places = is_apiserver_name(component.name) || is_etcd_name(component.name);
  auto places = kPlaces.find(has_no_places ? "apiserver" : component.name);
  if (!component.place.empty() && places != kPlaces.end() && !places->second.contains(component.place)) {
    std::string known;
    for (const auto& place : places->second) known += (known.empty() ? "" : ", ") + place;
    source.fail("KL106", fields.pointer("at"),
                "\"" + component.place + "\" is not a place to kill " + component.name + " at (" +
                    (known.empty() ? "it has none" : known) + ")",
                did_you_mean(component.place, places->second));
  }
  Step step;
  step.text = (component.is_start ? "start " : "kill ") + component.name +
              (component.place.empty() ? "" : " at " + component.place);
  step.action = std::move(component);
  return step;
}

Step parse_sleep(Source& source, const json& value, const std::string& pointer) {
  Step step;
  SleepStep sleep;
  auto duration = read_duration(source, value, pointer, "sleep");
  sleep.duration = duration.value_or(Duration::zero());
  step.text = "sleep " + format_duration(sleep.duration);
  step.action = sleep;
  return step;
}

// "all pods in default with app=web"
std::string describe_many(const DeleteStep& remove) {
  auto resource = find_resource(remove.object);
  std::string text = "all " + remove.object.kind;
  if (!resource || resource->is_namespaced) text += " in " + remove.object.namespace_;
  if (!remove.selector.empty()) text += " with " + remove.selector;
  return text;
}

Step parse_delete(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a delete step");
  DeleteStep remove;
  remove.is_bulk = fields.has("objects");
  if (remove.is_bulk) {
    remove.object.kind = fields.text("objects");
    source.bind_kind(remove.object, pointer);
    remove.object.namespace_ = fields.has("namespace") ? fields.text("namespace") : "default";
    remove.selector = fields.text("selector");
    auto selector = api::parse_label_selector(remove.selector);
    if (!selector) source.fail("KL111", fields.pointer("selector"), selector.error().message());
  } else if (auto object = fields.object("object")) {
    remove.object = *object;
  }
  remove.is_eviction = fields.boolean("evict");
  bool is_pod = !remove.is_bulk && find_resource(remove.object.kind).value_or(api::Resource()).plural == "pods";
  if (remove.is_eviction && !is_pod) source.fail("KL107", fields.pointer("evict"), "only a pod can be evicted");
  remove.grace_period_seconds = fields.integer("gracePeriodSeconds", 0, INT64_MAX);
  remove.propagation_policy = fields.one_of("propagationPolicy", {"Background", "Foreground", "Orphan"});
  if (remove.propagation_policy.empty()) remove.propagation_policy = "Background";
  fields.finish();
  Step step;
  step.text =
      (remove.is_eviction ? "evict " : "delete ") + (remove.is_bulk ? describe_many(remove) : remove.object.text());
  if (remove.propagation_policy != "Background") step.text += " (" + remove.propagation_policy + ")";
  step.action = std::move(remove);
  return step;
}

Step parse_patch(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a patch step");
  PatchStep patch;
  if (auto object = fields.object("object")) patch.object = *object;
  if (const json* with = fields.get("with")) patch.with = *with;
  fields.require("with");
  if (fields.has("with") && !patch.with.is_object())
    source.fail("KL103", fields.pointer("with"), "\"with\" must be a mapping, it is " + short_json(patch.with));
  patch.subresource = fields.text("subresource");
  fields.finish();
  Step step;
  auto shown = without_secret_values(patch.object.kind, patch.with);
  step.text = "patch " + patch.object.text() + (patch.subresource.empty() ? "" : "/" + patch.subresource) + ": " +
              describe_pattern(shown);
  step.action = std::move(patch);
  return step;
}

Step parse_scale(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a scale step");
  ScaleStep scale;
  if (auto object = fields.object("object")) scale.object = *object;
  fields.require("replicas");
  auto replicas = fields.integer("replicas", 0, INT32_MAX);
  scale.replicas = replicas.value_or(0);
  fields.finish();
  Step step;
  step.text = fmt::format("scale {} to {}", scale.object.text(), scale.replicas);
  step.action = std::move(scale);
  return step;
}

Step parse_undo(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "an undo step");
  UndoStep undo;
  if (auto object = fields.object("object")) undo.object = *object;
  undo.to_revision = fields.integer("toRevision", 0, INT64_MAX).value_or(0);
  fields.finish();
  Step step;
  step.text = "undo the rollout of " + undo.object.text();
  if (undo.to_revision > 0) step.text += fmt::format(", to revision {}", undo.to_revision);
  step.action = std::move(undo);
  return step;
}

Step parse_drain(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a drain step");
  DrainStep drain;
  drain.node = fields.required_text("node");
  drain.within = fields.required_duration("within");
  drain.expects_blocked = fields.boolean("blocked");
  drain.forces = fields.boolean("force");
  fields.finish();
  Step step;
  step.text = drain.expects_blocked
                  ? "drain " + drain.node + ", which must still be blocked after " + format_duration(drain.within)
                  : "drain " + drain.node + ", within " + format_duration(drain.within);
  step.action = std::move(drain);
  return step;
}

Step parse_barrier(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a barrier step");
  BarrierStep barrier;
  barrier.quiet = fields.required_duration("quiet");
  barrier.within = fields.required_duration("within");
  fields.finish();
  Step step;
  step.text = "wait until quiet for " + format_duration(barrier.quiet) + ", within " + format_duration(barrier.within);
  step.action = barrier;
  return step;
}

// Options that every step may have in addition to its own key.
const char* const kAt = "at";
const char* const kName = "name";
const char* const kUnderFaults = "underFaults";
const char* const kRefused = "refused";

// The step's own key; "" when there is none or more than one.
std::string key_of_step(const json& step) {
  std::string key;
  if (!step.is_object()) return key;
  for (const auto& [name, value] : step.items()) {
    if (name == kAt || name == kName || name == kUnderFaults || name == kRefused) continue;
    if (!key.empty()) return "";
    key = name;
  }
  return key;
}

void parse_refusal(Source& source, const json& value, const std::string& pointer, Step& step) {
  Fields fields(source, value, pointer, "a refusal");
  Refusal refusal;
  fields.require("code");
  refusal.code = static_cast<int>(fields.integer("code", 400, 599).value_or(0));
  refusal.message = fields.text("message");
  fields.finish();
  bool is_request = std::holds_alternative<ApplyStep>(step.action) || std::holds_alternative<PatchStep>(step.action) ||
                    std::holds_alternative<ScaleStep>(step.action) || std::holds_alternative<DeleteStep>(step.action) ||
                    std::holds_alternative<KubectlStep>(step.action);
  if (!is_request)
    source.fail_key("KL107", pointer, "only apply, patch, scale, delete and kubectl can have \"refused\"");
  step.text += fmt::format(", which must be rejected with {}", refusal.code);
  step.refusal = std::move(refusal);
}

void parse_step_options(Source& source, const json& value, const std::string& pointer, Step& step) {
  if (value.contains(kUnderFaults)) {
    const json& under_faults = value[kUnderFaults];
    if (!under_faults.is_boolean()) {
      source.fail("KL103", pointer + "/" + kUnderFaults, "\"underFaults\" is true or false");
    }
    step.is_skipped_under_faults = under_faults == false;
  }
  if (value.contains(kRefused)) parse_refusal(source, value[kRefused], pointer + "/" + kRefused, step);
  if (value.contains(kAt)) step.at = read_duration(source, value[kAt], pointer + "/" + kAt, "\"at\"");
  if (!value.contains(kName)) return;
  const json& name = value[kName];
  if (name.is_string() && name != "" && name.get<std::string>().size() <= kMaxStepName) {
    step.name = name.get<std::string>();
    step.text = step.name + ": " + step.text;
  } else {
    source.fail("KL103", pointer + "/" + kName, fmt::format("\"name\" is a string of at most {} bytes", kMaxStepName));
  }
}

using StepParser = Step (*)(Source&, const json&, const std::string&);
const std::map<std::string, StepParser>& step_parsers() {
  static const std::map<std::string, StepParser> kParsers = {
      {"apply", parse_apply},         {"wait", parse_wait},
      {"assert", parse_assert},       {"node", parse_node},
      {"component", parse_component}, {"sleep", parse_sleep},
      {"delete", parse_delete},       {"barrier", parse_barrier},
      {"patch", parse_patch},         {"scale", parse_scale},
      {"undo", parse_undo},           {"drain", parse_drain},
      {"create", parse_create},       {"load", parse_load},
      {"exec", parse_exec},           {"always", parse_always},
      {"never", parse_never},         {"eventually", parse_eventually},
      {"sustained", parse_sustained}, {"fault", parse_fault_step},
      {"heal", parse_heal_step},      {"exec-in", parse_exec_in_step},
      {"explain", parse_explain},     {"diagnose", parse_diagnose},
      {"kubectl", parse_kubectl},     {"program", parse_program_step},
      {"jobs", parse_jobs_step},      {kRulesStep, parse_rules_step}};
  return kParsers;
}

}  // namespace

std::vector<std::string> step_names() {
  std::vector<std::string> names;
  for (const auto& [name, unused] : step_parsers()) names.push_back(name);
  return names;
}

void parse_steps(Source& source, const json& list, const std::string& pointer, Scenario& scenario) {
  if (!list.is_array() || list.empty()) {
    const std::string key = pointer.substr(pointer.rfind('/') + 1);
    source.fail("KL103", pointer, "\"" + key + "\" must be a list with at least one step");
    return;
  }
  if (scenario.steps.size() + list.size() > kMaxSteps)
    source.fail("KL105", pointer, fmt::format("more than {} steps", kMaxSteps));
  for (std::size_t i = 0; i < list.size(); ++i) {
    std::string at = pointer + "/" + std::to_string(i);
    std::string key = key_of_step(list[i]);
    if (key.empty()) {
      source.fail("KL109", at,
                  "a step is one key and its value, like `- sleep: 10s`; it can also have \"at\" and \"name\"");
      continue;
    }
    auto parser = step_parsers().find(key);
    if (parser == step_parsers().end()) {
      std::string suggestion = did_you_mean(key, step_names());
      if (suggestion.empty()) suggestion = fmt::format("the steps are {}", fmt::join(step_names(), ", "));
      source.fail_key("KL108", at + "/" + escape_pointer(key), "unknown step \"" + key + "\"", suggestion);
      continue;
    }
    Step step = parser->second(source, list[i][key], at + "/" + key);
    step.line = source.line(at);
    parse_step_options(source, list[i], at, step);
    if (auto* apply = std::get_if<ApplyStep>(&step.action))
      apply->is_diagnosed = !step.refusal && is_diagnosed(source, source.step_at(at));
    scenario.steps.push_back(std::move(step));
  }
}

}  // namespace kubeloop::simulator
