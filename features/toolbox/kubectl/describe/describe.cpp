// Chooses the describer of a kind, and adds the events of the object.
#include "features/toolbox/kubectl/describe/describe.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "features/toolbox/kubectl/tab_writer.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

struct KindDescriber {
  std::string_view group, kind;
  Describer* add;
  bool has_events = true;
};

constexpr KindDescriber kDescribers[] = {{"", "Pod", add_pod},
                                         {"", "Node", add_node},
                                         {"", "Service", add_service},
                                         {"", "Endpoints", add_endpoints},
                                         {"", "ConfigMap", add_config_map},
                                         {"", "Secret", add_secret, false},
                                         {"", "ServiceAccount", add_service_account},
                                         {"", "PersistentVolume", add_persistent_volume},
                                         {"", "PersistentVolumeClaim", add_volume_claim},
                                         {"", "Namespace", add_namespace, false},
                                         {"", "ResourceQuota", add_quota, false},
                                         {"", "LimitRange", add_limit_range, false},
                                         {"", "ReplicationController", add_replication_controller},
                                         {"apps", "Deployment", add_deployment},
                                         {"apps", "ReplicaSet", add_replica_set},
                                         {"apps", "StatefulSet", add_stateful_set},
                                         {"apps", "DaemonSet", add_daemon_set},
                                         {"autoscaling", "HorizontalPodAutoscaler", add_autoscaler},
                                         {"batch", "Job", add_job},
                                         {"batch", "CronJob", add_cron_job},
                                         {"certificates.k8s.io", "CertificateSigningRequest", add_signing_request},
                                         {"discovery.k8s.io", "EndpointSlice", add_endpoint_slice},
                                         {"networking.k8s.io", "Ingress", add_ingress},
                                         {"networking.k8s.io", "IngressClass", add_ingress_class},
                                         {"networking.k8s.io", "IPAddress", add_ip_address},
                                         {"networking.k8s.io", "NetworkPolicy", add_network_policy, false},
                                         {"networking.k8s.io", "ServiceCIDR", add_service_cidr},
                                         {"policy", "PodDisruptionBudget", add_disruption_budget},
                                         {"rbac.authorization.k8s.io", "Role", add_role, false},
                                         {"rbac.authorization.k8s.io", "ClusterRole", add_role, false},
                                         {"rbac.authorization.k8s.io", "RoleBinding", add_role_binding, false},
                                         {"rbac.authorization.k8s.io", "ClusterRoleBinding", add_role_binding, false},
                                         {"scheduling.k8s.io", "PriorityClass", add_priority_class},
                                         {"storage.k8s.io", "CSINode", add_csi_node},
                                         {"storage.k8s.io", "StorageClass", add_storage_class},
                                         {"storage.k8s.io", "VolumeAttributesClass", add_attributes_class}};

KindDescriber describer_of(const Json& object) {
  const std::string version = text_at(object, "apiVersion"), kind = text_at(object, "kind");
  const std::string group = version.contains('/') ? version.substr(0, version.find('/')) : "";
  for (const auto& one : kDescribers) {
    if (one.group == group && one.kind == kind) return one;
  }
  return {"", "", add_any_object};
}

// The UIDs by which events may refer to the object. A kubelet uses the name of its node, and the UID of a static pod.
Words uids_in_events(const Json& object, std::string_view kind) {
  const std::string& mirror = api::text_at(json_at(object, "metadata.annotations"), "kubernetes.io/config.mirror");
  Words uids = {text_at(object, "metadata.uid")};
  if (kind == "Node") uids.push_back(text_at(object, "metadata.name"));
  if (kind == "Pod" && !mirror.empty()) uids[0] = mirror;
  return uids;
}

// Whoever may not list events gets none. Only for a ConfigMap does kubectl fail then.
Json events_of(const Page& page, const Json& object, std::string_view kind) {
  std::string selector = page.filled(
      "fieldSelector=involvedObject.name={metadata.name},involvedObject.namespace={metadata.namespace}", object);
  if (kind != "Pod") selector += ",involvedObject.kind=" + text_at(object, "kind");
  Json events = Json::array();
  for (const auto& uid : uids_in_events(object, kind)) {
    const std::string query = concatenated({selector, before_any(",involvedObject.uid=", uid), uid});
    const auto refusal = refusal_of([&] {
      for (Json& event : page.list(collection_beside(object, "/api/v1", "events"), query))
        events.push_back(std::move(event));
    });
    if (refusal && kind == "ConfigMap") throw Refusal(*refusal);
  }
  return events;
}

void add_events(Page& page, const Json& events) {
  if (events.empty()) return page.add_text("Events:\t<none>\n");
  page.add_text("Events:\n  Type\tReason\tAge\tFrom\tMessage\n  ----\t------\t----\t----\t-------\n");
  for (const Json& event : sorted_by(page, "{lastTimestamp}", events)) {
    std::string source = text_at(event, "source.component");
    if (source.empty()) source = text_at(event, "reportingComponent");
    page.add("  {type}\t{reason}\t", event);
    page.add_text(
        fmt::format("{}\t{}\t{}\n", event_interval(event, page.now()), source, trim(text_at(event, "message"))));
  }
}

}  // namespace

std::string description_of(const Json& object, bool shows_events, WallTime now, const Lookup& lookup) {
  Page page(now, lookup);
  const auto describer = describer_of(object);
  describer.add(page, object);
  if (shows_events && describer.has_events) add_events(page, events_of(page, object, describer.kind));
  return TabWriter::for_descriptions().aligned(without_terminal_controls(page.text()));
}

std::string event_interval(const Json& event, WallTime now) {
  const Page page(now, nullptr);
  std::string first =
      page.filled(json_at(event, "eventTime").is_null() ? "{firstTimestamp:age}" : "{eventTime:age}", event);
  if (json_at(event, "series").is_object())
    return page.filled("{series.lastObservedTime:age} (x{series.count|0} over ", event) + first + ")";
  if (integer_at(event, "count") > 1) return page.filled("{lastTimestamp:age} (x{count} over ", event) + first + ")";
  return first;
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
