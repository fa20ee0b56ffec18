// The rules that find root causes, by the file that has them. Pure. Other directories use only what needs no cluster.
#pragma once
#include <optional>

#include "kubelet-sim/traffic/failed_calls.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator::diagnosis {

using Finding = std::optional<RootCause>;
using Rule = FindingRule;
using ObstacleKind = kubelet_sim::traffic::Obstacle::Kind;

inline constexpr const char* kOwnNodes = "; define nodes with --cluster-config of `kubeloop up` or `kubeloop run`";

// A pod, with the spec that its user wrote: its own, or that in the template of its workload.
struct PodCase {
  Evidence& evidence;
  Part spec;
  Part pod;  // missing if none could be created
};

// --- causes.cpp: what all rules use.
// A Pod itself, or the pod template of a workload; missing for other kinds.
Part template_of(const Part& object);
std::vector<Part> container_parts(const Part& spec);
// Of the Pods and workloads in a namespace that have no owner, and of the inert manifests.
std::vector<Part> templates_in(Evidence& evidence, const std::string& space);
// `wanted` is a map of labels.
bool has_labels(const Part& object, const Part& wanted);
std::string labels_in_words(const Part& labels);
// What stands in `text` after `before`, up to one of the characters `ends`; "" without `before`.
std::string text_after(std::string_view text, std::string_view before, std::string_view ends);
// "did you mean web?", "choose one of a, b, or OTHERWISE", or `otherwise`.
std::string choice_remedy(const std::string& given, std::vector<std::string> known, const std::string& otherwise);
// Nothing if the object that `name` names exists, or `name` is empty.
Finding missing_object(Evidence& evidence, const std::string& plural, const Part& name);
// Adds to a cause about a missing object that another namespace than `space` has one of that name, if so.
void mention_namesake(Evidence& evidence, const std::string& plural, const std::string& space, const std::string& name,
                      RootCause& cause);
// "the pod web-0", or "the pod of the Deployment web" for a template.
std::string pod_in_words(const Part& pod);
RootCause as_warning(RootCause cause);
RootCause reached_by(std::string link, RootCause cause);

// --- decided.cpp: the causes that a component has recorded.
// The fields of a reason about `subject` that a user can change. `written` stands for the spec of the subject.
std::vector<FaultyField> deciding_fields(Evidence& evidence, const nlohmann::json& reason, const Part& subject,
                                         const Part& written);
// Why a component leaves the object as it is, or waits for what may never come. `written` is as above.
Finding decided_cause(Evidence& evidence, const Part& subject, const Part& written);

// --- refusals.cpp: why the API server does not take an object.
RootCause refusal_cause(Evidence& evidence, const Part& manifest, const Status& refusal);
// `message` is that of the refusal.
RootCause pod_refusal_cause(const PodCase& at, const std::string& message);
// The largest request or limit of a resource, or the default that stands in for it.
Part amount_field(const PodCase& at, const std::string& list, const std::string& resource);

// --- placement.cpp: why a pod has no node.
RootCause placement_cause(const PodCase& at);
// Names the values that the nodes have if `field` is in a nodeSelector.
std::string label_remedy(const PodCase& at, const FaultyField& field, const std::string& otherwise);

// --- queues.cpp: what a batch queue says about what waits in it.
// For a suspended Job or a gated pod that Kueue manages. Only a note if the cluster has no Kueue.
RootCause kueue_cause(Evidence& evidence, const Part& object);
struct PodGroupReport {
  std::string state;     // "its PodGroup train needs 4 pods at once, and is Inqueue in the queue ml"
  std::string reason{};  // why it waits, in its scheduler's words; "" if the PodGroup does not say
};
// Nothing if the pod belongs to no group of Volcano or of the coscheduling plugin.
std::optional<PodGroupReport> pod_group_report(Evidence& evidence, const Part& pod);

// --- references.cpp: ConfigMaps, Secrets and PVCs that a pod lacks.
std::vector<std::string> data_keys(const Part& source);
// `reference` names the ConfigMap or Secret `source`, and may have a `key` or `items`.
std::vector<RootCause> missing_keys(const Part& reference, const Part& source);
Finding volume_cause(const PodCase& at);
Finding environment_cause(Evidence& evidence, const Part& container);
// `spec` is where the user wrote the PVC's spec. Nothing if it is bound, or only waits for a pod.
Finding claim_cause(Evidence& evidence, const Part& claim, const Part& spec);

// --- pods.cpp: nothing if the pod is well.
Finding pod_cause(const PodCase& at);
Finding node_cause(const Part& node);

// --- crashes.cpp: what a container's log points to. `symptom` begins the text of the cause.
RootCause logged_cause(const PodCase& at, const Part& container, const std::string& symptom, bool is_previous);

// --- settings.cpp: what a container is told.
// By name: the field that has the value, in the container or in a ConfigMap. For a Secret it is the reference.
std::map<std::string, Part> variables_of(Evidence& evidence, const Part& container);
struct Setting {
  Part value;
  std::string name{};    // of the variable, or the option before an argument
  bool is_file = false;  // or another text of several lines
};
// Its variables, its arguments, and the files that it mounts from ConfigMaps.
std::vector<Setting> settings_of(const PodCase& at, const Part& container);

// --- secret_values.cpp
// Output of the pod without the values of its Secrets; "" if it may have read values that they no longer have.
std::string without_secrets(const PodCase& at, const std::string& output);
// The name of an assumed Secret whose made-up content may explain the container's failure; "" if there is none.
std::string assumed_secret_behind(const PodCase& at, const Part& container, const std::string& log);

// --- upgrades.cpp: causes that lie between two versions.
// Blames the strategy of a Deployment if only its own old pods are in the way; otherwise returns `cause`.
RootCause surge_cause(Evidence& evidence, const Part& workload, const Part& replica_set, RootCause cause);
// Nothing unless the refusal is about an immutable field, and the stored object shows which.
Finding immutable_field_cause(Evidence& evidence, const Part& manifest, const Status& refusal);

// --- connections.cpp
struct FoundObstacle {
  ObstacleKind kind = ObstacleKind::kOther;
  std::string text{};
  FaultyField policy{};  // the rules of the NetworkPolicy; without a name for other obstacles
  bool stops_lookup = false;
};
// Operators name their Services after the custom resource.
bool may_come_from_operator(const Evidence& evidence, const std::string& service);
// What the pod meets on its way to HOST[:PORT][/PROTOCOL]; kOther if it gets there.
FoundObstacle obstacle_to(Evidence& evidence, const Part& pod, const std::string& target);
// For the addresses in the pod's settings, and for the calls that it has made in vain.
void add_connection_warnings(const PodCase& at, ObjectDiagnosis& out);

// --- hazards.cpp: warnings about objects that may well be ready.
// Nothing if the probe is missing, or its port is not in doubt.
Finding probe_port_cause(const PodCase& at, const Part& container, const Part& probe);
void add_probe_warnings(const PodCase& at, ObjectDiagnosis& out);
void add_job_sidecar_warnings(const PodCase& at, ObjectDiagnosis& out);
// For the targetPort of a Service on which the pod responds, perhaps only because it is assumed to listen everywhere.
Finding target_port_warning(Evidence& evidence, const Part& target, const Part& pod);
// Those of the table `kObjectWarnings`, each of which needs only the stored object.
void add_object_warnings(Evidence& evidence, const Part& object, ObjectDiagnosis& out);
// For a route of the Gateway API, whose CRD need not be installed. Ignores other manifests.
void add_route_warnings(Evidence& evidence, const Part& manifest, ObjectDiagnosis& out);

// --- workloads.cpp and services.cpp: each sets the state and the causes.
void diagnose_workload(Evidence& evidence, const Part& workload, ObjectDiagnosis& out);
void diagnose_service(Evidence& evidence, const Part& service, ObjectDiagnosis& out);
void diagnose_ingress(Evidence& evidence, const Part& ingress, ObjectDiagnosis& out);
// Nothing if a pod or a pod template has these labels.
Finding selector_cause(Evidence& evidence, const Part& labels);
// For a targetPort that is a name. Nothing if a container of the pod, or of the pod template, has such a port.
Finding port_name_cause(const Part& target, const Part& pod);
// The pod with the template of its topmost owner.
PodCase case_of(Evidence& evidence, const Part& pod);

}  // namespace kubeloop::simulator::diagnosis
