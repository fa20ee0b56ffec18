// The describers, which describe.cpp lists by kind. Each adds the lines about one object, except for its events.
#pragma once
#include "features/toolbox/kubectl/describe/page.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {

using Describer = void(Page& page, const Json& object);

// pods.cpp. The template is that of a workload, with `metadata` and `spec`.
Describer add_pod, add_pod_template;
// containers.cpp. `pod` is null for the containers of a template.
void add_containers(Page& page, std::string_view title, const Json& containers, const Json& statuses, const Json& pod);
// storage.cpp
Describer add_persistent_volume, add_volume_claim, add_claim_templates, add_storage_class, add_attributes_class,
    add_csi_node;
void add_pod_volumes(Page& page, const Json& volumes, bool is_template);
// workloads.cpp
Describer add_deployment, add_replica_set, add_replication_controller, add_stateful_set, add_daemon_set, add_job,
    add_cron_job;
// nodes.cpp
Describer add_node;
// network.cpp
Describer add_service, add_endpoints, add_endpoint_slice, add_ingress, add_ingress_class, add_network_policy,
    add_service_cidr, add_ip_address;
// access.cpp
Describer add_service_account, add_role, add_role_binding, add_signing_request;
// policies.cpp
Describer add_namespace, add_quota, add_limit_range, add_autoscaler, add_disruption_budget, add_priority_class;
// data.cpp. The last one is for all kinds without a describer of their own.
Describer add_config_map, add_secret, add_any_object;

// Of namespaces and ServiceCIDRs.
inline constexpr std::string_view kTimedConditionsHead =
    "Conditions:\n  Type\tStatus\tLastTransitionTime\tReason\tMessage\n"
    "  ----\t------\t------------------\t------\t-------\n";
inline constexpr std::string_view kTimedConditionRow =
    "  {type}\t{status}\t{lastTransitionTime:date}\t{reason}\t{message}\n";

}  // namespace kubeloop::kubelet_sim::kubectl::describe
