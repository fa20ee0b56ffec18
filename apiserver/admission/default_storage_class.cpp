// DefaultStorageClass: a new claim that names no storage class gets the default one. An empty name means none, and is
// kept.
#include "apiserver/admission/default_class.hpp"
#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kStorageClassPrefix = "/registry/storageclasses/";
constexpr const char* kOldClassAnnotation = "volume.beta.kubernetes.io/storage-class";

class DefaultStorageClass final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "DefaultStorageClass"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext& context) const override {
    if (a.operation != Operation::kCreate || !a.is_for("persistentvolumeclaims")) return {};
    const Json& annotations = member(member(*a.object, "metadata"), "annotations");
    const bool has_class = !member(member(*a.object, "spec"), "storageClassName").is_null() ||
                           !member(annotations, kOldClassAnnotation).is_null();
    if (has_class) return {};
    auto name = default_class(context.objects, kStorageClassPrefix,
                              {"storageclass.kubernetes.io", "storageclass.beta.kubernetes.io"});
    if (name.empty()) return {};
    context.will_change(a, "the default StorageClass");
    (*a.object)["spec"]["storageClassName"] = std::move(name);
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_default_storage_class() {
  return std::make_unique<DefaultStorageClass>();
}

}  // namespace kubeloop::apiserver
