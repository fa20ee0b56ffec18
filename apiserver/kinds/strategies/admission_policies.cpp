// The strategies of the objects that configure admission control, and the rules of policies that the schema cannot
// express. Source: k8s.io/kubernetes/pkg/apis/admissionregistration/validation.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "apiserver/kinds/strategies/expression_rules.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

// Adds one error for all messages together.
void add_joined(const api::FieldValue& at, const std::string& value, std::string_view before,
                const api::Messages& messages, api::Findings& findings) {
  if (messages.empty()) return;
  findings.errors.push_back(field::invalid(at.path(), value, fmt::format("{}{}", before, fmt::join(messages, ","))));
}

bool is_blank(std::string_view text) {
  return std::ranges::all_of(text, is_space);
}

bool is_identifier(std::string_view text) {
  static constexpr std::array<std::string_view, 21> kReserved{
      "as",  "break", "const",   "continue",  "else", "false",  "for",  "function", "if",   "import", "in",
      "let", "loop",  "package", "namespace", "null", "return", "true", "var",      "void", "while"};
  auto is_letter = [](char c) { return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  return !text.empty() && is_letter(text[0]) && std::ranges::find(kReserved, text) == kReserved.end() &&
         std::ranges::all_of(text, [&](char c) { return is_letter(c) || is_digit(c); });
}

// The webhooks take the place of a spec: each change of them increments the generation.
void count_webhook_changes(Json& object, const Json& old) {
  if (member(object, "webhooks") == member(old, "webhooks")) return;
  object["metadata"]["generation"] = number_at(member(old, "metadata"), "generation") + 1;
}

constexpr Strategy webhooks(std::string_view resource) {
  return {
      .resource = resource,
      .has_core_finalizers = false,
      .prepare_for_update = count_webhook_changes,
      .validate = validate_webhook_expressions,
      .validate_update = validate_changed_webhook_expressions,
      .has_generation = true,
      .needs_revision = true,
      .is_slow_to_validate = true,
  };
}

constexpr Strategy strategy_of_policies(std::string_view resource) {
  Strategy strategy = webhooks(resource);
  strategy.prepare_for_update = nullptr;
  strategy.validate = validate_policy_expressions;
  strategy.validate_update = validate_changed_policy_expressions;
  return strategy;
}

constexpr Strategy strategy_of_bindings(std::string_view resource, decltype(Strategy::validate) validate) {
  return {
      .resource = resource,
      .has_core_finalizers = false,
      .validate = validate,
      .has_generation = true,
      .needs_revision = true,
  };
}

}  // namespace

void check_static_name(const api::FieldValue& object, api::Findings& findings) {
  if (!text_at(member(*object.value, "metadata"), "name").ends_with(".static.k8s.io")) return;
  findings.warnings.emplace_back(
      R"(metadata.name: names ending with ".static.k8s.io" are reserved for static manifest-based configurations and )"
      "cannot be managed via the API");
}

void check_param_version(const api::FieldValue& version, api::Findings& findings) {
  const auto& text = version.value->get_ref<const std::string&>();
  const auto parts = split(text, '/');
  if (parts.size() > 2) {
    findings.errors.push_back(field::invalid(version.path(), text, "unexpected GroupVersion string: " + text));
    return;
  }
  if (parts.size() == 2 && !parts[0].empty()) {
    add_joined(version, std::string(parts[0]), "", api::check_dns1123_subdomain(parts[0]), findings);
  }
  if (parts.back().empty()) {
    findings.errors.push_back(field::invalid(version.path(), text, "version must be specified"));
  } else {
    add_joined(version, std::string(parts.back()), "", api::check_dns1035_label(parts.back()), findings);
  }
}

void check_param_kind(const api::FieldValue& kind, api::Findings& findings) {
  const auto& text = kind.value->get_ref<const std::string&>();
  add_joined(kind, text, "may have mixed case, but should otherwise match: ", api::check_dns1035_label(to_lower(text)),
             findings);
}

void check_path_segment(const api::FieldValue& at, api::Findings& findings) {
  for (std::size_t i = 0; at.value->is_array() && i < at.value->size(); ++i) {
    check_path_segment(api::FieldValue(at, i), findings);
  }
  if (!at.value->is_string()) return;
  const auto& text = at.value->get_ref<const std::string&>();
  add_errors(findings.errors, at.path(), text, api::check_path_segment(text));
}

void check_policy_message(const api::FieldValue& message, api::Findings& findings) {
  if (!message.value->is_string()) return;
  const auto& text = message.value->get_ref<const std::string&>();
  if (text.empty()) return;
  if (is_blank(text)) {
    findings.errors.push_back(field::invalid(message.path(), text, "must be non-empty if specified"));
  } else if (trim(text, kGoSpaces).find_first_of("\r\n") != std::string::npos) {
    findings.errors.push_back(field::invalid(message.path(), text, "must not contain line breaks"));
  }
}

void check_audit_key(const api::FieldValue& key, api::Findings& findings) {
  const auto& policy = text_at(member(key.object(), "metadata"), "name");
  const auto text = key.value->is_string() ? key.value->get<std::string>() : std::string();
  if (policy.empty()) {
    findings.errors.push_back(field::invalid(key.path(), text, "requires metadata.name be non-empty"));
    return;
  }
  const auto full = policy + "/" + text;
  add_errors(findings.errors, key.path(), full, api::check_qualified_name(full));
}

void check_variable_name(const api::FieldValue& name, api::Findings& findings) {
  if (is_identifier(name.value->get_ref<const std::string&>())) return;
  findings.errors.push_back(field::invalid(name.path(), *name.value, "must be a valid CEL identifier"));
}

void check_validation_actions(const api::FieldValue& actions, api::Findings& findings) {
  const Json& list = *actions.value;
  auto has = [&list](const char* text) { return std::ranges::find(list, Json(text)) != list.end(); };
  if (!has("Deny") || !has("Warn")) return;
  findings.errors.push_back(field::invalid(actions.path(), list,
                                           "must not contain both Deny and Warn (repeating the same validation failure "
                                           "information in the API response and headers serves no purpose)"));
}

const Strategy& validating_webhook_strategy() {
  static const Strategy kStrategy = webhooks("validatingwebhookconfigurations.admissionregistration.k8s.io");
  return kStrategy;
}

const Strategy& mutating_webhook_strategy() {
  static const Strategy kStrategy = webhooks("mutatingwebhookconfigurations.admissionregistration.k8s.io");
  return kStrategy;
}

const Strategy& admission_policy_strategy() {
  static const Strategy kStrategy = strategy_of_policies("validatingadmissionpolicies.admissionregistration.k8s.io");
  return kStrategy;
}

const Strategy& policy_binding_strategy() {
  static const Strategy kStrategy =
      strategy_of_bindings("validatingadmissionpolicybindings.admissionregistration.k8s.io", nullptr);
  return kStrategy;
}

const Strategy& mutating_policy_strategy() {
  static const Strategy kStrategy = strategy_of_policies("mutatingadmissionpolicies.admissionregistration.k8s.io");
  return kStrategy;
}

const Strategy& mutating_binding_strategy() {
  static const Strategy kStrategy =
      strategy_of_bindings("mutatingadmissionpolicybindings.admissionregistration.k8s.io", validate_mutating_binding);
  return kStrategy;
}

}  // namespace kubeloop::apiserver
