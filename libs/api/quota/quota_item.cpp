// Computes the quota usage of pods, services and other objects, and matches them with the scopes of a quota.
#include "libs/api/quota/quota_item.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include "libs/api/device_rules.hpp"
#include "libs/api/names.hpp"
#include "libs/api/quota/amounts.hpp"
#include "libs/api/time.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::api {
namespace {

constexpr std::string_view kCount = "count/";
constexpr std::string_view kRequestsPrefix = "requests.";
constexpr std::string_view kClaims = "persistentvolumeclaims";
constexpr std::string_view kStorage = "requests.storage";
constexpr std::string_view kOfClass = ".storageclass.storage.k8s.io/";  // between the class and one of these names
constexpr std::string_view kDevicesOfClass = ".deviceclass.resource.k8s.io/devices";
constexpr std::array<std::string_view, 6> kCountedByName{
    "configmaps", "persistentvolumeclaims", "replicationcontrollers", "resourcequotas", "secrets", "services"};
constexpr std::array<std::string_view, 11> kPodQuotaNames{"count/pods",
                                                          "cpu",
                                                          "memory",
                                                          "ephemeral-storage",
                                                          "requests.cpu",
                                                          "requests.memory",
                                                          "requests.ephemeral-storage",
                                                          "limits.cpu",
                                                          "limits.memory",
                                                          "limits.ephemeral-storage",
                                                          "pods"};

Quantity one() {
  return Quantity::from_value(1);
}

template <class List>
bool is_listed(const List& list, std::string_view name) {
  return std::ranges::find(list, name) != list.end();
}

bool is_pod_quota_name(std::string_view name) {
  if (is_listed(kPodQuotaNames, name) || name.starts_with("hugepages-") || name.starts_with("requests.hugepages-"))
    return true;
  return !is_native_resource(name) && name.starts_with(kRequestsPrefix);
}

// The usage of a pod that has not ended.
Amounts compute_usage(const Pod& pod) {
  Amounts out;
  out["pods"] = one();
  for (const auto& [name, amount] : pod_requests(pod)) {
    bool is_compute = name == "cpu" || name == "memory" || name == "ephemeral-storage";
    bool is_huge_page = name.starts_with("hugepages-");
    if (is_compute || is_huge_page) out[name] = amount;
    if (is_compute || is_huge_page || is_extended_resource(name)) out[std::string(kRequestsPrefix) + name] = amount;
  }
  for (const auto& [name, amount] : pod_limits(pod)) {
    if (name == "cpu" || name == "memory" || name == "ephemeral-storage") out["limits." + name] = amount;
  }
  return out;
}

// Whether the pod should have been gone by `now`. Usually its node is lost; its usage must not block its replacement.
bool is_overdue(const Pod& pod, WallTime now) {
  const auto& metadata = pod.metadata;
  if (metadata.deletionTimestamp.empty() || !metadata.deletionGracePeriodSeconds) return false;
  auto at = parse_time(metadata.deletionTimestamp);
  return at && now > *at + std::chrono::seconds(*metadata.deletionGracePeriodSeconds);
}

// Whether the requirement holds for an object with this class; "" for one without.
bool selects(const ScopeRequirement& scope, const std::string& class_name) {
  if (scope.operator_ == "Exists") return !class_name.empty();
  if (scope.operator_ == "DoesNotExist") return class_name.empty();
  const bool is_named = !class_name.empty() && is_listed(scope.values, class_name);
  return scope.operator_ == "In" ? is_named : !is_named;
}

bool crosses_namespaces(const PodAffinity& affinity) {
  auto crosses = [](const PodAffinityTerm& term) { return !term.namespaces.empty() || term.namespaceSelector; };
  return std::ranges::any_of(affinity.requiredDuringSchedulingIgnoredDuringExecution, crosses) ||
         std::ranges::any_of(affinity.preferredDuringSchedulingIgnoredDuringExecution, crosses,
                             &WeightedPodAffinityTerm::podAffinityTerm);
}

bool is_in_scope(const Pod& pod, const ScopeRequirement& scope) {
  const auto& name = scope.scopeName;
  bool is_ending = pod.spec.activeDeadlineSeconds && *pod.spec.activeDeadlineSeconds >= 0;
  if (name == "Terminating") return is_ending;
  if (name == "NotTerminating") return !is_ending;
  if (name == "BestEffort") return pod.status.qosClass == "BestEffort";
  if (name == "NotBestEffort") return pod.status.qosClass != "BestEffort";
  if (name == "CrossNamespacePodAffinity") {
    const auto& affinity = pod.spec.affinity;
    return affinity && (crosses_namespaces(affinity->podAffinity) || crosses_namespaces(affinity->podAntiAffinity));
  }
  return name == "PriorityClass" && selects(scope, pod.spec.priorityClassName);
}

bool is_in_scope(const QuotaItem& item, const ScopeRequirement& scope) {
  if (item.pod) return is_in_scope(*item.pod, scope);
  if (item.resource != kClaims || scope.scopeName != "VolumeAttributesClass") return false;
  if (item.attributes_classes.empty()) return selects(scope, "");
  return std::ranges::any_of(item.attributes_classes, [&](const std::string& name) { return selects(scope, name); });
}

// In whole bytes. While a claim shrinks after a failed expansion, its volume may still have more than it requests.
Quantity storage_of(const PersistentVolumeClaim& claim) {
  auto requested = read_amounts(claim.spec.resources.requests)["storage"];
  auto amount = std::max(requested, read_amounts(claim.status.allocatedResources)["storage"]);
  return Quantity::from_value(amount.value(), amount.format());
}

}  // namespace

QuotaItem quota_item_of_pod(std::shared_ptr<const Pod> pod, WallTime now) {
  QuotaItem item;
  item.resource = "pods";
  if (!pod->is_terminal() && !is_overdue(*pod, now)) item.usage = compute_usage(*pod);
  item.usage["count/pods"] = one();
  item.pod = std::move(pod);
  return item;
}

QuotaItem quota_item_of_service(const Service& service) {
  auto item = quota_item_of_object("services");
  bool is_balanced = service.spec.type == "LoadBalancer";
  // A load balancer can do without node ports. The API server has assigned all others before it charges a quota.
  const auto ports = std::ranges::count_if(service.spec.ports, [](const auto& port) { return port.nodePort != 0; });
  item.usage["services.nodeports"] = Quantity::from_value(ports);
  item.usage["services.loadbalancers"] = Quantity::from_value(is_balanced ? 1 : 0);
  return item;
}

QuotaItem quota_item_of_claim(const PersistentVolumeClaim& claim) {
  auto item = quota_item_of_object(std::string(kClaims));
  item.usage[std::string(kStorage)] = storage_of(claim);
  if (auto prefix = class_of(claim); !prefix.empty()) {
    prefix += kOfClass;
    item.usage[prefix + std::string(kClaims)] = one();
    item.usage[prefix + std::string(kStorage)] = storage_of(claim);
  }
  for (const auto* name : {&claim.spec.volumeAttributesClassName, &claim.status.currentVolumeAttributesClassName,
                           &claim.status.modifyVolumeStatus.targetVolumeAttributesClassName}) {
    if (!name->empty()) item.attributes_classes.push_back(*name);
  }
  return item;
}

QuotaItem quota_item_of_device_claim(const ResourceClaimSpec& spec) {
  auto item = quota_item_of_object(std::string(kDeviceClaimsResource));
  for (const auto& request : spec.devices.requests) {
    Amounts most;
    for (const auto& choice : choices_of(request)) {
      const auto count = Quantity::from_value(choice.wants_all() ? kMaxClaimDevices : choice.count);
      raise_amounts(most, {{choice.deviceClassName + std::string(kDevicesOfClass), count}});
    }
    add_amounts(item.usage, most);
  }
  return item;
}

QuotaItem quota_item_of_object(std::string resource) {
  QuotaItem item;
  item.usage[std::string(kCount) + resource] = one();
  if (is_listed(kCountedByName, resource)) item.usage[resource] = one();
  item.resource = std::move(resource);
  return item;
}

bool concerns(const QuotaItem& item, std::string_view name) {
  return (item.pod && is_pod_quota_name(name)) || item.usage.contains(std::string(name));
}

bool is_covered(const QuotaItem& item, const ResourceQuotaSpec& quota) {
  for (const auto& name : quota.scopes) {
    ScopeRequirement scope;
    scope.scopeName = name;
    scope.operator_ = "Exists";
    if (!is_in_scope(item, scope)) return false;
  }
  return std::ranges::all_of(quota.scopeSelector.matchExpressions,
                             [&](const ScopeRequirement& scope) { return is_in_scope(item, scope); });
}

Amounts charge_of(const QuotaItem& item, const ResourceQuotaSpec& quota, const StringMap& hard) {
  Amounts out;
  if (!is_covered(item, quota)) return out;
  for (const auto& [name, amount] : item.usage) {
    if (hard.contains(name) && !amount.is_zero()) out.emplace(name, amount);
  }
  return out;
}

std::string_view counted_resource(std::string_view name) {
  if (name.starts_with(kCount)) return name.substr(kCount.size());
  if (name == kStorage || name.contains(kOfClass)) return kClaims;
  if (name.ends_with(kDevicesOfClass)) return kDeviceClaimsResource;
  return is_listed(kCountedByName, name) ? name : std::string_view();
}

}  // namespace kubeloop::api
