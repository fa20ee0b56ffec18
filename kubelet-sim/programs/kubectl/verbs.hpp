// The commands of the simulated kubectl, which kubectl.cpp lists with their flags. Each gets the operands after its
// own name.
#pragma once
#include "kubelet-sim/programs/kubectl/invocation.hpp"
#include "libs/api/patch/client_apply.hpp"

namespace kubeloop::kubelet_sim::kubectl {

using api::kLastApplied;

using Verb = void(Invocation& run, const Words& words);

// getting.cpp
Verb get_objects, describe_objects;
// logs.cpp
Verb show_logs;
// The pod itself, or one of those that a workload or a Service selects.
Target pod_of(Invocation& run, const Target& owner);
// The one that is `named`, else all with --all-containers, else the default one.
Words containers_of(Invocation& run, const Json& pod, const std::string& named);
// questions.cpp
Verb show_version, list_resources, list_versions, ask_can_i, ask_who_am_i, show_cluster_info;
// creating.cpp
Verb create_config_map, create_generic_secret, create_tls_secret, create_registry_secret, create_namespace,
    create_account, create_job, create_deployment;
// Version 1 of a built-in kind, with the only word as its name.
Target new_object(Invocation& run, const Words& words, const std::string& group, const std::string& name);
Json new_container(const Invocation& run, const std::string& name, const std::string& image);
// `what` comes before the server's message.
void create_from_flags(Invocation& run, const Target& target, const std::string& what);
// generators.cpp
Verb create_role, create_binding, create_cron_job, create_service, create_ingress, create_quota, create_priority_class,
    create_budget, create_token, expose_objects, autoscale_objects;
// Of flags such as --verb=get,list and --labels=a=b,c=d, which may be repeated.
Words list_in_flag(const Flags& flags, const std::string& name);
Json pairs_in_flag(const Flags& flags, const std::string& name);
// Where the objects of a kind have the spec of their pods, as a JSON pointer.
std::string pod_spec_pointer(const Kind& kind);
// running.cpp, draining.cpp, top.cpp
Verb run_pod, exec_in_pod, drain_nodes, show_node_usage, show_pod_usage;
// editing.cpp
Verb edit_objects, approve_certificates, deny_certificates, show_rollout_history, undo_rollouts, pause_rollouts,
    resume_rollouts, set_variables, set_resources, set_account;
// config.cpp
Verb view_config, show_current_context, list_config_entries, use_context, set_context, set_cluster, set_credentials,
    delete_config_entry;
// manifests.cpp
Verb create_from_files, apply_files, replace_from_files;
// changing.cpp
Verb patch_objects, label_objects, annotate_objects, scale_objects, set_images, restart_rollouts, cordon_nodes,
    uncordon_nodes, taint_nodes;
// waiting.cpp
Verb delete_objects, wait_for_objects, follow_rollouts;

// manifests.cpp: creates `target.manifest`, unless this is a dry run on the client, and reports it.
void create_object(Invocation& run, Target target, const std::string& manager, const std::string& done = "created");

}  // namespace kubeloop::kubelet_sim::kubectl
