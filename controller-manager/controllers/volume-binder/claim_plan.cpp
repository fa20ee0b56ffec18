// Finds a volume for a claim and binds the two, or asks a provisioner for one. Also chooses the default storage class,
// and reports claims that have lost their volume or wait to grow.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "controller-manager/controllers/volume-binder/matching.hpp"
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

Effects leave_claim(const Claim& claim, Reason why) {
  return Effects().decide(Decision::leaves(api::kPersistentVolumeClaims, claim.metadata, std::move(why)));
}

Effects wait_with_claim(const Claim& claim, Reason why) {
  return Effects().decide(Decision::waits(api::kPersistentVolumeClaims, claim.metadata, std::move(why)));
}

Reason with_volume_name(const char* rule, const Claim& claim) {
  return Reason(rule).field("spec.volumeName", claim.spec.volumeName);
}

// `rivals` are the volumes among which it was chosen.
Effects bind_both(const Volume& volume, const Claim& claim, const std::vector<const Volume*>& rivals = {}) {
  if (!volume.spec.claimRef || volume.spec.claimRef->uid != claim.metadata.uid) {
    Fields fields = {{"spec.claimRef", claim_reference(claim.metadata)}};
    if (!volume.spec.claimRef) fields.push_back({"metadata.annotations", {{api::kBoundByController, "yes"}}});
    Reason reason = binding_reason(volume, claim);
    if (!volume.spec.claimRef) reason.among(passed_over(rivals, claim, &volume));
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
    return Effects().decide(
        Decision::settled(api::kPersistentVolumeClaims, claim.metadata, with_volume_name("claim-bound", claim)));
  }
  return patch_claim(claim, status, "status");
}

Effects lose_claim(const Claim& claim, const char* reason, const char* message) {
  if (claim.status.phase == "Lost") return leave_claim(claim, with_volume_name("volume-lost", claim));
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

std::string mismatch_message(Misfit misfit, const Volume& volume) {
  if (misfit == Misfit::kDeleted) return fmt::format("the volume is marked for deletion \"{}\"", volume.metadata.name);
  if (misfit == Misfit::kCapacity) return "requested PV is too small";
  if (misfit == Misfit::kClass) return "storageClassName does not match";
  if (misfit == Misfit::kAttributes) return "volumeAttributesClassName does not match";
  return misfit == Misfit::kMode ? "incompatible volumeMode" : "incompatible accessMode";
}

Effects plan_named_volume(const Claim& claim, const Volume* volume) {
  if (!volume) return wait_with_claim(claim, with_volume_name("no-such-volume", claim));
  const Misfit misfit = misfit_of(*volume, claim);
  if (misfit == Misfit::kNone || api::is_reserved_for(*volume, claim)) return bind_both(*volume, claim);
  const auto& name = volume->metadata.name;
  auto effects =
      leave_claim(claim, with_volume_name("named-volume-unfit", claim).among(passed_over({volume}, claim, nullptr)));
  if (misfit == Misfit::kTaken) {
    return effects.warning(about_claim(claim), "FailedBinding",
                           fmt::format("volume \"{}\" already bound to a different claim.", name));
  }
  return effects.warning(
      about_claim(claim), "VolumeMismatch",
      fmt::format("Cannot bind to requested volume \"{}\": {}", name, mismatch_message(misfit, *volume)));
}

// No volume fits, and `why` says why none can be made.
Effects leave_without_volume(const ClaimSituation& situation, Reason why) {
  const Claim& claim = situation.claim;
  auto volumes = situation.candidates;
  const auto is_new = [&](const Volume* volume) { return misfit_of(*volume, claim) == Misfit::kPhase; };
  if (std::ranges::any_of(volumes, is_new)) return wait_with_claim(claim, Reason("volume-is-new"));
  for (const auto& [name, volume] : situation.volumes | std::views::take(kMostVolumesTold)) {
    const bool is_of_other_claim = volume->spec.claimRef && std::ranges::count(volumes, volume.get()) == 0;
    if (is_of_other_claim && api::class_of(*volume) == api::class_of(claim)) volumes.push_back(volume.get());
  }
  return leave_claim(claim, why.among(passed_over(volumes, claim, nullptr)));
}

Reason with_class_field(const char* rule, const api::StorageClass& class_, const char* path, const std::string& value) {
  return Reason(rule)
      .with("class", class_.metadata.name)
      .field_of(api::flow_key(api::kStorageClasses, class_.metadata), path, value);
}

Effects wait_for_consumer(const ClaimSituation& situation, const api::StorageClass& class_) {
  const Claim& claim = situation.claim;
  const auto& pods = situation.waiting_pods;
  const bool is_hopeless = class_.provisioner == "kubernetes.io/no-provisioner" && !best_match(situation, false);
  const auto reason = [&](const char* rule, const char* path, const std::string& value) {
    return with_class_field(rule, class_, path, value);
  };
  auto effects = is_hopeless
                     ? leave_without_volume(situation, reason("no-provisioner", "provisioner", class_.provisioner))
                     : wait_with_claim(claim, reason("first-consumer", "volumeBindingMode", class_.volumeBindingMode));
  if (pods.empty()) {
    return effects.normal(about_claim(claim), "WaitForFirstConsumer",
                          "waiting for first consumer to be created before binding");
  }
  return effects.normal(
      about_claim(claim), "WaitForPodScheduled",
      fmt::format("waiting for {} {} to be scheduled", pods.size() > 1 ? "pods" : "pod", fmt::join(pods, ",")));
}

Effects ask_provisioner(const ClaimSituation& situation, const api::StorageClass& class_) {
  const Claim& claim = situation.claim;
  const auto reason = [&](const char* rule) {
    return with_class_field(rule, class_, "provisioner", class_.provisioner);
  };
  std::string provisioner = class_.provisioner;
  for (const auto& [old_name, driver] : kMigratedProvisioners) {
    if (provisioner == old_name) provisioner = driver;
  }
  if (provisioner.starts_with("kubernetes.io/")) {
    return leave_without_volume(situation, reason("no-provisioner"))
        .warning(about_claim(claim), "ProvisioningFailed", "no volume plugin matched name: " + provisioner);
  }
  const Candidates unfit = passed_over(situation.candidates, claim, nullptr);
  auto effects = unfit.is_empty() ? wait_with_claim(claim, reason("waits-provisioner"))
                                  : leave_claim(claim, reason("new-volume-instead").among(unfit));
  if (entry_of(claim.metadata.annotations, api::kStorageProvisioner) != provisioner) {
    const json annotations = {{api::kStorageProvisioner, provisioner},
                              {"volume.beta.kubernetes.io/storage-provisioner", provisioner}};
    return effects.update(api::kPersistentVolumeClaims, claim.metadata, {{"metadata.annotations", annotations}});
  }
  return effects.normal(about_claim(claim), "ExternalProvisioning",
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
  if (!claim.spec.volumeName.empty()) return plan_named_volume(claim, situation.named);

  const auto class_name = api::class_of(claim);
  const auto found = situation.classes.find(class_name);
  const auto* class_ = found == situation.classes.end() ? nullptr : found->second.get();
  const bool scheduler_chooses = class_ && class_->volumeBindingMode == "WaitForFirstConsumer";
  if (const auto* volume = best_match(situation, scheduler_chooses))
    return bind_both(*volume, claim, situation.candidates);
  if (scheduler_chooses && !claim.metadata.annotations.contains(api::kSelectedNode))
    return wait_for_consumer(situation, *class_);
  if (class_) return ask_provisioner(situation, *class_);
  if (!class_name.empty()) {
    return leave_without_volume(situation, with_class_of(Reason("no-such-class"), claim))
        .warning(about_claim(claim), "ProvisioningFailed",
                 fmt::format("storageclass.storage.k8s.io \"{}\" not found", class_name));
  }
  if (const auto* usual = default_class_of(situation.classes); usual && !claim.spec.storageClassName)
    return patch_claim(claim, {{"spec.storageClassName", usual->metadata.name}}).because(Reason("default-class"));
  const Reason why(claim.spec.storageClassName ? "empty-class" : "no-default-class");
  return leave_without_volume(situation, with_class_of(why, claim))
      .normal(about_claim(claim), "FailedBinding",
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
