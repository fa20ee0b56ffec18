// Implements the conditions NamesAccepted, Established, Terminating and KubernetesAPIApprovalPolicyConformant.
#include "apiserver/kinds/custom/conditions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "apiserver/kinds/custom/definition/approval.hpp"
#include "apiserver/kinds/strategies/conditions.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

using TakenNames = std::vector<const DefinedNames*>;

bool is_resource_name_taken(const TakenNames& taken, const std::string& name) {
  return std::ranges::any_of(taken, [&](const DefinedNames* names) {
    return names->plural == name || names->singular == name || std::ranges::count(names->shortNames, name) > 0;
  });
}

bool is_kind_name_taken(const TakenNames& taken, const std::string& name) {
  return std::ranges::any_of(taken, [&](const auto* names) { return names->kind == name || names->listKind == name; });
}

// Accepts every name that is free. Of several conflicts the condition names the last.
DefinitionCondition accept_names(const DefinedNames& wanted, const TakenNames& taken, DefinedNames& accepted) {
  DefinitionCondition condition{"NamesAccepted", "True", "NoConflicts", "no conflicts found"};
  auto in_use = [](const std::string& name) { return api::go_quoted(name) + " is already in use"; };
  auto accept = [&](std::string DefinedNames::* name, auto is_taken, const char* reason) {
    if (wanted.*name == accepted.*name || !is_taken(taken, wanted.*name)) {
      accepted.*name = wanted.*name;
    } else {
      condition = {"NamesAccepted", "False", reason, in_use(wanted.*name)};
    }
  };
  accept(&DefinedNames::plural, is_resource_name_taken, "PluralConflict");
  accept(&DefinedNames::singular, is_resource_name_taken, "SingularConflict");
  std::vector<std::string> conflicts;
  for (const auto& name : wanted.shortNames) {
    const bool is_own = std::ranges::count(accepted.shortNames, name) > 0;
    if (!is_own && is_resource_name_taken(taken, name)) conflicts.push_back(in_use(name));
  }
  if (conflicts.empty()) {
    accepted.shortNames = wanted.shortNames;
  } else {
    const auto message = conflicts.size() == 1 ? conflicts[0] : fmt::format("[{}]", fmt::join(conflicts, ", "));
    condition = {"NamesAccepted", "False", "ShortNamesConflict", message};
  }
  accept(&DefinedNames::kind, is_kind_name_taken, "KindConflict");
  accept(&DefinedNames::listKind, is_kind_name_taken, "ListKindConflict");
  accepted.categories = wanted.categories;
  return condition;
}

DefinitionCondition established_condition(const Outline& definition, const DefinitionStatus& status) {
  if (!status.is_true("NamesAccepted")) return {"Established", "False", "NotAccepted", "not all names are accepted"};
  const Json webhook = Json::parse(definition.spec.conversion.webhook.text.str(), nullptr, false);
  if (!fault_of_bundle(member(webhook, "clientConfig")).empty()) {
    return {"Established", "False", "InvalidCABundle", "The conversion webhook CABundle is invalid"};
  }
  return {"Established", "True", "InitialNamesAccepted", "the initial names have been accepted"};
}

Json condition_document(const DefinitionCondition& condition, WallTime now) {
  Json out{{"type", condition.type}, {"status", condition.status}, {"lastTransitionTime", api::format_time(now)}};
  if (!condition.reason.empty()) out["reason"] = condition.reason;
  if (!condition.message.empty()) out["message"] = condition.message;
  return out;
}

}  // namespace

void put_condition(DefinitionStatus& status, DefinitionCondition condition) {
  const auto found = std::ranges::find(status.conditions, condition.type, &DefinitionCondition::type);
  (found == status.conditions.end() ? status.conditions.emplace_back() : *found) = std::move(condition);
}

DefinitionStatus plan_definition_status(const Outline& definition, const TakenNames& taken) {
  DefinitionStatus status = definition.status;
  if (is_protected_group(definition.spec.group)) {
    const auto& annotations = definition.metadata.annotations;
    const auto given = annotations.find(kApprovalAnnotation);
    const Approval approval = read_approval(given == annotations.end() ? "" : given->second);
    const bool is_approved = approval.state == Approval::State::kApproved;
    put_condition(status, {"KubernetesAPIApprovalPolicyConformant", is_approved ? "True" : "False", approval.reason,
                           approval.message});
  }
  if (definition.spec.names != status.acceptedNames || !status.is_true("NamesAccepted")) {
    put_condition(status, accept_names(definition.spec.names, taken, status.acceptedNames));
  }
  if (!status.is_true("Established")) put_condition(status, established_condition(definition, status));
  return status;
}

void write_definition_status(const DefinitionStatus& status, WallTime now, Json& definition) {
  const DefinedNames& names = status.acceptedNames;
  Json accepted{{"plural", names.plural}, {"kind", names.kind}};
  if (!names.singular.empty()) accepted["singular"] = names.singular;
  if (!names.listKind.empty()) accepted["listKind"] = names.listKind;
  if (!names.shortNames.empty()) accepted["shortNames"] = names.shortNames;
  if (!names.categories.empty()) accepted["categories"] = names.categories;
  definition["status"]["acceptedNames"] = std::move(accepted);
  for (const auto& one : status.conditions) set_condition(definition["status"], condition_document(one, now));
}

void mark_definition_deleted(Json& definition, WallTime now) {
  Json& metadata = definition["metadata"];
  metadata["deletionTimestamp"] = api::format_time(now);
  Json& finalizers = metadata["finalizers"];
  if (std::ranges::count(finalizers, Json(kCleanupFinalizer)) == 0) finalizers.push_back(kCleanupFinalizer);
  const DefinitionCondition pending{
      "Terminating", "True", "InstanceDeletionPending",
      "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"};
  set_condition(definition["status"], condition_document(pending, now));
}

}  // namespace kubeloop::apiserver
