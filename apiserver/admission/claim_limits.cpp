// LimitRanger for PersistentVolumeClaims: refuses a claim that requests less or more storage than the LimitRanges of
// its namespace allow. limit_ranger.cpp does the same for pods. Source:
// k8s.io/kubernetes/plugin/pkg/admission/limitranger.
#include <fmt/core.h>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kClaimType = "PersistentVolumeClaim";

// Why the claim is outside the bounds of this item of a LimitRange; "" when it is not.
std::string claim_violation(const Json& item, const api::Quantity& request) {
  const Json &least = member(member(item, "min"), "storage"), &most = member(member(item, "max"), "storage");
  const bool is_less = !least.is_null() && request < amount_of(least);
  const bool is_more = !most.is_null() && request > amount_of(most);
  if (!is_less && !is_more) return "";
  return fmt::format("{} storage usage per {} is {}, but request is {}", is_less ? "minimum" : "maximum", kClaimType,
                     amount_of(is_less ? least : most).text(), request.text());
}

class ClaimLimits final : public AdmissionPlugin {
 public:
  std::string_view name() const override { return "LimitRanger"; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    if (a.operation == Operation::kDelete || !a.is_for("persistentvolumeclaims")) return {};
    const Json& requests = member(member(member(*a.object, "spec"), "resources"), "requests");
    const auto request = amount_of(member(requests, "storage"));
    const auto prefix = "/registry/limitranges/" + a.namespace_ + "/";
    for (const auto& range : context.objects.list(prefix, prefix)) {
      for (const auto& item : member(member(range->object->document(), "spec"), "limits")) {
        if (text_at(item, "type") != kClaimType) continue;
        auto why = claim_violation(item, request);
        if (!why.empty()) return failure(a.forbidden(why));
      }
    }
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_claim_limits() {
  return std::make_unique<ClaimLimits>();
}

}  // namespace kubeloop::apiserver
