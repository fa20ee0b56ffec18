// Parses a workload file of scheduler_perf: a list of test cases, each with a template of operations and the workloads
// that give it parameters. Declared in workload.hpp.
#include <fmt/format.h>

#include "clusters/spec/component_options.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/language/workload.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::int64_t kMaxPerfNamespaces = 10'000;
constexpr std::int64_t kMaxPerfDevices = 128;  // on one node
constexpr std::size_t kMaxPerfSteps = 10'000;  // of all workloads of a file

// For operations that name no template.
constexpr const char* kPerfNode = R"({metadata: {generateName: node-}, status: {
  capacity: {cpu: 4, memory: 32Gi, pods: 110}, conditions: [{type: Ready, status: "True"}] } })";
constexpr const char* kPerfPod = R"({metadata: {generateName: pod-}, spec: {containers: [
  {name: pause, image: "registry.k8s.io/pause:3.10.1", resources: {limits: {cpu: 100m, memory: 500Mi} } }] } })";

std::vector<std::string> strings_at(Source& source, Fields& fields, const std::string& key) {
  const json* list = fields.get(key);
  if (!list || list->is_null()) return {};
  if (list->is_array() && std::ranges::all_of(*list, &json::is_string)) return list->get<std::vector<std::string>>();
  source.fail("KL103", fields.pointer(key), "\"" + key + "\" is a list of strings");
  return {};
}

// Parses the operations of one workload.
struct OperationParser {
  Source& source;
  json parameters;
  std::string pod_template;  // the default of the test case

  // Replaces `countParam: $nodes` by `count: 500`.
  json with_parameters(const json& written, const std::string& pointer) {
    json filled = written;
    for (const std::string key : {"count", "duration", "steadyState", "maxClaimsPerNode"}) {
      if (!written.contains(key + "Param")) continue;
      const json& reference = written[key + "Param"];
      const std::string name = reference.is_string() ? reference.get<std::string>() : "";
      if (name.starts_with('$') && parameters.contains(name.substr(1))) {
        filled[key] = parameters[name.substr(1)];
      } else {
        source.fail(pointer + "/" + key + "Param", "a workload has no parameter " + short_json(reference));
      }
      filled.erase(key + "Param");
    }
    return filled;
  }

  PerfTemplate load(const std::string& name, const std::string& pointer, const char* otherwise = "{}") {
    PerfTemplate loaded{path_beside(source.path, name)};
    const auto text = name.empty() ? Result<std::string>(otherwise) : read_referenced_file(loaded.path);
    loaded.text = text.value_or("");
    const auto first = text ? render_template(loaded, 0, 1) : failure(text.error());
    if (!first) source.fail(pointer, first.error().message());
    if (first && !loaded.text.contains("{{")) loaded.constant = *first;
    return loaded;
  }
  PerfTemplate load(Fields& fields, const char* key, const char* otherwise = nullptr) {
    return otherwise ? load(fields.text(key), fields.pointer(key), otherwise)
                     : load(fields.required_text(key), fields.pointer(key));
  }

  static std::vector<std::string> numbered_namespaces(Fields& fields, const char* key) {
    std::vector<std::string> names(
        static_cast<std::size_t>(fields.integer("count", 0, kMaxPerfNamespaces).value_or(0)));
    const std::string prefix = fields.required_text(key);
    for (std::size_t i = 0; i < names.size(); ++i) names[i] = fmt::format("{}-{}", prefix, i);
    return names;
  }
  static std::string own_namespace(Fields& fields, const PerfOperation& op) {
    return fields.has("namespace") ? fields.text("namespace") : fmt::format("namespace-{}", op.position);
  }
  static Duration interval_of(Fields& fields, const char* per_second) {
    const auto rate = fields.integer(per_second, 0, kMaxCreated).value_or(0);
    return rate == 0 ? Duration(0) : Duration(1s) / rate;
  }

  void create_nodes(Fields& fields, PerfOperation& op) {
    op.count = fields.integer("count", 0, kMaxCreated).value_or(0);
    op.namespaces = {""};
    op.templates = {load(fields, "nodeTemplatePath", kPerfNode)};
    for (const char* key : {"nodeAllocatableStrategy", "labelNodePrepareStrategy", "uniqueNodeLabelStrategy"}) {
      if (const json* strategy = fields.get(key)) op.node_strategies[key] = *strategy;
    }
  }
  void create_namespaces(Fields& fields, PerfOperation& op) {
    op.count = 1;
    op.namespaces = numbered_namespaces(fields, "prefix");
    op.templates = {load(fields, "namespaceTemplatePath", "{}")};
  }
  void create_pods(Fields& fields, PerfOperation& op) {
    op.count = fields.integer("count", 0, kMaxCreated).value_or(0);
    op.namespaces = {own_namespace(fields, op)};
    const std::string name = fields.text("podTemplatePath");
    op.templates = {load(name.empty() ? pod_template : name, fields.pointer("podTemplatePath"), kPerfPod)};
    if (fields.has("persistentVolumeClaimTemplatePath")) {
      op.templates.push_back(load(fields, "persistentVolumeTemplatePath"));
      op.templates.push_back(load(fields, "persistentVolumeClaimTemplatePath"));
    }
    op.waits = !fields.boolean("skipWaitToCompletion");
    op.collects_metrics = fields.boolean("collectMetrics");
    op.is_steady = fields.boolean("steadyState");
    op.duration = fields.duration("duration").value_or(Duration(0));
  }
  void create_pod_sets(Fields& fields, PerfOperation& op) {
    fields.require("createPodsOp");
    if (const json* inner = fields.get("createPodsOp")) op = parse(*inner, fields.pointer("createPodsOp"), op.position);
    if (op.opcode != "createPods") source.fail(fields.pointer("createPodsOp"), "its opcode must be createPods");
    op.namespaces = numbered_namespaces(fields, "namespacePrefix");
  }
  void create_any(Fields& fields, PerfOperation& op) {
    op.count = fields.integer("count", 0, kMaxCreated).value_or(1);
    op.namespaces = {fields.text("namespace")};
    op.templates = {load(fields, "templatePath")};
  }
  void create_driver(Fields& fields, PerfOperation& op) {
    op.driver = fields.required_text("driverName");
    op.node_pattern = fields.required_text("nodes");
    op.count = fields.integer("maxClaimsPerNode", 0, kMaxPerfDevices).value_or(0);
  }

  void allocate_claims(Fields& fields, PerfOperation& op) { op.namespaces = {fields.text("namespace")}; }

  void update_any(Fields& fields, PerfOperation& op) {
    create_any(fields, op);
    op.interval = interval_of(fields, "updatePerSecond");
    for (const auto& name : strings_at(source, fields, "subresources")) op.subresource = name;
  }
  void delete_pods(Fields& fields, PerfOperation& op) {
    op.namespaces = {fields.required_text("namespace")};
    op.selector = parse_labels(source, fields, "labelSelector");
    op.waits = !fields.boolean("skipWaitToCompletion");
    op.interval = interval_of(fields, "deletePodsPerSecond");
  }
  void churn(Fields& fields, PerfOperation& op) {
    op.recreates = fields.one_of("mode", {"create", "recreate"}) == "recreate";
    op.count = fields.integer("number", 0, kMaxCreated).value_or(0);
    if (op.count == 0) op.count = kMaxCreated;
    op.interval = 1ms * fields.integer("intervalMilliseconds", 0, INT32_MAX).value_or(0);
    if (op.interval == 0s) op.interval = 500ms;
    op.namespaces = {own_namespace(fields, op)};
    for (const auto& name : strings_at(source, fields, "templatePaths"))
      op.templates.push_back(load(name, fields.pointer("templatePaths")));
  }
  void select_pods(Fields& fields, PerfOperation& op) {
    op.namespaces = strings_at(source, fields, "namespaces");
    op.selector = parse_labels(source, fields, "labelSelector");
    op.wants_attempt_only = fields.one_of("stageRequirement", {"Scheduled", "Attempted"}) == "Attempted";
    fields.get("name");  // of the metrics
  }
  void sleep(Fields& fields, PerfOperation& op) { op.duration = fields.required_duration("duration"); }

  PerfOperation parse(const json& written, const std::string& pointer, std::size_t position) {
    using P = OperationParser;
    static const std::map<std::string, void (P::*)(Fields&, PerfOperation&)> kOpcodes = {
        {"allocResourceClaims", &P::allocate_claims},
        {"barrier", &P::select_pods},
        {"churn", &P::churn},
        {"createAny", &P::create_any},
        {"createNamespaces", &P::create_namespaces},
        {"createNodes", &P::create_nodes},
        {"createPodSets", &P::create_pod_sets},
        {"createPods", &P::create_pods},
        {"createResourceClaims", &P::create_any},
        {"createResourceDriver", &P::create_driver},
        {"deletePods", &P::delete_pods},
        {"sleep", &P::sleep},
        {"startCollectingMetrics", &P::select_pods},
        {"stopCollectingMetrics", &P::select_pods},
        {"updateAny", &P::update_any}};
    const json filled = with_parameters(written, pointer);
    Fields fields(source, filled, pointer, "an operation");
    std::vector<std::string> known;
    for (const auto& [opcode, parser] : kOpcodes) known.push_back(opcode);
    fields.require("opcode");
    PerfOperation op{fields.one_of("opcode", known), position};
    if (op.opcode.empty()) return op;
    (this->*kOpcodes.at(op.opcode))(fields, op);
    fields.finish();
    return op;
  }
};

// No value if the default release has all features that the test case and its workload turn on. Gates that only tune
// are not listed.
std::optional<KubernetesRelease> release_for_gates(Source& source, Fields& test, Fields& workload) {
  std::optional<KubernetesRelease> release;
  for (Fields* fields : {&test, &workload}) {
    const json* gates = fields->get("featureGates");
    for (const std::string gate :
         {"DRAConsumableCapacity", "DRADeviceBindingConditions", "DRADeviceTaintRules", "DRADeviceTaints",
          "DRAExtendedResource", "DRAPartitionableDevices", "GangScheduling", "NodeDeclaredFeatures"}) {
      if (!gates || api::member_of(*gates, gate) != true) continue;
      const auto* first = std::ranges::find_if(kReleases, [&](auto one) { return api::FeatureGates(one).is_on(gate); });
      if (first != std::end(kReleases)) {
        release = std::max(*first, release.value_or(*first));
      } else {
        source.fail("KL219", fields->pointer("featureGates"),
                    "this test needs the feature " + gate + ", which kubeloop lacks");
      }
    }
  }
  return release;
}

// The cluster of the benchmark.
Scenario perf_scenario(Source& source, Fields& test) {
  Scenario scenario;
  scenario.nodes = 0;
  scenario.comes_to_rest = false;
  scenario.components["controller-manager"].is_off = scenario.components["kubelet-sim"].is_off = true;
  const json* gates = test.get("featureGates");
  if (gates && api::member_of(*gates, "DynamicResourceAllocation") == true) {
    scenario.components["controller-manager"] = {.flags = {{"controllers", "resourceclaim-controller"}}};
  }
  scenario.components["apiserver"].flags = {
      {"disable-admission-plugins", "ServiceAccount,TaintNodesByCondition,Priority"}};
  if (const std::string name = test.text("schedulerConfigPath"); !name.empty()) {
    const auto config = load_scheduler_config(path_beside(source.path, name));
    if (!config) source.fail(test.pointer("schedulerConfigPath"), config.error().message());
    scenario.components["scheduler"].config = config.value_or("");
  }
  lift_limits(scenario.components);  // as scheduler_perf does
  return scenario;
}

const json& required_list(Source& source, Fields& fields, const std::string& key) {
  static const json kNone = json::array();
  const json* list = fields.get(key);
  if (list && list->is_array() && !list->empty()) return *list;
  source.fail("KL103", fields.pointer(key), "a test case needs a list \"" + key + "\"");
  return kNone;
}

Scenario parse_workload(Source& source, Fields& test, Fields& workload) {
  Scenario scenario = perf_scenario(source, test);
  scenario.release = release_for_gates(source, test, workload);
  scenario.parameters = {{"test", test.required_text("name")}, {"workload", workload.required_text("name")}};
  scenario.name = test.text("name") + "/" + workload.text("name");
  for (Fields* fields : {&test, &workload}) {
    for (const auto& label : strings_at(source, *fields, "labels")) scenario.labels[label] = "true";
  }
  const json *parameters = workload.get("params"), *threshold = workload.get("threshold");
  // With a selector, the threshold is for another metric than the throughput.
  if (workload.has("thresholdMetricSelector") || test.has("defaultThresholdMetricSelector")) threshold = nullptr;
  OperationParser parser{source, parameters ? *parameters : json(), test.text("defaultPodTemplatePath")};
  for (const json& written : required_list(source, test, "workloadTemplate")) {
    const std::string pointer = fmt::format("{}/{}", test.pointer("workloadTemplate"), scenario.steps.size());
    auto op = std::make_shared<PerfOperation>(parser.parse(written, pointer, scenario.steps.size()));
    if (threshold && threshold->is_number()) op->threshold = threshold->get<double>();
    Step& step = scenario.steps.emplace_back();
    step.text = op->opcode;
    if (op->opcode.starts_with("create") && !op->namespaces.empty())
      step.text += fmt::format(" {}", op->count * std::ssize(op->namespaces));
    step.line = source.line(pointer);
    step.action = PerfStep{std::move(op)};
  }
  return scenario;
}

}  // namespace

bool is_workload_file(const json& document) {
  return document.is_array() && !document.empty() && document[0].contains("workloadTemplate");
}

// Unknown keys of test cases and workloads are allowed: they choose feature gates and metrics that kubeloop lacks.
std::vector<Scenario> parse_workloads(Source& source, const Settings& settings) {
  auto is_selected = [&](const char* setting, Fields& fields) {
    return !settings.contains(setting) || settings.at(setting) == fields.text("name");
  };
  std::vector<Scenario> scenarios;
  std::size_t steps = 0;
  for (const auto& [number, value] : source.document.value.items()) {
    Fields test(source, value, "/" + number, "a test case");
    for (const auto& [position, entry] : required_list(source, test, "workloads").items()) {
      Fields workload(source, entry, test.pointer("workloads") + "/" + position, "a workload");
      if (source.has_error() || !is_selected("test", test) || !is_selected("workload", workload)) continue;
      scenarios.push_back(parse_workload(source, test, workload));
      steps += scenarios.back().steps.size();
      if (steps > kMaxPerfSteps) source.fail("KL105", "", fmt::format("more than {} operations", kMaxPerfSteps));
    }
  }
  if (scenarios.empty() && !source.has_error()) source.fail("", "no workload has the names that --set gives");
  return scenarios;
}

}  // namespace kubeloop::simulator
