// Finds a volume for a claim and binds the two, or asks a provisioner for one. Also chooses the default storage class,
// and reports claims that have lost their volume or wait to grow.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "controller-manager/controllers/volume-binder/plan.hpp"
#include "controller-manager/framework/field_values.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/api/quantity.hpp"

namespace kubeloop::controller_manager::binder {
namespace {

using nlohmann::json;

// Provisioners that were once part of Kubernetes, and the CSI drivers that do their work now.
constexpr std::pair<std::string_view, std::string_view> kMigratedProvisioners[] = {
    {"kubernetes.io/aws-ebs", "ebs.csi.aws.com"},
    {"kubernetes.io/azure-disk", "disk.csi.azure.com"},
    {"kubernetes.io/azure-file", "file.csi.azure.com"},
    {"kubernetes.io/cinder", "cinder.csi.openstack.org"},
    {"kubernetes.io/gce-pd", "pd.csi.storage.gke.io"},
    {"kubernetes.io/portworx-volume", "pxd.portworx.com"},
    {"kubernetes.io/vsphere-volume", "csi.vsphere.vmware.com"}};

api::ObjectReference about_claim(const Claim& claim) {
  return reference_to(api::kPersistentVolumeClaims, claim.metadata);
}

Effects patch_claim(const Claim& claim, const Fields& fields, std::string_view subresource = "") {
  return Effects().update(api::kPersistentVolumeClaims, claim.metadata, fields, subresource);
}

Effects bind_both(const Volume& volume, const Claim& claim) {
  if (!volume.spec.claimRef || volume.spec.claimRef->uid != claim.metadata.uid) {
    Fields fields = {{"spec.claimRef", claim_reference(claim.metadata)}};
    if (!volume.spec.claimRef) fields.push_back({"metadata.annotations", {{api::kBoundByController, "yes"}}});
    const bool is_chosen = !volume.spec.claimRef && claim.spec.volumeName.empty();
    Reason reason(is_chosen ? "best-volume" : "named-volume");
    if (is_chosen) reason.with("size", entry_of(claim.spec.resources.requests, "storage"));
    return Effects().update(api::kPersistentVolumes, volume.metadata, fields).because(reason);
  }
  if (volume.status.phase != "Bound") return enter_phase(volume, "Bound");
  if (!claim.metadata.annotations.contains(api::kBindCompleted)) {
    json annotations = {{api::kBindCompleted, "yes"}};
    if (claim.spec.volumeName.empty()) annotations[api::kBoundByController] = "yes";
    return patch_claim(claim, {{"metadata.annotations", annotations}, {"spec.volumeName", volume.metadata.name}});
  }
  Fields status = {{"status.phase", "Bound"}, {"status.accessModes", volume.spec.accessModes}};
  if (claim.status.phase != "Bound") {  // afterwards these two belong to the driver
    status.push_back({"status.capacity", volume.spec.capacity});
    status.push_back({"status.currentVolumeAttributesClassName", null_if_empty(volume.spec.volumeAttributesClassName)});
  } else if (claim.status.accessModes == volume.spec.accessModes) {
    return {};
  }
  return patch_claim(claim, status, "status");
}

Effects lose_claim(const Claim& claim, const char* reason, const char* message) {
  if (claim.status.phase == "Lost") return {};
  const Fields status = {{"status.phase", "Lost"}, {"status.accessModes", nullptr}, {"status.capacity", nullptr}};
  return patch_claim(claim, status, "status").warning(about_claim(claim), reason, message);
}

Effects plan_bound_claim(const Claim& claim, const Volume* volume) {
  if (claim.spec.volumeName.empty())
    return lose_claim(claim, "ClaimLost",
                      "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!");
  if (!volume) {
    auto effects =
        lose_claim(claim, "ClaimLost", "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
    effects.absent = {api::kPersistentVolumes.path("", claim.spec.volumeName), ""};
    return effects;
  }
  if (!volume->spec.claimRef || api::is_reserved_for(*volume, claim)) return bind_both(*volume, claim);
  return lose_claim(claim, "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly");
}

// Why a claim cannot have the free volume that it names; "" if it can.
std::string mismatch_of(const Volume& volume, const Claim& claim) {
  if (!volume.metadata.deletionTimestamp.empty())
    return fmt::format("the volume is marked for deletion \"{}\"", volume.metadata.name);
  if (api::size_of(volume) < api::size_of(claim)) return "requested PV is too small";
  if (api::class_of(volume) != api::class_of(claim)) return "storageClassName does not match";
  if (volume.spec.volumeAttributesClassName != claim.spec.volumeAttributesClassName)
    return "volumeAttributesClassName does not match";
  if (volume.spec.volumeMode != claim.spec.volumeMode) return "incompatible volumeMode";
  return api::has_access_modes(volume, claim) ? "" : "incompatible accessMode";
}

Effects plan_named_volume(const Claim& claim, const Volume& volume) {
  if (api::is_reserved_for(volume, claim)) return bind_both(volume, claim);
  const auto& name = volume.metadata.name;
  if (volume.spec.claimRef) {
    return Effects().warning(about_claim(claim), "FailedBinding",
                             fmt::format("volume \"{}\" already bound to a different claim.", name));
  }
  const auto mismatch = mismatch_of(volume, claim);
  if (mismatch.empty()) return bind_both(volume, claim);
  return Effects().warning(about_claim(claim), "VolumeMismatch",
                           fmt::format("Cannot bind to requested volume \"{}\": {}", name, mismatch));
}

// A reserved volume comes first. Of the free ones, the one with the fewest access modes wins, then the smallest.
const Volume* best_match(const ClaimSituation& situation, bool scheduler_chooses) {
  const auto rank = [](const Volume* one) { return std::pair(one->spec.accessModes.size(), api::size_of(*one)); };
  const Claim& claim = situation.claim;
  const Volume* best = nullptr;
  for (const auto* volume : situation.candidates) {
    if (api::is_reserved_for(*volume, claim) && api::can_hold(*volume, claim) && api::has_access_modes(*volume, claim))
      return volume;
    if (!scheduler_chooses && api::satisfies(*volume, claim) && (!best || rank(volume) < rank(best))) best = volume;
  }
  return best;
}

Effects wait_for_consumer(const Claim& claim, const std::vector<std::string>& pods) {
  if (pods.empty()) {
    return Effects().normal(about_claim(claim), "WaitForFirstConsumer",
                            "waiting for first consumer to be created before binding");
  }
  return Effects().normal(
      about_claim(claim), "WaitForPodScheduled",
      fmt::format("waiting for {} {} to be scheduled", pods.size() > 1 ? "pods" : "pod", fmt::join(pods, ",")));
}

Effects ask_provisioner(const Claim& claim, std::string provisioner) {
  for (const auto& [old_name, driver] : kMigratedProvisioners) {
    if (provisioner == old_name) provisioner = driver;
  }
  if (provisioner.starts_with("kubernetes.io/"))
    return Effects().warning(about_claim(claim), "ProvisioningFailed", "no volume plugin matched name: " + provisioner);
  if (entry_of(claim.metadata.annotations, api::kStorageProvisioner) != provisioner) {
    const json annotations = {{api::kStorageProvisioner, provisioner},
                              {"volume.beta.kubernetes.io/storage-provisioner", provisioner}};
    return patch_claim(claim, {{"metadata.annotations", annotations}});
  }
  return Effects().normal(about_claim(claim), "ExternalProvisioning",
                          fmt::format("Waiting for a volume to be created either by the external provisioner '{}' or "
                                      "manually by the system administrator. If volume creation is delayed, please "
                                      "verify that the provisioner is running and correctly registered.",
                                      provisioner));
}

}  // namespace

const api::StorageClass* default_class_of(const Classes& classes) {
  const api::StorageClass* newest = nullptr;
  for (const auto& [name, one] : classes) {
    const auto& metadata = one->metadata;
    const bool is_default =
        entry_of(metadata.annotations, api::kIsDefaultClass) == "true" ||
        entry_of(metadata.annotations, "storageclass.beta.kubernetes.io/is-default-class") == "true";
    if (is_default && (!newest || metadata.creationTimestamp > newest->metadata.creationTimestamp)) newest = one.get();
  }
  return newest;
}

Effects plan_claim(const ClaimSituation& situation) {
  const Claim& claim = situation.claim;
  if (claim.metadata.annotations.contains(api::kBindCompleted)) return plan_bound_claim(claim, situation.named);
  if (!claim.spec.volumeName.empty()) return situation.named ? plan_named_volume(claim, *situation.named) : Effects();

  const auto class_name = api::class_of(claim);
  const auto found = situation.classes.find(class_name);
  const auto* class_ = found == situation.classes.end() ? nullptr : found->second.get();
  const bool scheduler_chooses = class_ && class_->volumeBindingMode == "WaitForFirstConsumer";
  if (const auto* volume = best_match(situation, scheduler_chooses)) return bind_both(*volume, claim);
  if (scheduler_chooses && !claim.metadata.annotations.contains(api::kSelectedNode))
    return wait_for_consumer(claim, situation.waiting_pods);
  if (class_) return ask_provisioner(claim, class_->provisioner);
  if (!class_name.empty()) {
    return Effects().warning(about_claim(claim), "ProvisioningFailed",
                             fmt::format("storageclass.storage.k8s.io \"{}\" not found", class_name));
  }
  if (const auto* usual = default_class_of(situation.classes); usual && !claim.spec.storageClassName)
    return patch_claim(claim, {{"spec.storageClassName", usual->metadata.name}});
  return Effects().normal(about_claim(claim), "FailedBinding",
                          "no persistent volumes available for this claim and no storage class is set");
}

bool wants_to_grow(const Claim& claim) {
  return claim.status.phase == "Bound" &&
         api::size_of(claim) > api::quantity_value(entry_of(claim.status.capacity, "storage"));
}

Effects plan_expansion(const Claim& claim) {
  if (!wants_to_grow(claim)) return {};
  return Effects().normal(about_claim(claim), "ExternalExpanding",
                          "waiting for an external controller to expand this PVC");
}

}  // namespace kubeloop::controller_manager::binder
