// The strategy of PersistentVolumeClaims: dataSource and dataSourceRef are filled from each other, and almost nothing
// in the spec may change. Source: persistentvolumeclaim/strategy.go and ValidatePersistentVolumeClaimUpdate of
// Kubernetes.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"
#include "apiserver/kinds/strategies/warnings.hpp"

namespace kubeloop::apiserver {
namespace {

// dataSource can only be a claim or a snapshot; other kinds need dataSourceRef.
bool is_known_source(const Json& source) {
  const auto &kind = text_at(source, "kind"), &group = text_at(source, "apiGroup");
  return (kind == "PersistentVolumeClaim" && group.empty()) ||
         (kind == "VolumeSnapshot" && group == "snapshot.storage.k8s.io");
}

void copy_source(Json& spec, const char* from, const char* to) {
  const Json& source = member(spec, from);
  if (source.is_null() || !member(spec, to).is_null()) return;
  Json copy = source;
  spec[to] = std::move(copy);
}

void complete_sources(Json& claim, const Json& old) {
  Json& spec = claim["spec"];
  if (!spec.is_object()) spec = Json::object();
  const Json& before = member(old, "spec");
  const bool had_source = !member(before, "dataSource").is_null() || !member(before, "dataSourceRef").is_null();
  // References into other namespaces are an alpha feature.
  if (!text_at(member(spec, "dataSourceRef"), "namespace").empty()) spec.erase("dataSourceRef");
  if (!had_source && !spec.contains("dataSourceRef") && !is_known_source(member(spec, "dataSource")))
    spec.erase("dataSource");
  copy_source(spec, "dataSource", "dataSourceRef");
  copy_source(spec, "dataSourceRef", "dataSource");
}

void prepare_claim(Json& claim) {
  complete_sources(claim, Json());
}

// Once a class has been applied to the volume, the claim must name one.
void check_attributes_class(const Json& spec, const Json& old_claim, FieldErrors& errors) {
  const char* name = "volumeAttributesClassName";
  if (!member(old_claim, "status").contains("currentVolumeAttributesClassName")) return;
  if (member(spec, name) == member(member(old_claim, "spec"), name) || !text_at(spec, name).empty()) return;
  errors.push_back(api::field::forbidden(std::string("spec.") + name,
                                         std::string("update to ") + (spec.contains(name) ? "empty string" : "nil") +
                                             " is forbidden when status.currentVolumeAttributesClassName is not nil"));
}

// A claim without a class may get one, which must be that of its annotation if it has one. The annotation cannot
// change, but may be removed then. Returns whether the claim gets a class in this way.
bool validate_class_change(const Json& claim, const Json& old, FieldErrors& errors) {
  const Json& annotation = member(annotations_of(claim), kBetaStorageClass);
  const Json& before = member(annotations_of(old), kBetaStorageClass);
  const Json& name = member(member(claim, "spec"), "storageClassName");
  const bool gets_class =
      !name.is_null() && !member(old, "spec").contains("storageClassName") && (before.is_null() || before == name);
  const auto& text = text_at(annotations_of(claim), kBetaStorageClass);
  if (text != text_at(annotations_of(old), kBetaStorageClass) && !(gets_class && annotation.is_null())) {
    errors.push_back(
        api::field::invalid(std::string("metadata.annotations.") + kBetaStorageClass, text, "field is immutable"));
  }
  return gets_class;
}

void validate_claim_update(const Json& claim, const Json& old_claim, FieldErrors& errors) {
  const Json &spec = member(claim, "spec"), &old = member(old_claim, "spec"), &status = member(old_claim, "status");
  const bool gets_class = validate_class_change(claim, old_claim, errors);
  if (spec == old) return;
  // Restores all fields that may change. The result must be equal to the old spec.
  Json restored = spec, before = old;
  if (text_at(old, "volumeName").empty()) take_member(before, spec, "volumeName");
  if (gets_class) take_member(restored, old, "storageClassName");
  const Json& old_request = member(member(member(old, "resources"), "requests"), "storage");
  const Json& request = member(member(member(spec, "resources"), "requests"), "storage");
  if (text_at(status, "phase") == "Bound") {
    if (!request.is_null()) restored["resources"]["requests"]["storage"] = old_request;
    take_member(restored, old, "volumeAttributesClassName");
  }
  if (auto diff = struct_diff("core/v1.PersistentVolumeClaimSpec", before, restored); !diff.empty()) {
    errors.push_back(api::field::forbidden(
        "spec",
        "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n" +
            diff));
  }
  const auto size = amount_of(request);
  if (size < amount_of(old_request) && size <= amount_of(member(member(status, "capacity"), "storage"))) {
    errors.push_back(
        api::field::forbidden("spec.resources.requests.storage", "field can not be less than status.capacity"));
  }
  if (const Json& mode = member(spec, "volumeMode"); mode != member(old, "volumeMode")) {
    errors.push_back(api::field::invalid("volumeMode", mode, "field is immutable"));
  }
  check_attributes_class(spec, old_claim, errors);
}

Warnings warn_of_claim(const Json& claim) {
  Warnings out;
  warn_of_annotation(claim, "", kBetaStorageClass, kUseStorageClassName, out);
  warn_of_claim_spec(member(claim, "spec"), "spec", out);
  return out;
}

}  // namespace

const Strategy& persistent_volume_claim_strategy() {
  static const Strategy kStrategy{
      .resource = "persistentvolumeclaims",
      .rechecks_metadata = true,
      .prepare_for_create = prepare_claim,
      .prepare_for_update = complete_sources,
      .validate_update = validate_claim_update,
      .warnings_on_create = warn_of_claim,
      .warnings_on_update = warn_of_claim,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
