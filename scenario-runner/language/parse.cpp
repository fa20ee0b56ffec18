// Parses a whole scenario file: metadata, labels, seed, times and horizon here, everything else with the other parsers
// in parse.hpp. Also parses and formats durations.
#include "scenario-runner/language/parse.hpp"

#include <fmt/format.h>

#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/names.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/language/cluster_file.hpp"
#include "scenario-runner/language/document_parts.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/matrix.hpp"
#include "scenario-runner/language/parse_check.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/language/time_needs.hpp"
#include "scenario-runner/language/workload.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxStoryTextBytes = 1000;

// spec.question or spec.answer. A block of YAML ends with a line break, which is no part of the text.
std::string parse_story_text(Source& source, Fields& spec, const std::string& key) {
  const std::string text = spec.text(key);
  if (text.size() > kMaxStoryTextBytes)
    source.fail("KL105", spec.pointer(key), fmt::format("\"{}\" has more than {} bytes", key, kMaxStoryTextBytes));
  return std::string(trim(text));
}

std::optional<Duration> parse_horizon(Source& source, Fields& spec) {
  auto horizon = spec.duration("horizon");
  if (horizon == Duration::zero()) {
    source.fail("KL105", spec.pointer("horizon"), "\"horizon\" must be longer than zero");
  }
  return horizon;
}

void parse_times(Source& source, Fields& spec, Scenario& scenario) {
  const json* times = spec.get("times");
  if (!times) return;
  scenario.accepted.push_back(other_time_entry());
  scenario.runs_in_real_time = scenario.runs_in_virtual_time = false;
  bool is_list = times->is_array() && !times->empty();
  for (std::size_t i = 0; is_list && i < times->size(); ++i) {
    if ((*times)[i] == "real") {
      scenario.runs_in_real_time = true;
    } else if ((*times)[i] == "virtual") {
      scenario.runs_in_virtual_time = true;
    } else {
      is_list = false;
    }
  }
  if (!is_list) {
    std::string suggestion = times->is_string() ? "[" + times->get<std::string>() + "]" : "[real, virtual]";
    source.fail("KL106", spec.pointer("times"), "\"times\" is a list of real and virtual, it is " + short_json(*times),
                suggestion);
  }
}

// Leaves the scenario the kind of time that its parts need. Reports parts that contradict spec.times or each other.
void restrict_times(Source& source, bool is_declared, Scenario& scenario) {
  const std::vector<TimeNeed> needs = time_needs(scenario);
  if (const auto decided = deciding_need(needs); !decided && decided.error().second.pointer != "/spec/times") {
    const auto& [first, second] = decided.error();
    source.fail_key("KL306", second.pointer,
                    fmt::format("{} works only in {} time, and {} only in {} time", second.part, second.time_name(),
                                first.text(), first.time_name()),
                    first.pointer == "/spec/faults" ? "use a fault step" : "");
    return;
  }
  if (needs.empty()) return;
  const TimeNeed& need = needs.front();
  bool& has_other = need.is_real() ? scenario.runs_in_virtual_time : scenario.runs_in_real_time;
  if (!std::exchange(has_other, false) || !is_declared) return;
  const std::string message = fmt::format(R"({} works only in {} time, but "times" also declares {})", need.part,
                                          need.time_name(), need.is_real() ? "virtual" : "real");
  const std::string suggestion = fmt::format("times: [{}]", need.time_name());
  // Faults or a shuffle are often added to a copy of a scenario, which then still runs in virtual time.
  if (need.line == 0 && (scenario.runs_in_real_time || scenario.runs_in_virtual_time)) {
    source.warn("KL306", need.pointer, message, suggestion);
  } else {
    source.fail_key("KL306", need.pointer, message, suggestion);
  }
}

// Why a file that was written for kubectl or kind is not a cluster file; "" for any other file.
std::string foreign_file_problem(const std::string& path, std::string_view text) {
  const auto documents = api::parse_yaml(text, path);
  if (!documents || documents->empty()) return "";
  const std::string& version = api::text_at(documents->front().value, "apiVersion");
  if (version.empty() || version.starts_with("kubeloop.dev/")) return "";
  return version.starts_with("kind.x-k8s.io/")
             ? "kind's configuration files are not supported; see `kubeloop help clusters`"
             : "expected a cluster file, but found Kubernetes manifests; apply them with kubectl";
}

}  // namespace

Scenario read_scenario(Source& source) {
  Scenario scenario;
  source.definitions = applied_definitions(source.path, source.document.value);
  if (source.installed) source.definitions.add_installed(*source.installed);
  Fields root(source, source.document.value, "", "a scenario");
  if (root.required_text("apiVersion") != "kubeloop.dev/v1")
    source.fail("KL106", "/apiVersion", "apiVersion must be kubeloop.dev/v1", "kubeloop.dev/v1");
  if (root.required_text("kind") != "Scenario") source.fail("KL106", "/kind", "kind must be Scenario", "Scenario");
  static const json kEmpty = json::object();
  root.require("metadata");
  root.require("spec");
  const json* metadata = root.get("metadata");
  Fields meta(source, metadata ? *metadata : kEmpty, "/metadata", "metadata");
  scenario.name = meta.required_text("name");
  scenario.description = meta.text("description");
  scenario.labels = parse_labels(source, meta, "labels");
  meta.finish();
  const json* body = root.get("spec");
  Fields spec(source, body ? *body : kEmpty, "/spec", "spec");
  scenario.question = parse_story_text(source, spec, "question");
  scenario.answer = parse_story_text(source, spec, "answer");
  auto seed = spec.integer("seed", 0, INT64_MAX);
  scenario.seed = static_cast<std::uint64_t>(seed.value_or(1));
  if (auto shuffle = spec.integer("shuffle", 0, INT64_MAX)) {
    scenario.shuffle_seed = static_cast<std::uint64_t>(*shuffle);
  }
  parse_times(source, spec, scenario);
  scenario.horizon = parse_horizon(source, spec);
  if (const auto mode = spec.one_of("applyMode", {"merge", "kubectl"}); !mode.empty())
    scenario.apply_mode = mode == "merge" ? ApplyMode::kMerge : ApplyMode::kKubectl;
  spec.get("matrix");  // marks the key as known; expand_matrix has already read it
  parse_templates(source, spec);
  if (const json* cluster = spec.get("cluster")) parse_cluster(source, *cluster, "/spec/cluster", scenario);
  if (const json* setup = spec.get("setup")) parse_steps(source, *setup, "/spec/setup", scenario);
  scenario.setup_steps = scenario.steps.size();
  const json* steps = spec.get("steps");
  spec.require("steps");
  if (steps) parse_steps(source, *steps, "/spec/steps", scenario);
  parse_programs(source, spec, scenario);
  if (const json* checks = spec.get("checks")) scenario.checks = parse_named_checks(source, *checks, "/spec/checks");
  if (const json* faults = spec.get("faults")) {
    scenario.faults = parse_planned_faults(source, *faults, "/spec/faults");
  }
  scenario.comes_to_rest = !spec.boolean("restless");
  spec.finish();
  root.finish();
  if (!source.has_error()) restrict_times(source, spec.has("times"), scenario);
  if (const auto oversize = source.has_error() ? std::nullopt : find_oversize(scenario)) {
    source.fail("KL105", step_pointer(source.document.value, oversize->step), oversize->message);
  }
  return scenario;
}

Result<std::vector<Scenario>> parse_scenarios(const InputFile& file, std::string_view text, const Settings& settings,
                                              const Definitions* installed) {
  const std::string& path = file.path();
  auto document = read_scenario_document(path, text);
  if (!document) return failure(400, "BadRequest", to_line(document.error()));
  Source as_written(path, *document);
  if (is_workload_file(document->value)) {
    if (!admit_document(file, as_written)) return failure(as_written.first_error().value());
    auto workloads = parse_workloads(as_written, settings);
    if (auto error = as_written.first_error()) return failure(*error);
    for (const auto& workload : workloads) {
      const auto oversize = find_oversize(workload);
      if (!oversize) continue;
      return failure(
          400, "BadRequest",
          fmt::format("{}:{}: {}: {}", path, workload.steps[oversize->step].line, workload.name, oversize->message));
    }
    return workloads;
  }
  auto combinations = expand_matrix(as_written, settings);
  if (auto error = as_written.first_error()) return failure(*error);
  std::vector<Scenario> scenarios;
  for (const auto& combination : combinations) {
    Source source(path, combination.document);
    source.installed = installed;
    Scenario scenario = admit_document(file, source) ? read_scenario(source) : Scenario();
    if (auto error = source.first_error()) return failure(*error);
    scenario.parameters = combination.parameters;
    scenario.name = name_with_parameters(scenario.name, scenario.parameters);
    scenarios.push_back(std::move(scenario));
  }
  return scenarios;
}

Result<Scenario> parse_scenario(const InputFile& file, std::string_view text) {
  auto scenarios = parse_scenarios(file, text, {});
  if (!scenarios) return std::unexpected(scenarios.error());
  if (scenarios->size() != 1) {
    return failure(400, "BadRequest",
                   fmt::format("{}: its matrix has {} combinations, but only one is allowed here", file.path(),
                               scenarios->size()));
  }
  return std::move(scenarios->front());
}

Result<Scenario> load_scenario(const InputFile& file) {
  auto text = read_input(file);
  if (!text) return std::unexpected(text.error());
  return parse_scenario(file, *text);
}

Result<std::vector<Scenario>> load_scenarios(const InputFile& file, const Settings& settings,
                                             const Definitions* installed) {
  auto text = read_input(file);
  if (!text) return std::unexpected(text.error());
  return parse_scenarios(file, *text, settings, installed);
}

Result<Scenario> load_cluster_file(const InputFile& file) {
  const std::string& path = file.path();
  const auto text = read_input(file);
  if (!text) return failure(text.error());
  if (const std::string other = foreign_file_problem(path, *text); !other.empty())
    return failure(400, "BadRequest", path + ": " + other);
  const auto document = read_scenario_document(path, *text);
  if (!document) return failure(400, "BadRequest", to_line(document.error()));
  Source source(path, *document);
  Scenario scenario = admit_document(file, source) ? read_cluster_file(source) : Scenario();
  if (auto error = source.first_error()) return failure(*error);
  return scenario;
}

Scenario read_cluster_file(Source& source) {
  const json& value = source.document.value;
  // A whole scenario is accepted too, and so is its key `cluster` alone.
  std::string pointer = value.contains("cluster") && value.size() == 1 ? "/cluster" : "";
  if (value.contains(json::json_pointer("/spec/cluster"))) pointer = "/spec/cluster";
  Scenario scenario;
  const json& given = value[json::json_pointer(pointer)];
  const bool has_pod_ports = pointer != "/spec/cluster" && given.contains("podPorts");  // a scenario cannot have them
  json cluster = given;
  if (has_pod_ports) cluster.erase("podPorts");
  parse_cluster(source, cluster, pointer, scenario);
  if (has_pod_ports) parse_pod_ports(source, given["podPorts"], pointer + "/podPorts", scenario);
  return scenario;
}

std::map<std::string, std::string> parse_labels(Source& source, Fields& fields, const std::string& key) {
  std::map<std::string, std::string> labels;
  const auto* value = fields.get(key);
  if (!value) return labels;
  std::string pointer = fields.pointer(key);
  if (!value->is_object() || value->size() > kMaxLabels) {
    source.fail("KL103", pointer, fmt::format("\"{}\" is a mapping of at most {} strings", key, kMaxLabels));
    return labels;
  }
  for (const auto& [name, text] : value->items()) {
    std::string at = pointer + "/" + escape_pointer(name);
    if (auto wrong = api::check_qualified_name(name); !wrong.empty()) {
      source.fail_key(at, "\"" + name + "\" is not a valid label key: " + wrong.front());
    } else if (!text.is_string()) {
      source.fail("KL103", at, "the value of a label must be a string, it is " + short_json(text),
                  text.is_structured() ? "" : "\"" + text.dump() + "\"");
    } else if (auto bad = api::check_label_value(text.get<std::string>()); !bad.empty()) {
      source.fail(at, "\"" + text.get<std::string>() + "\" is not a valid label value: " + bad.front());
    } else {
      labels[name] = text.get<std::string>();
    }
  }
  return labels;
}

std::optional<Duration> parse_duration(std::string_view text) {
  return parse_go_duration(text);
}

}  // namespace kubeloop::simulator
