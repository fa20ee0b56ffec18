// Runs all checks of a write in Kubernetes' order.
#include "apiserver/kinds/strategies/validation.hpp"

#include "apiserver/kinds/strategies/device_expressions.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

bool has_new_metadata(const ObjectWrite& write) {
  // The hub sets the revision itself.
  return !is_same_but(member(write.object, "metadata"), member(*write.old, "metadata"), "resourceVersion");
}

// Kinds that check their fields twice repeat the checks of changed metadata between the two.
bool rechecks_between_fields(const ObjectWrite& write) {
  return write.old != nullptr && write.strategy.rechecks_fields && !is_status_write(write.subresource);
}

void check_metadata_change_again(const ObjectWrite& write, FieldErrors& errors) {
  if (!write.strategy.rechecks_metadata_change) return;
  if (!errors.empty()) check_metadata_change(write.object, *write.old, errors);
  if (write.strategy.has_core_finalizers) check_plain_finalizers(member(write.object, "metadata"), errors);
}

// Repeats the checks of metadata that Kubernetes repeats for this kind. If the first checks found no errors, only those
// of the finalizers can find some.
void check_metadata_again(const ObjectWrite& write, FieldErrors& errors) {
  const auto& strategy = write.strategy;
  const bool is_fine = errors.empty();
  if (strategy.rechecks_metadata && !is_status_write(write.subresource) && write.subresource != "finalize") {
    if (!is_fine) check_metadata(write, strategy.check_name, errors);
    if (strategy.has_core_finalizers) check_plain_finalizers(member(write.object, "metadata"), errors);
  }
  if (!rechecks_between_fields(write)) check_metadata_change_again(write, errors);
}

void validate_fields(const ObjectWrite& write, api::Findings& findings) {
  const auto& strategy = write.strategy;
  if (write.subresource == "finalize") return validate_namespace_finalizers(write.object, findings.errors);
  const bool is_status = is_status_write(write.subresource);
  const bool is_change = write.old != nullptr && !is_status;
  const bool has_form = strategy.validated_form != nullptr && !is_status;
  const Json form = has_form ? strategy.validated_form(write.object, write.old != nullptr) : Json();
  auto check_rules = [&] {
    auto part = is_status ? api::ObjectPart::kStatus : api::ObjectPart::kAllButStatus;
    const Json& object = form.is_null() ? write.object : form;
    api::validate_object(*write.stored.type, object, write.old, part, rule_functions(), findings);
  };
  check_rules();
  if (is_status) {
    if (strategy.validate_change) strategy.validate_change(write, findings.errors);
    if (strategy.validate_status_update) strategy.validate_status_update(write.object, *write.old, findings.errors);
    return;
  }
  if (rechecks_between_fields(write)) {
    if (has_new_metadata(write)) check_metadata_change_again(write, findings.errors);
    if (!findings.errors.empty()) check_rules();
  }
  if (is_change && strategy.validate_change) {
    strategy.validate_change(write, findings.errors);
  } else if (is_change && strategy.validate_update) {
    strategy.validate_update(write.object, *write.old, findings.errors);
  } else if (strategy.validate) {
    strategy.validate(write.object, findings.errors);
  }
  if (strategy.validate_version) {
    strategy.validate_version(&write.kind != &write.stored, write.object, write.old, findings.errors);
  }
  validate_device_expressions(write, findings.errors);
}

// Kinds with a generation warn only when it changes.
void add_strategy_warnings(const ObjectWrite& write, std::vector<std::string>& warnings) {
  const auto& strategy = write.strategy;
  const bool writes_spec = write.subresource.empty() || write.subresource == "scale";
  if (!strategy.warnings_on_update || !writes_spec) return;
  auto generation = [](const Json& object) { return number_at(member(object, "metadata"), "generation"); };
  if (strategy.has_generation && generation(write.object) == generation(*write.old)) return;
  for (auto& warning : strategy.warnings_on_update(write.object)) warnings.push_back(std::move(warning));
}

}  // namespace

api::Findings validate_built_in(const ObjectWrite& write) {
  api::Findings findings;
  findings.gates = write.kind.gates;
  auto& errors = findings.errors;
  const auto& strategy = write.strategy;
  if (write.old != nullptr) {
    // Unchanged metadata has passed these checks before.
    if (has_new_metadata(write)) {
      check_metadata(write, nullptr, errors);
      check_metadata_change(write.object, *write.old, errors);
      check_metadata_again(write, errors);
    }
    validate_fields(write, findings);
    if (errors.empty()) add_strategy_warnings(write, findings.warnings);
    return findings;
  }
  if (strategy.check_name) {
    check_metadata(write, strategy.check_name, errors);
    if (strategy.has_core_finalizers) check_plain_finalizers(member(write.object, "metadata"), errors);
  }
  validate_fields(write, findings);
  if (errors.empty() && !strategy.check_name) check_metadata(write, nullptr, errors);
  if (errors.empty() && strategy.warnings_on_create) {
    for (auto& warning : strategy.warnings_on_create(write.object)) findings.warnings.push_back(std::move(warning));
  }
  return findings;
}

}  // namespace kubeloop::apiserver
