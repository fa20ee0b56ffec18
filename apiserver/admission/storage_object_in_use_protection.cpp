// StorageObjectInUseProtection: adds a finalizer to new claims, volumes and VolumeAttributesClasses. A controller
// removes it when the object is no longer in use, so that it cannot disappear before.
#include <algorithm>
#include <array>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kProtections{{
    {"persistentvolumeclaims", "kubernetes.io/pvc-protection"},
    {"persistentvolumes", "kubernetes.io/pv-protection"},
    {"volumeattributesclasses.storage.k8s.io", "kubernetes.io/vac-protection"},
}};

class StorageObjectInUseProtection final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "StorageObjectInUseProtection"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext&) const override {
    if (a.operation != Operation::kCreate) return {};
    for (const auto& [resource, finalizer] : kProtections) {
      if (!a.is_for(resource)) continue;
      Json& finalizers = (*a.object)["metadata"]["finalizers"];
      if (!finalizers.is_array()) finalizers = Json::array();
      if (std::find(finalizers.begin(), finalizers.end(), finalizer) == finalizers.end())
        finalizers.push_back(finalizer);
    }
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_storage_object_in_use_protection() {
  return std::make_unique<StorageObjectInUseProtection>();
}

}  // namespace kubeloop::apiserver
