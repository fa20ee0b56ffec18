// The commands of the simulated kubectl, which kubectl.cpp lists with their flags. Each gets the operands after its
// own name.
#pragma once
#include "features/toolbox/kubectl/invocation.hpp"
#include "libs/api/patch/client_apply.hpp"

namespace kubeloop::kubelet_sim::kubectl {

using api::kLastApplied;

using Verb = void(Invocation& run, const Words& words);

// getting.cpp, describing.cpp, events.cpp, explaining.cpp
Verb get_objects, describe_objects, show_events, explain_kind;
// logs.cpp
Verb show_logs;
// The pod itself, or one of those that a workload or a Service selects: a ready one, if possible.
Target pod_of(Invocation& run, const Target& owner, bool says_which = false);
// The one that is `named`, else all with --all-containers, else the default one.
Words containers_of(Invocation& run, const Json& pod, const std::string& named);
// questions.cpp
Verb show_version, list_resources, list_versions, ask_can_i, ask_who_am_i, show_cluster_info;
// creating.cpp
Verb create_config_map, create_generic_secret, create_tls_secret, create_registry_secret, create_namespace,
    create_account, create_job, create_deployment;
// generators.cpp
Verb create_cron_job, create_quota, create_priority_class, create_budget, create_token, autoscale_objects;
// roles.cpp, services.cpp
Verb create_role, create_binding, create_service, create_ingress, expose_objects;
// running.cpp, copying.cpp, debugging.cpp
Verb run_pod, exec_in_pod, attach_to_pod, copy_files, debug_objects;
// forwarding.cpp
Verb forward_ports;
// The ports of a Service, or those of the containers of a pod or a workload. Null if there are none.
Json declared_port_list(const Json& object);
// draining.cpp, top.cpp
Verb drain_nodes, show_node_usage, show_pod_usage;
// editing.cpp
Verb edit_objects, approve_certificates, deny_certificates;
// rollouts.cpp
Verb show_rollout_history, undo_rollouts, pause_rollouts, resume_rollouts, restart_rollouts;
// setting.cpp
Verb set_images, set_variables, set_resources, set_account, set_selector, set_subjects;
// config.cpp
Verb view_config, show_current_context, list_config_entries, use_context, rename_context, set_context, set_cluster,
    set_credentials, delete_config_entry, set_config_property, unset_config_property;
// manifests.cpp, applying.cpp, diffing.cpp
Verb create_from_files, replace_from_files, apply_files, view_last_applied, set_last_applied, diff_files,
    print_kustomization;
// changing.cpp
Verb patch_objects, label_objects, annotate_objects, scale_objects, cordon_nodes, uncordon_nodes, taint_nodes;
// waiting.cpp
Verb delete_objects, wait_for_objects, follow_rollouts;

// logs.cpp
bool is_container_running(const Json& pod, const std::string& name);

}  // namespace kubeloop::kubelet_sim::kubectl
