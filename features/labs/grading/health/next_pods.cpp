// Asks the rules of the quota admission, the scheduler and the kubelet about the template of a workload.
#include "features/labs/grading/health/next_pods.hpp"

#include <fmt/format.h>

#include "kubelet-sim/runtime/references.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/node_rules.hpp"
#include "libs/api/quota/quota_item.hpp"
#include "libs/api/views/apps.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using simulator::ClusterView;

// After a pod has gone, its replacement brings the usage back to what it is now.
std::string exceeded_quota(const api::Pod& pod, const ClusterView& view) {
  const auto item = api::quota_item_of_pod(std::make_shared<api::Pod>(pod), view.time);
  for (const auto& [key, object] : view.objects(api::kResourceQuotas.plural)) {
    if (simulator::namespace_of(object) != pod.metadata.namespace_) continue;
    const auto quota = api::view_of<api::ResourceQuota>(object);
    auto hard = api::read_amounts(quota.spec.hard), used = api::read_amounts(quota.status.used);
    // Not only for what the template requests, since a LimitRange may add more.
    for (const auto& [name, most] : hard) {
      if (api::is_covered(item, quota.spec) && api::concerns(item, name) && used[name] > most)
        return fmt::format("would exceed the limit {} of the ResourceQuota {}", name, key);
    }
  }
  return "";
}

// The taints that follow a node's conditions come and go, for example while its kubelet restarts. They do not count.
bool would_take_pod(api::Node node, const api::Pod& pod) {
  std::erase_if(node.spec.taints, [&pod](const api::Taint& taint) {
    const bool is_passing = taint.key.starts_with("node.kubernetes.io/") && taint.key != api::kTaintNodeUnschedulable;
    return is_passing || (!pod.spec.nodeName.empty() && taint.effect != "NoExecute");
  });
  return (pod.spec.nodeName.empty() || pod.spec.nodeName == node.metadata.name) &&
         api::matches_node_affinity(pod, node) && !api::find_untolerated(node.spec.taints, pod.spec.tolerations);
}

// How many such pods fit, up to `most`. Other pods do not count, since they may end or be preempted.
std::int64_t room_on_node(const api::Node& node, const api::Pod& pod, std::int64_t most) {
  auto free = api::read_amounts(node.status.allocatable);
  const auto requests = api::pod_requests(pod);
  const auto is_too_much = [&free](const auto& request) { return request.second > free[request.first]; };
  std::int64_t count = 0;
  for (; count < most && std::ranges::none_of(requests, is_too_much); ++count) api::subtract_amounts(free, requests);
  return count;
}

// The nodes must have room for as many pods as are ready now.
std::string placement_obstacle(const json& workload, const api::Pod& pod, const ClusterView& view) {
  const auto ready = std::min(api::number_at(api::member_of(workload, "status"), "readyReplicas"),
                              api::number_at(api::member_of(workload, "spec"), "replicas"));
  auto unplaced = std::max<std::int64_t>(ready, 1);
  bool matches_any = false;
  for (const auto& [name, object] : view.objects("nodes")) {
    const auto node = api::view_of<api::Node>(object);
    if (!would_take_pod(node, pod)) continue;
    matches_any = true;
    unplaced -= room_on_node(node, pod, unplaced);
    if (unplaced == 0) return "";
  }
  if (!matches_any) return "would match no node whose taints it tolerates";
  return "would request more than the nodes have for each replica";
}

std::string missing_reference(const api::Pod& pod, const ClusterView& view) {
  using enum kubelet_sim::ReferencedKind;
  kubelet_sim::ReferencedObjects objects;
  for (const auto& [kind, plural] : {std::pair(kConfigMap, "configmaps"), std::pair(kSecret, "secrets")}) {
    for (const auto& [key, object] : view.objects(plural)) {
      if (simulator::namespace_of(object) == pod.metadata.namespace_)
        objects.set(kind, std::make_shared<api::DataObject>(api::view_of<api::DataObject>(object)));
    }
  }
  for (const auto& volume : kubelet_sim::missing_volumes(pod, objects)) {
    if (!volume.is_claim) return volume.error;  // PVCs have a rule of their own
  }
  for (const auto* containers : {&pod.spec.initContainers, &pod.spec.containers}) {
    for (const api::Container& container : *containers) {
      if (auto error = kubelet_sim::environment_error(pod, container, objects); !error.empty()) return error;
    }
  }
  return "";
}

}  // namespace

json next_pod_of(const json& workload) {
  const json& spec = api::member_of(workload, "spec");
  json pod = api::pod_template_of(workload);
  pod["apiVersion"] = "v1";
  pod["kind"] = "Pod";
  pod["metadata"]["namespace"] = simulator::namespace_of(workload);
  pod["metadata"]["generateName"] = simulator::text_at(workload, {"metadata", "name"}) + "-";
  pod["metadata"].erase("name");
  for (const json& claim : api::member_of(spec, "volumeClaimTemplates")) {
    const std::string name = simulator::text_at(claim, {"metadata", "name"});
    json& volumes = pod["spec"]["volumes"];
    if (volumes.is_array())
      std::erase_if(volumes.get_ref<json::array_t&>(), [&name](const json& one) { return one.at("name") == name; });
    volumes.push_back({{"name", name}, {"persistentVolumeClaim", {{"claimName", name}}}});
  }
  return pod;
}

std::string next_pod_obstacle(const api::Resource& kind, const json& workload, const ClusterView& view) {
  const auto pod = api::view_of<api::Pod>(next_pod_of(workload));
  if (auto quota = exceeded_quota(pod, view); !quota.empty()) return quota;
  // A DaemonSet wants no pod on a node that would not take it.
  if (kind.plural != api::kDaemonSets.plural) {
    if (auto obstacle = placement_obstacle(workload, pod, view); !obstacle.empty()) return obstacle;
  }
  const std::string missing = missing_reference(pod, view);
  return missing.empty() ? "" : "would not start: " + missing;
}

}  // namespace kubeloop::lab
