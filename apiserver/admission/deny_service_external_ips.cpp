// DenyServiceExternalIPs: a Service may keep and drop external IPs, but get no new one. Source:
// plugin/pkg/admission/network/denyserviceexternalips.
#include "apiserver/admission/optional_plugin.hpp"

namespace kubeloop::apiserver {
namespace {

class DenyServiceExternalIps final : public OptionalPlugin {
 public:
  std::string_view name() const override { return "DenyServiceExternalIPs"; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext&) const override {
    if (!creates_or_updates(a) || !a.is_for("services")) return {};
    std::set<Json> known;
    if (a.old_object != nullptr) {
      for (const auto& address : member(member(*a.old_object, "spec"), "externalIPs")) known.insert(address);
    }
    for (const auto& address : member(member(*a.object, "spec"), "externalIPs")) {
      if (!known.contains(address)) return failure(a.forbidden("Use of external IPs is denied by admission control"));
    }
    return {};
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_deny_service_external_ips() {
  return std::make_unique<DenyServiceExternalIps>();
}

}  // namespace kubeloop::apiserver
