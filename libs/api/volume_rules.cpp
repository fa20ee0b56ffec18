// Compares a volume with what a claim asks for.
#include "libs/api/volume_rules.hpp"

#include <algorithm>

#include "libs/api/quantity.hpp"

namespace kubeloop::api {
namespace {

std::string annotated_class_or(const ObjectMeta& metadata, const std::string& in_spec) {
  const auto annotation = metadata.annotations.find("volume.beta.kubernetes.io/storage-class");
  return annotation == metadata.annotations.end() ? in_spec : annotation->second;
}

std::int64_t storage_bytes(const StringMap& amounts) {
  const auto storage = amounts.find("storage");
  return storage == amounts.end() ? 0 : quantity_value(storage->second);
}

}  // namespace

std::string class_of(const PersistentVolumeClaim& claim) {
  return annotated_class_or(claim.metadata, claim.spec.storageClassName.value_or(""));
}

std::string class_of(const PersistentVolume& volume) {
  return annotated_class_or(volume.metadata, volume.spec.storageClassName);
}

std::int64_t size_of(const PersistentVolumeClaim& claim) {
  return storage_bytes(claim.spec.resources.requests);
}

std::int64_t size_of(const PersistentVolume& volume) {
  return storage_bytes(volume.spec.capacity);
}

std::string claim_name_of(const Pod& pod, const Volume& volume) {
  if (volume.persistentVolumeClaim) return volume.persistentVolumeClaim->claimName;
  return volume.ephemeral ? pod.metadata.name + "-" + volume.name : "";
}

std::vector<std::string> claim_keys_of(const Pod& pod) {
  std::vector<std::string> keys;
  for (const auto& volume : pod.spec.volumes) {
    if (const auto name = claim_name_of(pod, volume); !name.empty())
      keys.push_back(pod.metadata.namespace_ + "/" + name);
  }
  return keys;
}

std::string claim_key_of(const PersistentVolume& volume) {
  const auto& reference = volume.spec.claimRef;
  return reference ? reference->namespace_ + "/" + reference->name : "";
}

bool is_made_for(const PersistentVolumeClaim& claim, const Pod& pod) {
  const auto* owner = controller_of(claim.metadata);
  return owner && owner->uid == pod.metadata.uid;
}

bool is_reserved_for(const PersistentVolume& volume, const PersistentVolumeClaim& claim) {
  const auto& reference = volume.spec.claimRef;
  return reference && reference->name == claim.metadata.name && reference->namespace_ == claim.metadata.namespace_ &&
         (reference->uid.empty() || reference->uid == claim.metadata.uid);
}

bool can_hold(const PersistentVolume& volume, const PersistentVolumeClaim& claim) {
  return volume.metadata.deletionTimestamp.empty() && volume.spec.volumeMode == claim.spec.volumeMode &&
         volume.spec.volumeAttributesClassName == claim.spec.volumeAttributesClassName &&
         size_of(volume) >= size_of(claim);
}

bool satisfies(const PersistentVolume& volume, const PersistentVolumeClaim& claim) {
  if (volume.spec.claimRef || volume.status.phase != "Available") return false;
  if (class_of(volume) != class_of(claim) || !can_hold(volume, claim)) return false;
  if (claim.spec.selector) {
    const auto selector = to_label_selector(*claim.spec.selector);
    if (!selector || !selector->matches(volume.metadata.labels)) return false;
  }
  return has_access_modes(volume, claim);
}

bool has_access_modes(const PersistentVolume& volume, const PersistentVolumeClaim& claim) {
  return std::ranges::all_of(claim.spec.accessModes, [&](const std::string& mode) {
    return std::ranges::count(volume.spec.accessModes, mode) > 0;
  });
}

}  // namespace kubeloop::api
