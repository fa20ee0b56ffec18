// Makes the controllers that are built on PlanController. Their classes are private to the reconciler.cpp in the named
// folder; registrations.cpp gives them their names.
#pragma once
#include "controller-manager/controller.hpp"

namespace kubeloop::controller_manager {

using ControllerFactory = std::unique_ptr<Controller>(ControllerContext context);

// attach-detach/
ControllerFactory make_attach_detach;

// autoscaler/
ControllerFactory make_autoscaler;

// bootstrap-token/
ControllerFactory make_bootstrap_signer, make_token_cleaner;

// certificates/
ControllerFactory make_certificate_approver, make_certificate_signer, make_certificate_cleaner;

// clusterrole-aggregation/
ControllerFactory make_role_aggregation;

// ephemeral-volume/
ControllerFactory make_ephemeral_volumes;

// gateway/
ControllerFactory make_gateway_controller;

// load-balancer/
ControllerFactory make_load_balancers, make_ingress_addresses;

// serviceaccount-token/
ControllerFactory make_account_tokens;

// policy-status/
ControllerFactory make_policy_status;

// resource-claim/
ControllerFactory make_resource_claims;

// stand-in/
ControllerFactory make_stand_ins;
inline constexpr const char* kStandInLabel = "kubeloop.dev/stand-in";

// storage-driver/
ControllerFactory make_storage_driver, make_default_storage_class;

// storage-protection/
ControllerFactory make_claim_protection, make_volume_protection, make_attributes_class_protection;

// volume-binder/
ControllerFactory make_volume_binder, make_volume_expander;

}  // namespace kubeloop::controller_manager
