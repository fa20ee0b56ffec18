// Functions that the schema's rules for the scheduling fields of a pod call (see rule_functions.hpp): tolerations,
// affinity, topology spread, scheduling gates and resource claims. Source:
// k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {

namespace field = api::field;
using api::Findings;
using api::FieldValue;

void check_toleration(const FieldValue& at, Findings& findings) {
  auto& errors = findings.errors;
  const Json& toleration = *at.value;
  auto key = text_at(toleration, "key"), op = text_at(toleration, "operator"), value = text_at(toleration, "value");
  auto effect = text_at(toleration, "effect");
  if (!key.empty()) add_errors(errors, at.path("key"), key, api::check_qualified_name(key));
  if (key.empty() && op != "Exists") {
    errors.push_back(
        field::invalid(at.path("operator"), op,
                       "operator must be Exists when `key` is empty, which means \"match all values and all keys\""));
  }
  if (!member(toleration, "tolerationSeconds").is_null() && effect != "NoExecute") {
    errors.push_back(
        field::invalid(at.path("effect"), effect, "effect must be 'NoExecute' when `tolerationSeconds` is set"));
  }
  if (op == "Exists") {
    if (!value.empty()) {
      errors.push_back(field::invalid(at.path("operator"), value, "value must be empty when `operator` is 'Exists'"));
    }
  } else if (op == "Equal" || op.empty()) {
    const auto why = joined_messages(api::check_label_value(value), ";");
    if (!why.empty()) errors.push_back(field::invalid(at.path("operator"), value, why));
  } else if (op == "Lt" || op == "Gt") {  // behind a feature gate that is off
    errors.push_back(field::not_supported(at.path("operator"), op, {"Equal", "Exists", "Lt", "Gt"}));
  } else {
    errors.push_back(field::not_supported(at.path("operator"), op, {"Equal", "Exists"}));
  }
  const std::vector<std::string> effects{"NoSchedule", "PreferNoSchedule", "NoExecute"};
  if (effect.empty() || std::ranges::find(effects, effect) != effects.end()) return;
  errors.push_back(field::not_supported(at.path("effect"), effect, effects));
}

void check_match_fields(const FieldValue& fields, Findings& findings) {
  for (std::size_t i = 0; i < fields.value->size(); ++i) {
    const FieldValue at(fields, i);
    auto op = text_at(*at.value, "operator"), key = text_at(*at.value, "key");
    if (op != "In" && op != "NotIn") {
      findings.errors.push_back(field::invalid(at.path("operator"), op, "not a valid selector operator"));
    } else if (member(*at.value, "values").size() != 1) {
      findings.errors.push_back(
          field::required(at.path("values"),
                          "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"));
    }
    if (key != "metadata.name") {
      findings.errors.push_back(field::invalid(at.path("key"), key, "not a valid field selector key"));
      continue;
    }
    const Json& names = member(*at.value, "values");
    for (std::size_t j = 0; j < names.size(); ++j) {
      const auto messages = api::check_dns1123_subdomain(names[j].get_ref<const std::string&>());
      if (!messages.empty()) add_errors(findings.errors, indexed(at.path("values"), j), names[j], messages);
    }
  }
}

// In a preferred term, values that are no labels only get a warning.
void check_requirement_values(const FieldValue& requirement, Findings& findings) {
  if (requirement.up->up->name == "preference") return;
  const FieldValue values(requirement, "values");
  for (std::size_t i = 0; i < values.value->size(); ++i) {
    const FieldValue at(values, i);
    const auto messages = api::check_label_value(at.value->get_ref<const std::string&>());
    if (!messages.empty()) add_errors(findings.errors, at.path(), *at.value, messages);
  }
}

// Called for a field of the term. A pod has each of its matchLabelKeys once in the selector; twice is an error.
void check_label_keys(const FieldValue& at, Findings& findings) {
  const Json &term = *at.up->value, &keys = member(term, "matchLabelKeys"), &selector = member(term, "labelSelector");
  if (keys.empty()) return;
  std::map<std::string, std::size_t> positions;
  for (std::size_t i = 0; i < keys.size(); ++i) positions[keys[i].get<std::string>()] = i;
  std::set<std::string> selected;
  for (const auto& label : member(selector, "matchLabels").items()) selected.insert(label.key());
  for (const Json& expression : member(selector, "matchExpressions")) {
    const auto& key = text_at(expression, "key");
    if (selected.insert(key).second || !positions.contains(key)) continue;
    findings.errors.push_back(
        field::invalid(indexed(at.up->path(), positions[key]), key, "exists in both matchLabelKeys and labelSelector"));
  }
  std::set<std::string> others;
  for (const Json& key : member(term, "mismatchLabelKeys")) others.insert(key.get<std::string>());
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (!others.contains(keys[i].get<std::string>())) continue;
    findings.errors.push_back(field::invalid(indexed(at.up->path("matchLabelKeys"), i), keys[i],
                                             "exists in both matchLabelKeys and mismatchLabelKeys"));
  }
}

// Kubernetes reports the path as `namespace`, without an index.
void check_affinity_namespaces(const FieldValue& namespaces, Findings& findings) {
  for (const auto& one : *namespaces.value) {
    if (!one.is_string()) continue;
    auto messages = api::check_dns1123_label(one.get<std::string>());
    add_errors(findings.errors, namespaces.up->path("namespace"), one, messages);
  }
}

void check_scheduling_gates(const FieldValue& gates, Findings& findings) {
  std::set<std::string> seen;
  for (std::size_t i = 0; i < gates.value->size(); ++i) {
    const FieldValue at(gates, i);
    auto name = text_at(*at.value, "name");
    add_errors(findings.errors, at.path(), name, api::check_qualified_name(name));
    if (!seen.insert(name).second) findings.errors.push_back(field::duplicate(at.path(), name));
  }
}

// Called for a field of the constraint. Kubernetes reports all but the last of equal ones.
void check_repeated_constraint(const FieldValue& at, Findings& findings) {
  const FieldValue& constraint = *at.up;
  const Json& all = *constraint.up->value;
  const auto &key = text_at(*constraint.value, "topologyKey"),
             &action = text_at(*constraint.value, "whenUnsatisfiable");
  // Each is compared with this many of those after it, so that a huge list takes no long time.
  constexpr std::int64_t kMostCompared = 100;
  const auto end = all.begin() + std::min(constraint.index + 1 + kMostCompared, std::ssize(all));
  auto is_same = [&](const Json& other) {
    return text_at(other, "topologyKey") == key && text_at(other, "whenUnsatisfiable") == action;
  };
  if (std::none_of(all.begin() + constraint.index + 1, end, is_same)) return;
  findings.errors.push_back(
      field::duplicate(constraint.path("{topologyKey, whenUnsatisfiable}"), fmt::format("{{{}, {}}}", key, action)));
}

void check_resource_claim(const FieldValue& claim, Findings& findings) {
  const bool has_name = !member(*claim.value, "resourceClaimName").is_null();
  const bool has_template = !member(*claim.value, "resourceClaimTemplateName").is_null();
  if (has_name != has_template) return;
  findings.errors.push_back(
      invalid_struct(claim.path(), "core/v1.PodResourceClaim", *claim.value,
                     has_name ? "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
                              : "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"));
}

void check_min_domains(const FieldValue& domains, Findings& findings) {
  auto action = text_at(*domains.up->value, "whenUnsatisfiable");
  if (domains.value->is_null() || action == "DoNotSchedule") return;
  findings.errors.push_back(field::invalid(
      domains.path(), *domains.value,
      "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " + action));
}

}  // namespace kubeloop::apiserver
