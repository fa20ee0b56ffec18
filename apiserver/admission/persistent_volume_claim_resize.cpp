// PersistentVolumeClaimResize: a claim can request more storage only if its storage class allows volumes to grow.
#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"

namespace kubeloop::apiserver {
namespace {

api::Quantity requested_storage(const Json& claim) {
  return amount_of(member(member(member(member(claim, "spec"), "resources"), "requests"), "storage"));
}

bool can_grow(const ObjectMap& objects, const std::string& class_name) {
  if (class_name.empty()) return false;
  auto stored = objects.get("/registry/storageclasses/" + class_name);
  return stored && member(stored->object->document(), "allowVolumeExpansion") == true;
}

class PersistentVolumeClaimResize final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "PersistentVolumeClaimResize"; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    if (a.operation != Operation::kUpdate || !a.is_for("persistentvolumeclaims")) return {};
    if (requested_storage(*a.object) <= requested_storage(*a.old_object)) return {};
    if (can_grow(context.objects, text_at(member(*a.object, "spec"), "storageClassName"))) return {};
    return failure(
        a.forbidden("only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must "
                    "support resize"));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_persistent_volume_claim_resize() {
  return std::make_unique<PersistentVolumeClaimResize>();
}

}  // namespace kubeloop::apiserver
