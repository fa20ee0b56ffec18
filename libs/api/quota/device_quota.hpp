// Quota for extended resources that devices provide. If a DeviceClass has an extendedResourceName, its devices count
// towards "requests.NAME" and towards the implicit name of the class, whether a container or a ResourceClaim requests
// them. Pure. Source: pods.go and resource_claims.go in k8s.io/kubernetes/pkg/quota/v1/evaluator/core.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "libs/api/quota/quota_item.hpp"

namespace kubeloop::api {

// Followed by the name of a DeviceClass.
inline constexpr std::string_view kImplicitQuotaPrefix = "requests.deviceclass.resource.kubernetes.io/";

// Whether ResourceClaims may count towards one of the quota's "requests." names.
bool limits_extended_resources(const ResourceQuotaSpec& quota);

// Adds to the item of a pod what its containers request by implicit names.
void add_implicit_resources(QuotaItem& item);

// The other objects on which the usage of a claim depends. The functions return null for what does not exist.
struct ClaimSurroundings {
  std::function<std::shared_ptr<const DeviceClass>(const std::string& name)> find_class;
  // These two look in the claim's namespace.
  std::function<std::shared_ptr<const Pod>(const std::string& name)> find_pod;
  std::function<bool(const std::function<bool(const ObjectMeta&)>& matches)> has_claim;
};

// The item of the claim's spec, with the extended resources of its classes. The claim that the scheduler has created
// for a pod's extended resources is not charged what that pod is charged already.
QuotaItem quota_item_of_device_claim(const ObjectMeta& claim, const ResourceClaimSpec& spec,
                                     const ClaimSurroundings& around, WallTime now);

}  // namespace kubeloop::api
