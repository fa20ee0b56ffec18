// The list of all controllers, and the rule by which the flag --controllers enables them. To add a controller, add its
// include and a line here.
#include "controller-manager/controller.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "controller-manager/controllers/cronjob/reconciler.hpp"
#include "controller-manager/controllers/daemonset/reconciler.hpp"
#include "controller-manager/controllers/deployment/reconciler.hpp"
#include "controller-manager/controllers/disruption/reconciler.hpp"
#include "controller-manager/controllers/endpoints/reconciler.hpp"
#include "controller-manager/controllers/endpointslice-mirroring/reconciler.hpp"
#include "controller-manager/controllers/endpointslice/reconciler.hpp"
#include "controller-manager/controllers/garbage-collector/reconciler.hpp"
#include "controller-manager/controllers/job/reconciler.hpp"
#include "controller-manager/controllers/namespace/reconciler.hpp"
#include "controller-manager/controllers/node-ipam/reconciler.hpp"
#include "controller-manager/controllers/node-lifecycle/reconciler.hpp"
#include "controller-manager/controllers/pod-garbage-collector/reconciler.hpp"
#include "controller-manager/controllers/replicaset/reconciler.hpp"
#include "controller-manager/controllers/resourcequota/reconciler.hpp"
#include "controller-manager/controllers/root-ca-publisher/reconciler.hpp"
#include "controller-manager/controllers/serviceaccount-token/reconciler.hpp"
#include "controller-manager/controllers/serviceaccount/reconciler.hpp"
#include "controller-manager/controllers/statefulset/reconciler.hpp"
#include "controller-manager/controllers/storage-protection/reconciler.hpp"
#include "controller-manager/controllers/taint-eviction/reconciler.hpp"
#include "controller-manager/controllers/ttl-after-finished/reconciler.hpp"
#include "controller-manager/controllers/ttl/reconciler.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::controller_manager {
namespace {

template <class T>
std::unique_ptr<Controller> make(ControllerContext context) {
  return std::make_unique<T>(std::move(context));
}

constexpr Registration kRegistrations[] = {
    {"cronjob-controller", "cronjob", "cronjob", &make<CronJobs>},
    {"daemonset-controller", "daemonset", "daemonset", &make<DaemonSets>},
    {"deployment-controller", "deployment", "deployment", &make<Deployments>},
    {"disruption-controller", "disruption", "disruption", &make<DisruptionController>},
    {"endpoints-controller", "endpoint", "endpoints", &make<ServiceEndpoints>},
    {"endpointslice-mirroring-controller", "endpointslicemirroring", "endpointslice-mirroring",
     &make<EndpointSliceMirrors>},
    {"endpointslice-controller", "endpointslice", "endpointslice", &make<EndpointSlices>},
    {"garbage-collector-controller", "garbagecollector", "garbage-collector", &make<GarbageCollector>},
    {"job-controller", "job", "job", &make<Jobs>},
    {"namespace-controller", "namespace", "namespace", &make<NamespaceDeletion>},
    {"node-ipam-controller", "nodeipam", "node-ipam", &make<NodeIpam>},
    {"node-lifecycle-controller", "nodelifecycle", "node-lifecycle", &make<NodeLifecycle>},
    {"persistentvolume-protection-controller", "pv-protection", "pv-protection", &make_volume_protection},
    {"persistentvolumeclaim-protection-controller", "pvc-protection", "pvc-protection", &make_claim_protection},
    {"pod-garbage-collector-controller", "podgc", "pod-garbage-collector", &make<PodGarbageCollector>},
    {"replicaset-controller", "replicaset", "replicaset", &make<ReplicaSets>},
    {"replicationcontroller-controller", "replicationcontroller", "replicationcontroller",
     &make<ReplicationControllers>},
    {"resourcequota-controller", "resourcequota", "resourcequota", &make<ResourceQuotas>},
    {"root-ca-certificate-publisher-controller", "root-ca-cert-publisher", "root-ca-publisher", &make<RootCaPublisher>},
    {"serviceaccount-controller", "serviceaccount", "serviceaccount", &make<DefaultServiceAccounts>},
    {"serviceaccount-token-controller", "serviceaccount-token", "serviceaccount-token", &make<AccountTokens>},
    {"statefulset-controller", "statefulset", "statefulset", &make<StatefulSets>},
    {"taint-eviction-controller", "", "taint-eviction", &make<TaintEviction>},
    {"ttl-after-finished-controller", "ttl-after-finished", "ttl-after-finished", &make<TtlAfterFinished>},
    {"ttl-controller", "ttl", "ttl", &make<NodeTtls>},
    {"volumeattributesclass-protection-controller", "vac-protection", "vac-protection",
     &make_attributes_class_protection},
};

}  // namespace

std::span<const Registration> registrations() {
  return kRegistrations;
}

Result<std::vector<std::string>> parse_controllers(std::string_view text) {
  std::vector<std::string> words;
  for (auto word : split(text, ',')) {
    if (word.empty()) continue;
    bool is_off = word.starts_with('-');
    auto name = word.substr(is_off ? 1 : 0);
    auto known =
        std::ranges::find_if(kRegistrations, [&](const auto& one) { return one.name == name || one.alias == name; });
    if (name != "*" && known == std::end(kRegistrations)) {
      return failure(400, "BadRequest", fmt::format("\"{}\" is not in the list of known controllers", name));
    }
    words.push_back((is_off ? "-" : "") + std::string(name == "*" ? name : known->name));
  }
  return words;
}

bool is_enabled(std::string_view name, const std::vector<std::string>& controllers) {
  bool is_all = false;
  for (const auto& word : controllers) {
    if (word == name) return true;
    if (word.starts_with('-') && std::string_view(word).substr(1) == name) return false;
    if (word == "*") is_all = true;
  }
  return is_all;
}

}  // namespace kubeloop::controller_manager
