// The commands of the simulated kubectl, which kubectl.cpp lists with their flags. Each gets the operands after its
// own name.
#pragma once
#include "kubelet-sim/kubectl/invocation.hpp"

namespace kubeloop::kubelet_sim::kubectl {

inline constexpr const char* kLastApplied = "kubectl.kubernetes.io/last-applied-configuration";

using Verb = void(Invocation& run, const Words& words);

// getting.cpp
Verb get_objects, describe_objects;
// logs.cpp
Verb show_logs;
// questions.cpp
Verb show_version, list_resources, list_versions, ask_can_i, ask_who_am_i;
// creating.cpp
Verb create_config_map, create_generic_secret, create_tls_secret, create_registry_secret, create_namespace,
    create_account, create_job, create_deployment;
// manifests.cpp
Verb create_from_files, apply_files, replace_from_files;
// changing.cpp
Verb patch_objects, label_objects, annotate_objects, scale_objects, set_images, restart_rollouts, cordon_nodes,
    uncordon_nodes, taint_nodes;
// waiting.cpp
Verb delete_objects, wait_for_objects, follow_rollouts;

// manifests.cpp: creates `target.manifest`, unless this is a dry run on the client, and reports it.
void create_object(Invocation& run, Target target, const std::string& manager);

}  // namespace kubeloop::kubelet_sim::kubectl
