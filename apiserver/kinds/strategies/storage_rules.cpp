// Functions that the schema's rules call (see rule_functions.hpp) for PersistentVolumes and PersistentVolumeClaims,
// also for those that a pod contains. Source: ValidatePersistentVolumeSpec and ValidatePersistentVolumeClaimSpec of
// Kubernetes.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

void check_positive(const Json& amount, const std::string& path, FieldErrors& errors) {
  if (amount_of(amount).nano() <= 0) errors.push_back(field::invalid(path, amount, "must be greater than zero"));
}

}  // namespace

void check_access_modes(const FieldValue& modes, Findings& findings) {
  auto has = [&](const char* mode) { return std::ranges::find(*modes.value, Json(mode)) != modes.value->end(); };
  if (!has("ReadWriteOncePod") || (!has("ReadWriteOnce") && !has("ReadOnlyMany") && !has("ReadWriteMany"))) return;
  findings.errors.push_back(field::forbidden(modes.path(), "may not use ReadWriteOncePod with other access modes"));
}

void check_storage_request(const FieldValue& resources, Findings& findings) {
  const Json& storage = member(member(*resources.value, "requests"), "storage");
  const auto path = resources.path() + "[storage]";
  if (storage.is_null()) {
    findings.errors.push_back(field::required(path));
  } else {
    check_positive(storage, path, findings.errors);
  }
}

// A data source without apiGroup must be another PersistentVolumeClaim.
void check_claim_source(const FieldValue& source, Findings& findings) {
  auto kind = text_at(*source.value, "kind"), group = text_at(*source.value, "apiGroup");
  if (!group.empty()) {
    add_errors(findings.errors, source.path("apiGroup"), group, api::check_dns1123_subdomain(group));
  } else if (kind != "PersistentVolumeClaim") {
    findings.errors.push_back(
        field::invalid(source.path(), kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"));
  }
}

// If a claim has both dataSource and dataSourceRef, they must be the same object.
void check_claim_sources(const FieldValue& spec, Findings& findings) {
  const Json &source = member(*spec.value, "dataSource"), &reference = member(*spec.value, "dataSourceRef");
  if (source.is_null() || reference.is_null()) return;
  for (const char* name : {"apiGroup", "kind", "name"}) {
    if (member(source, name) == member(reference, name)) continue;
    findings.errors.push_back(field::invalid(spec.path(), Json::object(), "must match dataSourceRef"));
    return;
  }
}

void check_resource_amounts(const FieldValue& amounts, Findings& findings) {
  for (const auto& [name, amount] : amounts.value->items()) {
    auto value = amount_of(amount);
    if (!value.is_negative()) continue;
    findings.errors.push_back(
        field::invalid(amounts.path() + "[" + name + "]", value.value(), "must be a valid resource quantity"));
  }
}

void check_volume_capacity(const FieldValue& capacity, Findings& findings) {
  if (capacity.up->name == "inlineVolumeSpec") return;
  const Json& amounts = *capacity.value;
  if (amounts.empty()) findings.errors.push_back(field::required(capacity.path()));
  if (member(amounts, "storage").is_null() || amounts.size() > 1) {
    findings.errors.push_back(field::not_supported(capacity.path(), amounts, {"storage"}));
  }
  check_resource_amounts(capacity, findings);
  for (const auto& [name, amount] : amounts.items()) {
    check_positive(amount, capacity.path() + "[" + name + "]", findings.errors);
  }
}

// Called for a field of the spec, after its source.
void check_volume_place(const FieldValue& at, Findings& findings) {
  const Json& spec = *at.up->value;
  if (spec.contains("local") && !spec.contains("nodeAffinity")) {
    findings.errors.push_back(field::required(at.up->path("nodeAffinity"), "Local volume requires node affinity"));
  }
  const auto& path = text_at(member(spec, "hostPath"), "path");
  const bool is_root = path.starts_with('/') && path.find_first_not_of("/.") == std::string::npos;
  if (is_root && text_at(spec, "persistentVolumeReclaimPolicy") == "Recycle") {
    findings.errors.push_back(field::forbidden(at.up->path("persistentVolumeReclaimPolicy"),
                                               "may not be 'recycle' for a hostPath mount of '/'"));
  }
}

// The spec of a volume in a VolumeAttachment has only what is needed to attach it.
void check_inline_volume(const FieldValue& spec, Findings& findings) {
  auto refuse = [&](const char* name, const std::string& why) {
    findings.errors.push_back(field::forbidden(spec.path(name), why + " in the context of inline volumes"));
  };
  for (const char* name : {"claimRef", "capacity"}) {
    if (spec.value->contains(name)) refuse(name, "may not be specified");
  }
  if (!spec.value->contains("csi")) {
    findings.errors.push_back(
        field::required(spec.path("csi"), "has to be specified in the context of inline volumes"));
  }
  const auto& policy = text_at(*spec.value, "persistentVolumeReclaimPolicy");
  if (!policy.empty() && policy != "Retain") refuse("persistentVolumeReclaimPolicy", "may only be Retain");
  for (const char* name : {"nodeAffinity", "storageClassName"}) {
    if (spec.value->contains(name)) refuse(name, "may not be specified");
  }
  if (spec.value->value("volumeMode", "Filesystem") != "Filesystem") {
    refuse("volumeMode", "may not specify volumeMode other than Filesystem");
  }
}

// The names in a claim's status of what is allocated to it.
void check_allocated_names(const FieldValue& allocated, Findings& findings) {
  const std::vector<std::string> states{"ControllerResizeInProgress", "ControllerResizeInfeasible",
                                        "NodeResizeInProgress", "NodeResizeInfeasible", "NodeResizePending"};
  for (const auto& [name, value] : allocated.value->items()) {
    const auto messages = api::check_qualified_name(name);
    add_errors(findings.errors, allocated.path(), name, messages);
    if (messages.empty() && api::is_native_resource(name) && name != "storage") {
      findings.errors.push_back(field::not_supported(allocated.path(), name, {"storage"}));
    }
    if (allocated.name != "allocatedResourceStatuses" || std::ranges::count(states, value.get<std::string>()) > 0)
      continue;
    findings.errors.push_back(field::not_supported(allocated.path(), name, states));
  }
}

void check_attributes_need_csi(const FieldValue& class_name, Findings& findings) {
  if (class_name.value->is_null() || !member(*class_name.up->value, "csi").is_null()) return;
  findings.errors.push_back(
      field::required(class_name.up->path("csi"), "has to be specified when using volumeAttributesClassName"));
}

}  // namespace kubeloop::apiserver
