// Computes how much one object uses of a ResourceQuota, and whether the scopes of a quota include it. The API server
// uses this when it charges new objects, and the quota controller when it counts existing ones, so both always agree.
// Pure. Source: k8s.io/kubernetes/pkg/quota/v1/evaluator/core.
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/quota/amounts.hpp"
#include "libs/api/views/devices.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/quota.hpp"
#include "libs/api/views/service.hpp"
#include "libs/api/views/storage.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::api {

struct QuotaItem {
  std::string resource;            // "pods", "deployments.apps"
  std::shared_ptr<const Pod> pod;  // only for pods: scopes depend on it
  Amounts usage;                   // by the resource names of quotas
  // Only for claims: the VolumeAttributesClasses that it has, wants or is changing to. Scopes depend on them.
  std::vector<std::string> attributes_classes;
};

// A pod that has ended, or whose deletion is overdue at `now`, only counts towards count/pods.
QuotaItem quota_item_of_pod(std::shared_ptr<const Pod> pod, WallTime now);
QuotaItem quota_item_of_service(const Service& service);
// A claim also uses the storage that it requests, in total and of its storage class.
QuotaItem quota_item_of_claim(const PersistentVolumeClaim& claim);
// A claim for devices also uses as many of each class as it can get at most.
QuotaItem quota_item_of_device_claim(const ResourceClaimSpec& spec);
inline constexpr std::string_view kDeviceClaimsResource = "resourceclaims.resource.k8s.io";
// Objects of other kinds are only counted: as count/RESOURCE.GROUP, and some core kinds also by their plain name.
QuotaItem quota_item_of_object(std::string resource);

// Whether `name`, a resource name in a quota, can apply to the item.
bool concerns(const QuotaItem& item, std::string_view name);
// Whether the quota's scopes include the item. A quota with scopes only applies to pods and claims.
bool is_covered(const QuotaItem& item, const ResourceQuotaSpec& quota);
// What the item uses of the limits in `hard`; empty when the quota does not apply to it.
Amounts charge_of(const QuotaItem& item, const ResourceQuotaSpec& quota, const StringMap& hard);

// The kind of object that a name in a quota counts: "configmaps" for "configmaps", "deployments.apps" for
// "count/deployments.apps", "persistentvolumeclaims" for "requests.storage". "" for what pods and services use.
std::string_view counted_resource(std::string_view name);

}  // namespace kubeloop::api
