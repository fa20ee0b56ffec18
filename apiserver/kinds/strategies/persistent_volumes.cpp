// The strategy of PersistentVolumes: the status says when the phase last changed, and the source of the volume never
// changes. Source: persistentvolume/strategy.go and ValidatePersistentVolumeUpdate of Kubernetes.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/warnings.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kTransition = "lastPhaseTransitionTime";

// Not in the schema, because the same spec in a VolumeAttachment does not get them.
void set_persistent_volume_defaults(Json& volume) {
  Json& spec = volume["spec"];
  if (text_at(spec, "persistentVolumeReclaimPolicy").empty()) spec["persistentVolumeReclaimPolicy"] = "Retain";
  if (!spec.contains("volumeMode")) spec["volumeMode"] = "Filesystem";
}

void prepare_volume(Json& volume) {
  volume["status"][kTransition] = member(volume["metadata"], "creationTimestamp");
}

// Whoever changes the phase may also give the time of the change.
void note_transition(Json& volume, const Json& old, WallTime now) {
  const Json &status = member(volume, "status"), &before = member(old, "status");
  const Json& given = member(status, kTransition);
  if (text_at(status, "phase") == text_at(before, "phase")) {
    if (given.is_null()) take_member(volume["status"], before, kTransition);
  } else if (given.is_null() || given == member(before, kTransition)) {
    volume["status"][kTransition] = api::format_time(now);
  }
}

// The old affinity, with those deprecated labels replaced that the new one replaces with their successors.
Json with_successors(Json old, const Json& affinity) {
  const Json now = affinity.flatten();
  const Json before = old.flatten();
  for (const auto& [place, label] : before.items()) {
    if (!place.ends_with("/key") || !label.is_string() || !now.contains(place)) continue;
    if (!deprecation_of_label(label).contains("; use " + now[place].dump())) continue;
    old[Json::json_pointer(place)] = now[place];
  }
  return old;
}

Warnings warn_of_volume(const Json& volume) {
  Warnings out;
  warn_of_annotation(volume, "", kBetaStorageClass, kUseStorageClassName, out);
  warn_of_annotation(volume, "", "volume.beta.kubernetes.io/mount-options",
                     R"(deprecated since v1.31; use "mountOptions" attribute instead)", out);
  const Json& spec = member(volume, "spec");
  if (text_at(spec, "persistentVolumeReclaimPolicy") == "Recycle") {
    out.emplace_back(
        "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended "
        "approach is to use dynamic provisioning.");
  }
  warn_of_node_selector(member(member(spec, "nodeAffinity"), "required"), "spec.nodeAffinity.required", out);
  for (const char* type : {"cephfs", "photonPersistentDisk", "scaleIO", "storageos", "glusterfs", "rbd"}) {
    warn_of_volume_type(spec, type, "spec", out);
  }
  return out;
}

void validate_volume_update(const Json& volume, const Json& old_volume, FieldErrors& errors) {
  Json spec = member(volume, "spec");
  const Json& old = member(old_volume, "spec");
  if (spec == old) return;
  // A volume without this secret may get one.
  const bool had_secret = !member(member(old, "csi"), "controllerExpandSecretRef").is_null();
  if (!had_secret && spec.contains("csi")) spec["csi"].erase("controllerExpandSecretRef");
  if (auto diff = struct_diff("core/v1.PersistentVolumeSource", old, spec); !diff.empty()) {
    errors.push_back(api::field::forbidden("spec.persistentvolumesource",
                                           "spec.persistentvolumesource is immutable after creation\n" + diff));
  }
  if (const Json& mode = member(spec, "volumeMode"); mode != member(old, "volumeMode")) {
    errors.push_back(api::field::invalid("volumeMode", mode, "field is immutable"));
  }
  const Json &affinity = member(spec, "nodeAffinity"), &old_affinity = member(old, "nodeAffinity");
  if (!old_affinity.is_null() && affinity != with_successors(old_affinity, affinity)) {
    errors.push_back(api::field::invalid_text("nodeAffinity",
                                              shown_field("core/v1.PersistentVolumeSpec", "nodeAffinity", affinity),
                                              "field is immutable, except for updating from beta label to GA"));
  }
  if (old.contains("volumeAttributesClassName") && !spec.contains("volumeAttributesClassName")) {
    errors.push_back(
        api::field::forbidden("spec.volumeAttributesClassName", "update from non-nil value to nil is forbidden"));
  }
}

}  // namespace

const Strategy& persistent_volume_strategy() {
  static const Strategy kStrategy{
      .resource = "persistentvolumes",
      .rechecks_metadata = true,
      .rechecks_fields = true,
      .set_defaults = set_persistent_volume_defaults,
      .prepare_for_create = prepare_volume,
      .note_time = note_transition,
      .validate_update = validate_volume_update,
      .warnings_on_create = warn_of_volume,
      .warnings_on_update = warn_of_volume,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
