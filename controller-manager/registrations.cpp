// The list of all controllers, and the rule by which the flag --controllers enables them.
#include "controller-manager/framework/controller.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "controller-manager/controllers/factories.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr Registration kRegistrations[] = {
    {"bootstrap-signer-controller", "bootstrapsigner", "bootstrap-signer", "bootstrap-signer", &make_bootstrap_signer},
    {"certificatesigningrequest-approving-controller", "csrapproving", "csr-approver", "certificate-controller",
     &make_certificate_approver},
    {"certificatesigningrequest-cleaner-controller", "csrcleaner", "csr-cleaner", "certificate-controller",
     &make_certificate_cleaner},
    {"certificatesigningrequest-signing-controller", "csrsigning", "csr-signer", "certificate-controller",
     &make_certificate_signer},
    {"clusterrole-aggregation-controller", "clusterrole-aggregation", "clusterrole-aggregation",
     "clusterrole-aggregation-controller", &make_role_aggregation},
    {"cronjob-controller", "cronjob", "cronjob", "cronjob-controller", &make_cron_jobs},
    {"daemonset-controller", "daemonset", "daemonset", "daemon-set-controller", &make_daemon_sets},
    {"deployment-controller", "deployment", "deployment", "deployment-controller", &make_deployments},
    {"device-taint-eviction-controller", "", "device-taint-eviction", "device-taint-eviction-controller",
     &make_device_taint_eviction, "DRADeviceTaints"},
    {"disruption-controller", "disruption", "disruption", "disruption-controller", &make_disruption_budgets},
    {"endpoints-controller", "endpoint", "endpoints", "endpoint-controller", &make_endpoints},
    {"endpointslice-controller", "endpointslice", "endpointslice", "endpointslice-controller", &make_endpoint_slices},
    {"endpointslice-mirroring-controller", "endpointslicemirroring", "endpointslice-mirroring",
     "endpointslicemirroring-controller", &make_slice_mirrors},
    {"ephemeral-volume-controller", "ephemeral-volume", "ephemeral-volume", "ephemeral-volume-controller",
     &make_ephemeral_volumes},
    {"garbage-collector-controller", "garbagecollector", "garbage-collector", "generic-garbage-collector",
     &make_garbage_collector},
    {"horizontal-pod-autoscaler-controller", "horizontalpodautoscaling", "autoscaler", "horizontal-pod-autoscaler",
     &make_autoscaler},
    {"job-controller", "job", "job", "job-controller", &make_jobs},
    {"namespace-controller", "namespace", "namespace", "namespace-controller", &make_namespace_deletion},
    {"node-ipam-controller", "nodeipam", "node-ipam", "node-controller", &make_node_ipam},
    {"node-lifecycle-controller", "nodelifecycle", "node-lifecycle", "node-controller", &make_node_lifecycle},
    {"persistentvolume-attach-detach-controller", "attachdetach", "attach-detach", "attachdetach-controller",
     &make_attach_detach},
    {"persistentvolume-binder-controller", "persistentvolume-binder", "volume-binder", "persistent-volume-binder",
     &make_volume_binder},
    {"persistentvolume-expander-controller", "persistentvolume-expander", "volume-expander", "expand-controller",
     &make_volume_expander},
    {"persistentvolume-protection-controller", "pv-protection", "pv-protection", "pv-protection-controller",
     &make_volume_protection},
    {"persistentvolumeclaim-protection-controller", "pvc-protection", "pvc-protection", "pvc-protection-controller",
     &make_claim_protection},
    {"pod-garbage-collector-controller", "podgc", "pod-garbage-collector", "pod-garbage-collector",
     &make_pod_garbage_collector},
    {"replicaset-controller", "replicaset", "replicaset", "replicaset-controller", &make_replica_sets},
    {"replicationcontroller-controller", "replicationcontroller", "replicationcontroller", "replication-controller",
     &make_replication_controllers},
    {"resourceclaim-controller", "resource-claim-controller", "resource-claim", "resource-claim-controller",
     &make_resource_claims},
    {"resourcequota-controller", "resourcequota", "resourcequota", "resourcequota-controller", &make_resource_quotas},
    {"root-ca-certificate-publisher-controller", "root-ca-cert-publisher", "root-ca-publisher",
     "root-ca-cert-publisher", &make_root_ca_publisher},
    {"service-cidr-controller", "", "service-cidr", "service-cidrs-controller", &make_service_cidrs},
    {"service-lb-controller", "service", "load-balancer", "service-controller", &make_load_balancers},
    {"serviceaccount-controller", "serviceaccount", "serviceaccount", "service-account-controller",
     &make_default_service_accounts},
    {"serviceaccount-token-controller", "serviceaccount-token", "serviceaccount-token", "", &make_account_tokens},
    {"statefulset-controller", "statefulset", "statefulset", "statefulset-controller", &make_stateful_sets},
    {"taint-eviction-controller", "", "taint-eviction", "node-controller", &make_taint_eviction},
    {"token-cleaner-controller", "tokencleaner", "token-cleaner", "token-cleaner", &make_token_cleaner},
    {"ttl-after-finished-controller", "ttl-after-finished", "ttl-after-finished", "ttl-after-finished-controller",
     &make_ttl_after_finished},
    {"ttl-controller", "ttl", "ttl", "ttl-controller", &make_node_ttls},
    {"validatingadmissionpolicy-status-controller", "", "policy-status", "validatingadmissionpolicy-status-controller",
     &make_policy_status},
    {"volumeattributesclass-protection-controller", "vac-protection", "vac-protection",
     "volumeattributesclass-protection-controller", &make_attributes_class_protection},
    // Kubernetes leaves these to add-ons.
    {"default-storage-class", "", "default-storage-class", "storage-driver", &make_default_storage_class},
    {"gateway", "", "gateway", "ingress-address", &make_gateway_controller},
    {"ingress-address", "", "ingress-address", "ingress-address", &make_ingress_addresses},
    {"stand-in", "", "stand-in", "replicaset-controller", &make_stand_ins},
    {"storage-driver", "", "storage-driver", "storage-driver", &make_storage_driver},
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
