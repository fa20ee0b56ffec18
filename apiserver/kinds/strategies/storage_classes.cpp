// The strategies of the kinds of storage.k8s.io and of RuntimeClasses; storage_class_rules.cpp has the functions that
// their rules call. Source: pkg/registry/storage and pkg/registry/node of Kubernetes.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/warnings.hpp"

namespace kubeloop::apiserver {
namespace {

// A driver has no generation until its spec changes.
void prepare_driver_for_update(Json& driver, const Json& old) {
  if (member(driver, "spec") == member(old, "spec")) return;
  driver["metadata"]["generation"] = number_at(member(old, "metadata"), "generation") + 1;
}

void warn_of_label(const std::string& label, const std::string& path, Warnings& out) {
  if (const auto why = deprecation_of_label(label); !why.empty()) out.push_back(fmt::format("{}: {}", path, why));
}

Warnings warn_of_storage_class(const Json& storage_class) {
  Warnings out;
  const Json& terms = member(storage_class, "allowedTopologies");
  for (std::size_t i = 0; i < terms.size(); ++i) {
    const Json& labels = member(terms[i], "matchLabelExpressions");
    for (std::size_t j = 0; j < labels.size(); ++j) {
      warn_of_label(text_at(labels[j], "key"), fmt::format("allowedTopologies[{}].matchLabelExpressions[{}].key", i, j),
                    out);
    }
  }
  return out;
}

Warnings warn_of_capacity(const Json& capacity) {
  Warnings out;
  warn_of_node_term(member(capacity, "nodeTopology"), "nodeTopology", out);
  for (const auto& label : member(member(capacity, "nodeTopology"), "matchLabels").items()) {
    warn_of_label(label.key(), "nodeTopology.matchLabels." + label.key(), out);
  }
  return out;
}

Warnings warn_of_runtime_class(const Json& runtime_class) {
  Warnings out;
  for (const auto& label : member(member(runtime_class, "scheduling"), "nodeSelector").items()) {
    warn_of_label(label.key(), "scheduling.nodeSelector", out);
  }
  return out;
}

}  // namespace

const Strategy& runtime_class_strategy() {
  static const Strategy kStrategy{
      .resource = "runtimeclasses.node.k8s.io",
      .has_core_finalizers = false,
      .rechecks_metadata = true,
      .warnings_on_create = warn_of_runtime_class,
      .warnings_on_update = warn_of_runtime_class,
      .creates_on_update = true,
      .needs_revision = true,
  };
  return kStrategy;
}

const Strategy& storage_class_strategy() {
  static const Strategy kStrategy{
      .resource = "storageclasses.storage.k8s.io",
      .rechecks_metadata = true,
      .warnings_on_create = warn_of_storage_class,
      .warnings_on_update = warn_of_storage_class,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

const Strategy& volume_attributes_class_strategy() {
  static const Strategy kStrategy{
      .resource = "volumeattributesclasses.storage.k8s.io", .rechecks_metadata = true, .returns_deleted_object = true};
  return kStrategy;
}

const Strategy& volume_attachment_strategy() {
  static const Strategy kStrategy{
      .resource = "volumeattachments.storage.k8s.io",
      .rechecks_metadata = true,
      .rechecks_metadata_change = false,
      .prepare_for_status_update = keep_metadata,
      .needs_revision = true,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

const Strategy& csi_driver_strategy() {
  static const Strategy kStrategy{
      .resource = "csidrivers.storage.k8s.io",
      .prepare_for_update = prepare_driver_for_update,
      .needs_revision = true,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

const Strategy& csi_node_strategy() {
  static const Strategy kStrategy{
      .resource = "csinodes.storage.k8s.io",
      .rechecks_metadata = true,
      .rechecks_metadata_change = false,
      .needs_revision = true,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

const Strategy& csi_storage_capacity_strategy() {
  static const Strategy kStrategy{
      .resource = "csistoragecapacities.storage.k8s.io",
      .warnings_on_create = warn_of_capacity,
      .warnings_on_update = warn_of_capacity,
      .needs_revision = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
