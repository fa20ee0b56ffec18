// Computes how much of extended resources pods and ResourceClaims use through DeviceClasses.
#include "libs/api/quota/device_quota.hpp"

#include <algorithm>

#include "libs/api/names.hpp"

namespace kubeloop::api {
namespace {

constexpr std::string_view kQuotaOfRequests = "requests.";
constexpr std::string_view kQuotaOfClassDevices = ".deviceclass.resource.k8s.io/devices";

// The pod for whose extended resources the scheduler has created this claim; null for other claims.
const OwnerReference* extended_claim_owner(const ObjectMeta& claim) {
  const auto mark = claim.annotations.find("resource.kubernetes.io/extended-resource-claim");
  if (mark == claim.annotations.end() || mark->second != "true") return nullptr;
  const OwnerReference* owner = controller_of(claim);
  return owner != nullptr && owner->apiVersion == "v1" && owner->kind == "Pod" ? owner : nullptr;
}

// Anybody can set the annotation, so only one claim of a pod is exempt: the one in its status, or until then the first.
bool is_extended_claim_of(const Pod& pod, const ObjectMeta& claim, const ClaimSurroundings& around) {
  if (const auto& named = pod.status.extendedResourceClaimStatus) return named->resourceClaimName == claim.name;
  return !around.has_claim([&](const ObjectMeta& other) {
    const OwnerReference* owner = extended_claim_owner(other);
    if (owner == nullptr || owner->uid != pod.metadata.uid) return false;
    if (other.creationTimestamp == claim.creationTimestamp) return other.name < claim.name;
    return other.creationTimestamp.str() < claim.creationTimestamp.str();
  });
}

Amounts charged_to_owner(const ObjectMeta& claim, const ClaimSurroundings& around, WallTime now) {
  const OwnerReference* owner = extended_claim_owner(claim);
  const auto pod = owner != nullptr ? around.find_pod(owner->name) : nullptr;
  if (!pod || pod->metadata.uid != owner->uid || !is_extended_claim_of(*pod, claim, around)) return {};
  QuotaItem item = quota_item_of_pod(pod, now);
  add_implicit_resources(item);
  return item.usage;
}

}  // namespace

bool limits_extended_resources(const ResourceQuotaSpec& quota) {
  return std::ranges::any_of(quota.hard, [](const auto& limit) {
    const std::string_view name = limit.first;
    return name.starts_with(kImplicitQuotaPrefix) || (name.starts_with(kQuotaOfRequests) && !is_native_resource(name));
  });
}

void add_implicit_resources(QuotaItem& item) {
  if (!item.usage.contains("pods")) return;  // it has ended
  for (const auto& [resource, amount] : pod_requests(*item.pod)) {
    const std::string name = std::string(kQuotaOfRequests) + resource;
    if (name.starts_with(kImplicitQuotaPrefix)) item.usage[name] = amount;
  }
}

QuotaItem quota_item_of_device_claim(const ObjectMeta& claim, const ResourceClaimSpec& spec,
                                     const ClaimSurroundings& around, WallTime now) {
  QuotaItem item = quota_item_of_device_claim(spec);
  Amounts extended;
  for (const auto& [name, count] : item.usage) {
    if (!name.ends_with(kQuotaOfClassDevices)) continue;
    const auto found = around.find_class(name.substr(0, name.size() - kQuotaOfClassDevices.size()));
    if (!found || found->spec.extendedResourceName.empty()) continue;
    extended[std::string(kImplicitQuotaPrefix) + found->metadata.name] = count;
    extended[std::string(kQuotaOfRequests) + found->spec.extendedResourceName] += count;
  }
  if (extended.empty()) return item;
  Amounts charged = charged_to_owner(claim, around, now);
  for (const auto& [name, count] : extended) {
    if (count > charged[name]) item.usage[name] = count - charged[name];
  }
  return item;
}

}  // namespace kubeloop::api
