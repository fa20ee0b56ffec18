// What pods and pod templates have in common: defaults, validation, warnings, selectors and the QoS class. Each part is
// in a file of its own (pod_*.cpp). Also declares helpers for the subresources `resize` and `ephemeralcontainers`. The
// functions that the schema's rules call are declared in rule_functions.hpp. Pure.
#pragma once
#include <string>
#include <vector>

#include "apiserver/kinds/strategies/warnings.hpp"
#include "libs/api/rules/validate.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

inline constexpr const char* kRequiredTerms = "requiredDuringSchedulingIgnoredDuringExecution";
inline constexpr const char* kPreferredTerms = "preferredDuringSchedulingIgnoredDuringExecution";

// Calls `visit` with each container of the PodSpec: init containers first, ephemeral ones last.
template <class Visit>
void visit_containers(const api::FieldValue& spec, const Visit& visit) {
  for (const char* name : {"initContainers", "containers", "ephemeralContainers"}) {
    const api::FieldValue list(spec, name);
    for (std::size_t i = 0; i < list.value->size(); ++i) visit(api::FieldValue(list, i));
  }
}

// Sets the defaults of spec.template.spec that depend on other fields.
void set_template_defaults(Json& workload);

// matchLabels and matchExpressions of a LabelSelector as a plain struct.
api::SelectorSpec read_selector_spec(const Json& selector);
// A parsed LabelSelector. An absent one (null) matches nothing, an empty one everything.
struct TemplateSelector {
  bool is_absent = false;
  api::LabelSelector selector;

  bool matches(const Json& labels) const;
};
Result<TemplateSelector> read_selector(const Json& selector);

// Warns about an object name that is not a DNS label, because host names of pods are made from it. `use` is the part of
// the warning that says what the name is used for.
std::vector<std::string> warn_of_names(const Json& object, const char* use);

// Sets those defaults in the spec of a pod or pod template that depend on other fields. `spec` is an object, with the
// schema's defaults in it. Defaults that only pods get are in pods.cpp. Source: SetDefaults_PodSpec and
// SetDefaults_Container of Kubernetes' core/v1.
void set_pod_spec_defaults(Json& spec);

// Fills in the requests and the limits of huge pages in spec.resources of a pod, from its limits and its containers.
void set_pod_level_defaults(Json& spec);

// The quality-of-service class, from the requests and limits of cpu and memory: Guaranteed, Burstable or BestEffort.
// Source: ComputePodQOS in Kubernetes.
const char* pod_qos_class(const Json& pod);

// Validates pods beyond the rules of the schema, and which fields an update may change. Source: ValidatePodCreate and
// ValidatePodUpdate in k8s.io/kubernetes/pkg/apis/core/validation.

// Whether the text begins or ends with white space.
bool is_padded(std::string_view text);
// Not for templates, where the image may be a placeholder. `path` is that of the container.
void check_image_space(const Json& container, const std::string& path, FieldErrors& errors);

void validate_pod(const Json& pod, FieldErrors& errors);
// The part of validate_pod() that also applies to updates.
void validate_pod_spec(const Json& pod, FieldErrors& errors);
// Allows only changes of images and activeDeadlineSeconds, additional tolerations, and the removal of scheduling gates.
void validate_pod_update(const Json& pod, const Json& old, FieldErrors& errors);

// What a pod's status says about its devices: its claims, and the health of each device.
void validate_device_statuses(const Json& pod, api::Findings& findings);
// The item of the list with this name; null if there is none.
const Json& find_named(const Json& list, const std::string& name);

// Annotations with a meaning for the pod, among them those that came before the fields for seccomp and AppArmor.

// `path` is that of the annotations. `pod` may be a template.
void validate_pod_annotations(const Json& pod, const std::string& path, FieldErrors& errors);
// The same in an update, which cannot add, change or remove some of them.
void validate_pod_annotation_changes(const Json& pod, const Json& old, FieldErrors& errors);
// A profile that is given both as an annotation and as a field must be the same in both.
void validate_profiles_agree(const api::FieldValue& pod, FieldErrors& errors);
// The field appArmorProfile that means the same as the annotation; null when there is none.
Json app_armor_profile_of(const std::string& annotation);
inline constexpr std::string_view kAppArmorPrefix = "container.apparmor.security.beta.kubernetes.io/";
inline constexpr std::string_view kSeccompPrefix = "container.seccomp.security.alpha.kubernetes.io/";
inline constexpr std::string_view kSeccompOfPod = "seccomp.security.alpha.kubernetes.io/pod";

// For the subresources that change only one part of a pod (`resize`, `ephemeralcontainers`):
// A strategy like that of pods, with another preparation and validation of updates.
Strategy pod_part_strategy(void (*prepare)(Json& pod, const Json& old),
                           void (*validate)(const Json& pod, const Json& old, FieldErrors& errors));
void validate_pod_resize(const ObjectWrite& write, FieldErrors& errors);
// A static pod comes from a file on its node.
bool is_static_pod(const Json& pod);
// Replaces all errors, as Kubernetes does, by one about the whole pod.
void refuse_pod_change(const char* why, FieldErrors& errors);

// Warnings about pods and pod templates that are valid but probably mistaken: deprecated labels, duplicate variables
// and ports, fractions of a byte. Source: GetWarningsForPod and GetWarningsForPodTemplate of Kubernetes.

// For a new pod.
Warnings warn_of_pod(const Json& pod);
// For a PodTemplateSpec at `path`; for a pod itself, `path` is "".
Warnings warn_of_template(const Json& pod, const std::string& path);
// Parts of it, for the PodSpec at `path`.
void warn_of_node_labels(const Json& spec, const std::string& path, Warnings& out);
void warn_of_pod_affinities(const Json& spec, const std::string& path, Warnings& out);
void warn_of_volumes(const Json& spec, const std::string& path, Warnings& out);
void warn_of_ports(const api::FieldValue& spec, Warnings& out);
// For a workload's spec.template.
std::vector<std::string> warn_of_pod_template(const Json& workload);
// For a new workload: about its name, then about its template.
std::vector<std::string> warn_of_workload(const Json& workload);

}  // namespace kubeloop::apiserver
