// Checker "quota-status": at rest, the status of every ResourceQuota and PodDisruptionBudget has the correct counts.
#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"
#include "libs/api/quota/device_quota.hpp"

namespace kubeloop::simulator {
namespace {

api::ClaimSurroundings surroundings_at_rest(const RestState& state, const std::string& namespace_) {
  api::ClaimSurroundings around;
  around.find_class = [&state](const std::string& name) -> std::shared_ptr<const api::DeviceClass> {
    for (const auto& one : state.device_classes) {
      if (one.metadata.name == name) return std::make_shared<api::DeviceClass>(one);
    }
    return nullptr;
  };
  around.find_pod = [&state, namespace_](const std::string& name) -> std::shared_ptr<const api::Pod> {
    for (const auto& pod : state.pods) {
      if (pod->metadata.namespace_ == namespace_ && pod->metadata.name == name) return pod;
    }
    return nullptr;
  };
  around.has_claim = [&state, namespace_](const auto& matches) {
    return std::ranges::any_of(state.device_claims, [&](const api::ResourceClaim& claim) {
      return claim.metadata.namespace_ == namespace_ && matches(claim.metadata);
    });
  };
  return around;
}

api::Amounts used_in(const RestState& state, const api::ResourceQuota& quota) {
  api::Amounts out;
  const auto& namespace_ = quota.metadata.namespace_;
  auto charge = [&](const api::QuotaItem& item) {
    api::add_amounts(out, api::charge_of(item, quota.spec, quota.spec.hard));
  };
  for (const auto& pod : state.pods) {
    if (pod->metadata.namespace_ == namespace_) charge(api::quota_item_of_pod(pod, state.wall));
  }
  for (const auto& service : state.services) {
    if (service.metadata.namespace_ == namespace_) charge(api::quota_item_of_service(service));
  }
  for (const auto& claim : state.claims) {
    if (claim.metadata.namespace_ == namespace_) charge(api::quota_item_of_claim(claim));
  }
  const auto around = surroundings_at_rest(state, namespace_);
  for (const auto& claim : state.device_claims) {
    if (claim.metadata.namespace_ != namespace_) continue;
    charge(api::quota_item_of_device_claim(claim.metadata, claim.spec, around, state.wall));
  }
  constexpr std::array<std::string_view, 4> kDone{"pods", "services", "persistentvolumeclaims",
                                                  api::kDeviceClaimsResource};
  for (const auto& object : state.objects) {
    bool is_other = std::ranges::find(kDone, object.resource) == kDone.end();
    if (is_other && object.metadata.namespace_ == namespace_) charge(api::quota_item_of_object(object.resource));
  }
  return out;
}

class RestQuotas final : public Checker {
 public:
  std::string_view name() const override { return "quota-status"; }
  std::string_view rule() const override {
    return "at rest, a ResourceQuota's status.used is the sum of what its namespace uses, and a PodDisruptionBudget "
           "has the correct number of healthy pods";
  }
  void check_rest(const RestState& state) override;

 private:
  void check_quota(const RestState& state, const api::ResourceQuota& quota);
  void check_budget(const RestState& state, const api::PodDisruptionBudget& budget);
};

void RestQuotas::check_rest(const RestState& state) {
  for (const auto& quota : state.quotas) check_quota(state, quota);
  for (const auto& budget : state.budgets) check_budget(state, budget);
}

void RestQuotas::check_quota(const RestState& state, const api::ResourceQuota& quota) {
  // A terminating pod stops counting at a certain time. No event informs the controller of this, so its counts may be
  // outdated.
  auto pods = state.pods_in.find(quota.metadata.namespace_);
  bool is_countable = pods == state.pods_in.end() || std::ranges::all_of(pods->second, [](const api::Pod* pod) {
                        return pod->metadata.deletionTimestamp.empty();
                      });
  if (!is_countable || !quota.metadata.deletionTimestamp.empty()) return;
  auto used = used_in(state, quota);
  auto reported = api::read_amounts(quota.status.used);
  for (const auto& [name, text] : quota.spec.hard) {
    auto it = reported.find(name);
    // Resources that nothing counts have no entry.
    if (it == reported.end()) continue;
    // Whether pods count towards these depends on the release, which a checker does not know.
    if (name.starts_with(api::kImplicitQuotaPrefix)) continue;
    auto counted = used.contains(name) ? used[name] : api::Quantity();
    if (it->second == counted) continue;
    report_violation(
        fmt::format("resourcequotas/{}/{} says that {} of {} are used, they are {}", quota.metadata.namespace_,
                    quota.metadata.name, it->second.text(), name, counted.text()),
        0, state.at);
  }
}

void RestQuotas::check_budget(const RestState& state, const api::PodDisruptionBudget& budget) {
  bool is_counted = budget.spec.selector && budget.metadata.deletionTimestamp.empty();
  if (!is_counted || !budget.status.disruptedPods.empty()) return;
  // As in Kubernetes, a budget that cannot be computed, such as a percentage of a DaemonSet, keeps its old counts.
  const auto* allowed = api::find_condition(budget.status.conditions, "DisruptionAllowed");
  if (allowed && allowed->reason == "SyncFailed") return;
  auto selector = api::to_label_selector(*budget.spec.selector);
  if (!selector) return;
  std::int64_t healthy = 0;
  auto it = state.pods_in.find(budget.metadata.namespace_);
  if (it != state.pods_in.end()) {
    for (const auto* pod : it->second) {
      bool is_healthy = is_active(*pod) && is_ready(*pod) && selector->matches(pod->metadata.labels);
      healthy += is_healthy ? 1 : 0;
    }
  }
  if (budget.status.currentHealthy == healthy) return;
  report_violation(fmt::format("poddisruptionbudgets.policy/{}/{} says that {} pods are healthy, they are {}",
                               budget.metadata.namespace_, budget.metadata.name, budget.status.currentHealthy, healthy),
                   0, state.at);
}

}  // namespace

std::unique_ptr<Checker> make_rest_quotas() {
  return std::make_unique<RestQuotas>();
}

}  // namespace kubeloop::simulator
