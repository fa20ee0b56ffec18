// The strategies of FlowSchemas and PriorityLevelConfigurations, and their rules that the schema cannot express.
// Source: k8s.io/kubernetes/pkg/apis/flowcontrol/validation.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/system_flow_control.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

constexpr std::string_view kExempt = "exempt";  // the only schema of precedence 1, and the only level without limits

const std::string& object_name(const api::FieldValue& at) {
  return text_at(member(at.object(), "metadata"), "name");
}

// In Go these fields are numbers without a pointer, so that 0 is the same as absent.
void replace_zero(Json& object, const char* name, int value) {
  if (object.is_object() && number_at(object, name) == 0) object[name] = value;
}

void set_flow_schema_defaults(Json& object) {
  if (auto spec = object.find("spec"); spec != object.end()) replace_zero(*spec, "matchingPrecedence", 1000);
}

void set_priority_level_defaults(Json& object) {
  Json* queuing = &object;
  for (const char* name : {"spec", "limited", "limitResponse", "queuing"}) {
    if (!queuing->is_object() || !queuing->contains(name)) return;
    queuing = &(*queuing)[name];
  }
  replace_zero(*queuing, "queues", 64);
  replace_zero(*queuing, "handSize", 8);
  replace_zero(*queuing, "queueLengthLimit", 50);
}

std::string_view path_error(std::string_view path) {
  if (path.empty()) return "must not be empty";
  if (path == "/" || path == "*") return "";
  if (!path.starts_with('/')) return "must start with slash";
  if (path.contains(' ')) return "must not contain white-space";
  if (path.contains("//")) return "must not contain double slash";
  const auto stars = std::ranges::count(path, '*');
  if (stars > 1 || (stars == 1 && !path.ends_with("/*"))) return "wildcard can only do suffix matching";
  return "";
}

// Every cluster needs `exempt` and `catch-all` as they are. Only the shares of the level `exempt` can be changed.
void check_mandatory_spec(const Json& object, const std::vector<NamedSpec>& defaults, std::string_view type,
                          FieldErrors& errors) {
  const auto& name = text_at(member(object, "metadata"), "name");
  if (name != kExempt && name != "catch-all") return;
  const Json& spec = member(object, "spec");
  const Json& fixed = std::ranges::find_if(defaults, [&](const NamedSpec& one) { return name == one.name; })->spec;
  const bool has_free_part = fixed.contains("exempt");
  if (has_free_part ? is_same_but(spec, fixed, "exempt") : spec == fixed) return;
  const char* except = has_free_part ? " except the 'spec.exempt' field" : "";
  errors.push_back(
      invalid_struct("spec", type, spec, fmt::format("spec of '{}'{} must equal the fixed value", name, except)));
}

void validate_flow_schema(const Json& schema, FieldErrors& errors) {
  check_mandatory_spec(schema, system_flow_schemas(), "flowcontrol/v1.FlowSchemaSpec", errors);
}

void validate_priority_level(const Json& level, FieldErrors& errors) {
  constexpr const char* kOfOlderVersion = "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares";
  if (annotations_of(level).contains(kOfOlderVersion)) {
    errors.push_back(
        field::forbidden("metadata.annotations", fmt::format("annotation '{}' is forbidden", kOfOlderVersion)));
  }
  check_mandatory_spec(level, system_priority_levels(), "flowcontrol/v1.PriorityLevelConfigurationSpec", errors);
}

}  // namespace

void check_first_flow_schema(const api::FieldValue& precedence, api::Findings& findings) {
  if (*precedence.value != 1 || object_name(precedence) == kExempt) return;
  findings.errors.push_back(
      field::invalid(precedence.path(), 1, "only the schema named 'exempt' may have matchingPrecedence 1"));
}

void check_distinguisher_method(const api::FieldValue& type, api::Findings& findings) {
  if (*type.value == "ByUser" || *type.value == "ByNamespace") return;
  const Json shown{{"Type", type.value->is_null() ? "" : *type.value}};
  findings.errors.push_back(field::not_supported(type.path(), shown, {"ByNamespace", "ByUser"}));
}

void check_request_verbs(const api::FieldValue& verbs, api::Findings& findings) {
  static const std::vector<std::string> kVerbs{"create", "delete", "deletecollection", "get",  "list",
                                               "patch",  "proxy",  "update",           "watch"};
  const Json& list = *verbs.value;
  auto is_known = [](const Json& verb) {
    return verb == "*" || std::ranges::any_of(kVerbs, [&](const auto& known) { return verb == known; });
  };
  if (!std::ranges::all_of(list, is_known)) {
    findings.errors.push_back(field::not_supported(verbs.path(), list, kVerbs));
  }
}

void check_request_namespaces(const api::FieldValue& namespaces, api::Findings& findings) {
  for (std::size_t i = 0; i < namespaces.value->size(); ++i) {
    const api::FieldValue at(namespaces, i);
    if (!at.value->is_string() || *at.value == "*") continue;
    for (const auto& message : api::check_dns1123_label(at.value->get_ref<const std::string&>())) {
      findings.errors.push_back(
          field::invalid(at.path(), *at.value, "each member of this list must be '*' or a DNS-1123 label; " + message));
    }
  }
}

void check_request_paths(const api::FieldValue& paths, api::Findings& findings) {
  for (std::size_t i = 0; i < paths.value->size(); ++i) {
    const api::FieldValue at(paths, i);
    if (!at.value->is_string()) continue;
    auto why = path_error(at.value->get_ref<const std::string&>());
    if (!why.empty()) findings.errors.push_back(field::invalid(at.path(), *at.value, why));
  }
}

void check_exempt_level(const api::FieldValue& type, api::Findings& findings) {
  if ((*type.value == "Exempt") == (object_name(type) == kExempt)) return;
  findings.errors.push_back(
      field::invalid(type.path(), *type.value, "must be 'Exempt' if and only if `name` is 'exempt'"));
}

// Each flow uses a hand of queues, chosen by a hash of 60 bits.
void check_hand_size(const api::FieldValue& hand_size, api::Findings& findings) {
  constexpr double kHashBits = 60;
  const auto queues = number_at(*hand_size.up->value, "queues");
  const auto hand = number_at(*hand_size.up->value, "handSize");
  std::string why;
  if (hand > queues) {
    why = fmt::format("should not be greater than queues ({})", queues);
  } else if (hand > 0 && std::ceil(std::log2(static_cast<double>(queues)) * static_cast<double>(hand)) > kHashBits) {
    why =
        fmt::format("required entropy bits of deckSize {} and handSize {} should not be greater than 60", queues, hand);
  }
  if (!why.empty()) findings.errors.push_back(field::invalid(hand_size.path(), hand, why));
}

const Strategy& flow_schema_strategy() {
  static const Strategy kStrategy{
      .resource = "flowschemas.flowcontrol.apiserver.k8s.io",
      .rechecks_metadata = true,
      .rechecks_metadata_change = false,
      .set_defaults = set_flow_schema_defaults,
      .prepare_for_status_update = keep_metadata,
      .validate = validate_flow_schema,
      .has_generation = true,
  };
  return kStrategy;
}

const Strategy& priority_level_strategy() {
  static const Strategy kStrategy{
      .resource = "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
      .rechecks_metadata = true,
      .rechecks_metadata_change = false,
      .set_defaults = set_priority_level_defaults,
      .prepare_for_status_update = keep_metadata,
      .validate = validate_priority_level,
      .has_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
