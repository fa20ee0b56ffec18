// Rules about nodes that the scheduler, controllers and kubelets share: which nodes a pod selects, which taints it
// tolerates, and which zone a node is in. Pure.
#pragma once
#include <string>
#include <vector>

#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::api {

// Source: ToleratesTaint in Kubernetes' core/v1.
bool tolerates(const Toleration& toleration, const Taint& taint);
// Whether any of the tolerations matches the taint.
bool is_tolerated(const Taint& taint, const std::vector<Toleration>& tolerations);

// Whether all expressions and all fields of the term match. Empty and malformed terms match nothing.
bool matches_term(const NodeSelectorTerm& term, const Node& node);

// Whether the operator is known and has the right number and kind of values.
bool is_well_formed(const NodeSelectorRequirement& requirement);

// Whether any term matches; false if there are none.
bool matches_any_term(const std::vector<NodeSelectorTerm>& terms, const Node& node);

// Whether the node matches both spec.nodeSelector and the required node affinity.
bool matches_node_affinity(const Pod& pod, const Node& node);

// The terms of the required node affinity, or null if the pod has none.
const std::vector<NodeSelectorTerm>* required_terms(const Pod& pod);

inline constexpr std::string_view kTaintNodeUnschedulable = "node.kubernetes.io/unschedulable";

// The first NoSchedule or NoExecute taint that is not tolerated, or null.
const Taint* find_untolerated(const std::vector<Taint>& taints, const std::vector<Toleration>& tolerations);

// The node's region and zone as one unique key; "" if it has neither label. The deprecated beta labels take precedence.
// Source: GetZoneKey in Kubernetes' component-helpers.
std::string zone_key(const Node& node);

// Whether a container has a restart rule with the action RestartAllContainers.
bool may_restart_all(const PodSpec& spec);

// What a node must have in status.declaredFeatures to run the pod.
std::vector<std::string> required_node_features(const PodSpec& spec);

}  // namespace kubeloop::api
