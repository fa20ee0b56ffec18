// ResourceQuota: refuses a write with which the namespace would use more than its quotas allow. This plugin only
// checks against the recorded usage; registry/charge_quota.hpp then adds the object to that usage.
#include "apiserver/admission/plugins.hpp"
#include "apiserver/registry/charge_quota.hpp"
#include "libs/api/codec/view.hpp"

namespace kubeloop::apiserver {
namespace {

class ResourceQuota final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "ResourceQuota"; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    if (a.operation == Operation::kDelete || a.subresource == "status" || a.namespace_.empty()) return {};
    auto prefix = "/registry/resourcequotas/" + a.namespace_ + "/";
    auto quotas = context.objects.list(prefix, prefix);
    if (quotas.empty()) return {};
    // The time matters only for pods whose grace period may be over; these count like others here.
    const auto charge = quota_charge_of(context.objects, a, WallTime());
    if (!charge) return {};
    for (const auto& stored : quotas) {
      auto quota = stored->object->view<api::ResourceQuota>();
      if (!quota) continue;
      if (auto fits = check_quota(**quota, *charge); !fits) return failure(a.forbidden(fits.error()));
    }
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_resource_quota() {
  return std::make_unique<ResourceQuota>();
}

}  // namespace kubeloop::apiserver
