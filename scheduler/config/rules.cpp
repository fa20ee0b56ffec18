// Validates a decoded KubeSchedulerConfiguration by configuration.schema, and has the rules that this table cannot
// express. Source: pkg/scheduler/apis/config/validation.
#include <fmt/format.h>

#include <set>

#include "libs/api/field_error.hpp"
#include "libs/api/names.hpp"
#include "libs/api/rules/validate.hpp"
#include "libs/api/schema/table_parser.hpp"
#include "libs/http/http_transport.hpp"
#include "scheduler/config/configuration.hpp"
#include "scheduler/framework/profile.hpp"

namespace kubeloop::scheduler {
namespace {

using api::FieldValue;
using api::Findings;

void add_invalid(Findings& findings, const FieldValue& at, std::string_view detail) {
  findings.errors.push_back(api::field::invalid(at.path(), *at.value, detail));
}

std::vector<FieldValue> items_in(const FieldValue& list) {
  std::vector<FieldValue> items;
  for (std::size_t i = 0; i < list.value->size(); ++i) items.emplace_back(list, i);
  return items;
}

void check_go_duration(const FieldValue& at, Findings& findings) {
  if (!at.value->is_string() || parse_go_duration(at.value->get<std::string>()) >= Duration::zero()) return;
  add_invalid(findings, at, "must be a duration like 5s");
}

void check_backoff(const FieldValue& at, Findings& findings) {
  const FieldValue initial(at, "podInitialBackoffSeconds"), most(at, "podMaxBackoffSeconds");
  if (*most.value >= *initial.value) return;
  add_invalid(findings, most, "must be greater than or equal to PodInitialBackoffSeconds");
}

// kube-scheduler ignores a misspelt name here, and a test with it would silently test the defaults.
void check_plugin_names(const FieldValue& at, Findings& findings) {
  static const std::set<std::string> kOfOtherVersions = {
      "AzureDiskLimits",   "CinderLimits",   "EBSLimits",
      "GCEPDLimits",       "GangScheduling", "NodeDeclaredFeatures",
      "PodGroupPodsCount", "SelectorSpread", "TopologyPlacementGenerator"};
  auto known = plugin_names();
  std::erase_if(known, [](const std::string& name) { return kOfOtherVersions.contains(name); });
  std::ranges::sort(known);
  for (const auto& plugin : items_in(at)) {
    const std::string name = plugin.value->value("name", "");
    const bool is_all = name == "*" && at.name == "disabled";
    if (is_all || kOfOtherVersions.contains(name) || std::ranges::binary_search(known, name)) continue;
    findings.errors.push_back(api::field::not_supported(plugin.path("name"), name, known));
  }
}

void check_configured_once(const FieldValue& at, Findings& findings) {
  std::set<std::string> seen;
  for (const auto& plugin : items_in(at)) {
    const std::string name = plugin.value->value("name", "");
    if (!seen.insert(name).second) findings.errors.push_back(api::field::duplicate(plugin.path(), name));
  }
}

void check_extenders(const FieldValue& at, Findings& findings) {
  int binders = 0;
  std::set<std::string> managed;
  for (const auto& extender : items_in(at)) {
    binders += extender.value->contains("bindVerb");
    const FieldValue url(extender, "urlPrefix"), resources(extender, "managedResources");
    if (url.value->is_string()) {
      const auto server = http::server_of(url.value->get<std::string>());
      if (!server || server->host.empty())
        add_invalid(findings, url, "must be a URL like http://127.0.0.1:8888/scheduler");
    }
    for (const auto& resource : items_in(resources)) {
      const FieldValue field(resource, "name");
      const std::string name = resource.value->value("name", "");
      if (!api::is_extended_resource(name)) add_invalid(findings, field, "is an invalid extended resource name");
      if (!managed.insert(name).second) add_invalid(findings, field, "duplicate extender managed resource name");
    }
  }
  if (binders < 2) return;
  const auto found = fmt::format("found {} extenders implementing bind", binders);
  findings.errors.push_back(api::field::invalid(at.path(), found, "only one extender can implement bind"));
}

void check_resource_groups(const FieldValue& at, Findings& findings) {
  for (const auto& group : items_in(at)) {
    if (group.value->dump().contains('/')) add_invalid(findings, group, "resource group name can't contain '/'");
  }
}

void check_resource_weight(const FieldValue& at, Findings& findings) {
  const FieldValue weight(at, "weight");
  if (weight.value->is_null() || (*weight.value > 0 && *weight.value <= 100)) return;
  add_invalid(findings, weight, "resource weight of " + at.value->value("name", "") + " not in valid range (0, 100]");
}

void check_rising_shape(const FieldValue& at, Findings& findings) {
  std::optional<int> before;
  for (const auto& point : items_in(at)) {
    const int utilization = point.value->value("utilization", 0);
    if (std::exchange(before, utilization) < utilization) continue;
    findings.errors.push_back(
        api::field::invalid(point.path("utilization"), utilization, "values must be sorted in increasing order"));
    return;
  }
}

void check_default_constraints(const FieldValue& at, Findings& findings) {
  const FieldValue type(*at.up, "defaultingType");
  if (*type.value == "System" && !at.value->empty())
    add_invalid(findings, type, "when .defaultConstraints are not empty");
  std::set<std::string> seen;
  for (const auto& item : items_in(at)) {
    const auto pair =
        "{" + item.value->value("topologyKey", "") + ", " + item.value->value("whenUnsatisfiable", "") + "}";
    if (!seen.insert(pair).second) findings.errors.push_back(api::field::duplicate(item.path(), pair));
  }
}

// With the API's types, to which some arguments refer.
const api::Schema& configuration_schema() {
  static const auto kSchema = [] {
    auto tables = api::embedded_tables();
    tables.push_back(configuration_tables().front());
    auto parsed = api::Schema::parse(tables);
    if (!parsed) throw std::logic_error(parsed.error().message());
    return std::move(*parsed);
  }();
  return *kSchema;
}

}  // namespace

const api::Type* find_configuration_type(const std::string& name) {
  return configuration_schema().find_type("kubescheduler/v1." + name);
}

std::vector<std::string> broken_rules(const api::Type& type, const nlohmann::json& value) {
  static const std::map<std::string, api::RuleFunction> kFunctions = {
      {"backoff", check_backoff},
      {"configured_once", check_configured_once},
      {"default_constraints", check_default_constraints},
      {"extenders", check_extenders},
      {"go_duration", check_go_duration},
      {"plugin_names", check_plugin_names},
      {"resource_groups", check_resource_groups},
      {"resource_weight", check_resource_weight},
      {"rising_shape", check_rising_shape}};
  const api::RuleFunction skipped = [](const FieldValue&, Findings&) {};  // the API server's own functions
  std::vector<api::RuleFunction> functions;
  for (const auto& name : configuration_schema().rule_functions()) {
    functions.push_back(kFunctions.contains(name) ? kFunctions.at(name) : skipped);
  }
  Findings findings;
  api::validate_object(type, value, nullptr, api::ObjectPart::kAllButStatus, functions, findings);
  std::vector<std::string> lines;
  for (const auto& error : findings.errors) lines.push_back(error.field + ": " + error.message);
  return lines;
}

}  // namespace kubeloop::scheduler
