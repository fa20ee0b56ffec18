// Makes the controllers. Their classes are private to the reconciler.cpp in the named folder; registrations.cpp gives
// them their names.
#pragma once
#include <memory>

#include "controller-manager/framework/controller.hpp"

namespace kubeloop::controller_manager {

using ControllerFactory = std::unique_ptr<Controller>(const ControllerContext& context);

ControllerFactory make_attach_detach;             // attach-detach/
ControllerFactory make_autoscaler;                // autoscaler/
ControllerFactory make_role_aggregation;          // clusterrole-aggregation/
ControllerFactory make_cron_jobs;                 // cronjob/
ControllerFactory make_daemon_sets;               // daemonset/
ControllerFactory make_deployments;               // deployment/
ControllerFactory make_device_taint_eviction;     // device-taint-eviction/
ControllerFactory make_disruption_budgets;        // disruption/
ControllerFactory make_endpoints;                 // endpoints/
ControllerFactory make_endpoint_slices;           // endpointslice/
ControllerFactory make_slice_mirrors;             // endpointslice-mirroring/
ControllerFactory make_ephemeral_volumes;         // ephemeral-volume/
ControllerFactory make_garbage_collector;         // garbage-collector/
ControllerFactory make_gateway_controller;        // gateway/
ControllerFactory make_jobs;                      // job/
ControllerFactory make_namespace_deletion;        // namespace/
ControllerFactory make_node_ipam;                 // node-ipam/
ControllerFactory make_node_lifecycle;            // node-lifecycle/
ControllerFactory make_pod_garbage_collector;     // pod-garbage-collector/
ControllerFactory make_policy_status;             // policy-status/
ControllerFactory make_resource_claims;           // resource-claim/
ControllerFactory make_resource_quotas;           // resourcequota/
ControllerFactory make_root_ca_publisher;         // root-ca-publisher/
ControllerFactory make_service_cidrs;             // service-cidr/
ControllerFactory make_default_service_accounts;  // serviceaccount/
ControllerFactory make_account_tokens;            // serviceaccount-token/
ControllerFactory make_stand_ins;                 // stand-in/
ControllerFactory make_stateful_sets;             // statefulset/
ControllerFactory make_taint_eviction;            // taint-eviction/
ControllerFactory make_node_ttls;                 // ttl/
ControllerFactory make_ttl_after_finished;        // ttl-after-finished/
// bootstrap-token/
ControllerFactory make_bootstrap_signer, make_token_cleaner;
// certificates/
ControllerFactory make_certificate_approver, make_certificate_signer, make_certificate_cleaner;
// load-balancer/
ControllerFactory make_load_balancers, make_ingress_addresses;
// replicaset/
ControllerFactory make_replica_sets, make_replication_controllers;
// storage-driver/
ControllerFactory make_storage_driver, make_default_storage_class;
// storage-protection/
ControllerFactory make_claim_protection, make_volume_protection, make_attributes_class_protection;
// volume-binder/
ControllerFactory make_volume_binder, make_volume_expander;

inline constexpr const char* kStandInLabel = "kubeloop.dev/stand-in";

}  // namespace kubeloop::controller_manager
