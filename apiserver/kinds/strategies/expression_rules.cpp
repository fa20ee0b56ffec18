// Checks the expressions of policies and webhooks.
#include "apiserver/kinds/strategies/expression_rules.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/admission/compiler.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

using admission::Purpose;

void add_compile_error(const admission::Expression& expression, const std::string& shown, const std::string& path,
                       FieldErrors& errors) {
  if (!expression.program) errors.push_back(expression_error(path, shown, expression.program.error()));
}

// Whether there is something to compile. The schema's rules refuse "", but not blanks.
bool has_expression(const std::string& text, const std::string& path, std::string_view lack, FieldErrors& errors) {
  if (errors.size() >= api::field::kEnoughErrors || text.empty()) return false;
  if (!trim(text, kGoSpaces).empty()) return true;
  errors.push_back(api::field::required(path, lack));
  return false;
}

void check_match_conditions(const admission::Compiler& compiler, const Json& owner, const std::string& owner_path,
                            FieldErrors& errors) {
  const Json& conditions = member(owner, "matchConditions");
  for (std::size_t i = 0; i < conditions.size(); ++i) {
    const auto path = fmt::format("{}.matchConditions[{}].expression", owner_path, i);
    const auto& text = text_at(conditions[i], "expression");
    if (!has_expression(text, path, "", errors)) continue;
    const auto expression = compiler.compile(trim(text, kGoSpaces), Purpose::kCondition);
    add_compile_error(expression, expression.text, path, errors);
  }
}

void check_policy_validation(const admission::Compiler& compiler, const Json& validation, const std::string& path,
                             FieldErrors& errors) {
  const auto& text = text_at(validation, "expression");
  if (has_expression(text, path + ".expression", "expression is not specified", errors)) {
    add_compile_error(compiler.compile(text, Purpose::kCondition), text, path + ".expression", errors);
  }
  const auto& message = text_at(validation, "messageExpression");
  if (message.empty()) return;
  if (trim(message, kGoSpaces).empty()) {
    errors.push_back(api::field::invalid(path + ".messageExpression", message, "must be non-empty if specified"));
  } else {
    add_compile_error(compiler.compile(message, Purpose::kMessage), message, path + ".messageExpression", errors);
  }
}

void check_annotation_value(const admission::Compiler& compiler, const std::string& text, const std::string& path,
                            FieldErrors& errors) {
  constexpr std::size_t kMaxBytes = 5 * 1024;
  if (!has_expression(text, path, "valueExpression is not specified", errors)) return;
  if (trim(text, kGoSpaces).size() > kMaxBytes) {
    errors.push_back(api::field::required(path, fmt::format("must not exceed {} bytes in length", kMaxBytes)));
  } else {
    add_compile_error(compiler.compile(trim(text, kGoSpaces), Purpose::kAnnotation), text, path, errors);
  }
}

void check_policy_mutation(const admission::Compiler& compiler, const Json& mutation, const std::string& path,
                           FieldErrors& errors) {
  const auto& type = text_at(mutation, "patchType");
  const bool is_patch = type == "JSONPatch";
  if (!is_patch && type != "ApplyConfiguration") return;
  const std::string own = is_patch ? "jsonPatch" : "applyConfiguration";
  const std::string other = is_patch ? "applyConfiguration" : "jsonPatch";
  const std::string when = "be specified when patchType is " + type;
  const auto own_path = concatenated({path, ".", own});
  const auto text = trim(text_at(member(mutation, own), "expression"), kGoSpaces);
  if (member(mutation, own).is_null()) {
    errors.push_back(api::field::required(own_path, "must " + when));
  } else if (text.empty()) {
    errors.push_back(api::field::required(own_path + ".expression"));
  } else {
    const auto expression = compiler.compile(text, is_patch ? Purpose::kJsonPatch : Purpose::kApplyConfiguration);
    add_compile_error(expression, expression.text, own_path + ".expression", errors);
  }
  if (member(mutation, other).is_null()) return;
  errors.push_back(api::field::invalid(concatenated({path, ".", other}), "{" + other + "}", "must not " + when));
}

// A DELETE has no object to change. `field` of the spec has the rules.
void check_mutating_operations(const Json& spec, const char* field, FieldErrors& errors) {
  const std::vector<std::string> supported{"*", "CONNECT", "CREATE", "UPDATE"};
  const auto path = fmt::format("spec.{}.resourceRules.operations", field);
  for (const Json& rule : member(member(spec, field), "resourceRules")) {
    for (const Json& operation : member(rule, "operations")) {
      const auto is_this = [&operation](const std::string& name) { return operation == name; };
      if (errors.size() >= api::field::kEnoughErrors || std::ranges::any_of(supported, is_this)) continue;
      errors.push_back(api::field::not_supported(path, operation, supported));
    }
  }
}

// Moves the errors about expressions to where Kubernetes has them among the others: by list, item and field.
void sort_into_lists(FieldErrors& errors, std::initializer_list<std::string_view> lists) {
  auto place = [&lists](const StatusCause& error) {
    const std::string_view path = error.field;
    const auto list = std::ranges::find_if(lists, [path](std::string_view name) { return path.starts_with(name); });
    if (list == lists.end()) return std::array<long, 3>{-1, 0, 0};
    const long item = path.size() > list->size() ? std::strtol(&error.field[list->size() + 1], nullptr, 10) : -1;
    const bool is_late = path.ends_with(".message") || path.ends_with(".reason") ||
                         (path.starts_with("spec.matchConditions") && path.ends_with(".name"));
    return std::array<long, 3>{list - lists.begin(), item, is_late ? 1 : 0};
  };
  std::ranges::stable_sort(errors, {}, place);
}

void check_policy_expressions(const Json& policy, bool checks_conditions, FieldErrors& errors) {
  // The type of `variables` is made anew for each.
  constexpr std::size_t kMaxVariables = 1000;
  const std::size_t known_errors = errors.size();
  const Json& spec = member(policy, "spec");
  if (text_at(policy, "kind") == "MutatingAdmissionPolicy") check_mutating_operations(spec, "matchConstraints", errors);
  admission::Compiler compiler(member(spec, "paramKind").is_null() ? nullptr : cel::dyn_type());
  if (checks_conditions) check_match_conditions(compiler, spec, "spec", errors);
  const Json& variables = member(spec, "variables");
  if (variables.size() > kMaxVariables) {
    errors.push_back(api::field::too_many("spec.variables", std::ssize(variables), kMaxVariables));
    return;
  }
  for (std::size_t i = 0; i < variables.size(); ++i) {
    const auto path = fmt::format("spec.variables[{}].expression", i);
    const auto& text = text_at(variables[i], "expression");
    if (!has_expression(text, path, "expression is not specified", errors)) continue;
    add_compile_error(compiler.add_variable(text_at(variables[i], "name"), text), text, path, errors);
  }
  const Json& validations = member(spec, "validations");
  for (std::size_t i = 0; i < validations.size(); ++i) {
    check_policy_validation(compiler, validations[i], fmt::format("spec.validations[{}]", i), errors);
  }
  const Json& annotations = member(spec, "auditAnnotations");
  for (std::size_t i = 0; i < annotations.size(); ++i) {
    const auto path = fmt::format("spec.auditAnnotations[{}].valueExpression", i);
    check_annotation_value(compiler, text_at(annotations[i], "valueExpression"), path, errors);
  }
  const Json& mutations = member(spec, "mutations");
  for (std::size_t i = 0; i < mutations.size() && errors.size() < api::field::kEnoughErrors; ++i) {
    check_policy_mutation(compiler, mutations[i], fmt::format("spec.mutations[{}]", i), errors);
  }
  if (errors.size() == known_errors) return;
  sort_into_lists(errors, {"spec.matchConditions", "spec.variables", "spec.validations", "spec.auditAnnotations",
                           "spec.mutations", "spec.reinvocationPolicy"});
}

}  // namespace

StatusCause expression_error(const std::string& path, const std::string& expression, const std::string& problem) {
  if (!problem.starts_with("program instantiation failed")) return api::field::invalid(path, expression, problem);
  return {.reason = "InternalError", .message = "Internal error: " + problem, .field = path};
}

void validate_policy_expressions(const Json& policy, FieldErrors& errors) {
  check_policy_expressions(policy, true, errors);
}

void validate_changed_policy_expressions(const Json& policy, const Json& old, FieldErrors& errors) {
  const Json &spec = member(policy, "spec"), &before = member(old, "spec");
  auto has_changed = [&](const char* name) { return member(spec, name) != member(before, name); };
  check_policy_expressions(policy, has_changed("paramKind") || has_changed("matchConditions"), errors);
}

void validate_mutating_binding(const Json& binding, FieldErrors& errors) {
  check_mutating_operations(member(binding, "spec"), "matchResources", errors);
}

void validate_webhook_expressions(const Json& configuration, FieldErrors& errors) {
  const std::size_t known_errors = errors.size();
  const admission::Compiler compiler;
  const Json& webhooks = member(configuration, "webhooks");
  for (std::size_t i = 0; i < webhooks.size(); ++i) {
    check_match_conditions(compiler, webhooks[i], fmt::format("webhooks[{}]", i), errors);
  }
  if (errors.size() > known_errors) sort_into_lists(errors, {"webhooks"});
}

void validate_changed_webhook_expressions(const Json& configuration, const Json& old, FieldErrors& errors) {
  const Json &webhooks = member(configuration, "webhooks"), &before = member(old, "webhooks");
  auto is_same = [](const Json& a, const Json& b) {
    return member(a, "matchConditions") == member(b, "matchConditions");
  };
  if (std::equal(webhooks.begin(), webhooks.end(), before.begin(), before.end(), is_same)) return;
  validate_webhook_expressions(configuration, errors);
}

}  // namespace kubeloop::apiserver
