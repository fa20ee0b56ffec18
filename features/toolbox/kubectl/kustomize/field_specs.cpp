// The table of built-in field specs, and the walk along a spec's path.
#include "features/toolbox/kubectl/kustomize/field_specs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

// Each column is a list, and a row stands for all combinations. A type is [GROUP/][VERSION:]KIND. In a path, a leading
// "@" is the pod template of the kind, "%" is containers and initContainers, and a final "+" creates the field.
struct SpecRow {
  std::string_view keys;
  std::string_view types;
  std::string_view paths;
  std::string_view referenced_types{};
};

constexpr std::string_view kPodOwners = "v1:Pod PodTemplate Deployment ReplicaSet DaemonSet StatefulSet Job CronJob";
constexpr std::string_view kAccountUsers = "Pod Deployment ReplicationController DaemonSet StatefulSet Job CronJob";
constexpr std::string_view kAllMetadata = "commonLabels templateLabels";

constexpr SpecRow kSpecRows[] = {
    {"namePrefix nameSuffix", "", "metadata/name"},
    {"namespace", "v1:Namespace", "metadata/name+"},
    {"namespace", "apiregistration.k8s.io/APIService", "spec/service/namespace+"},
    {"namespace", "apiextensions.k8s.io/CustomResourceDefinition",
     "spec/conversion/webhook/clientConfig/service/namespace"},
    {"replicas", "Deployment ReplicationController ReplicaSet StatefulSet", "spec/replicas+"},
    {"images", "",
     "spec/%[]/image spec/template/spec/%[]/image spec/volumes[]/image/reference "
     "spec/template/spec/volumes[]/image/reference"},

    {"commonAnnotations", "", "metadata/annotations+"},
    {"commonAnnotations",
     "v1:ReplicationController Deployment ReplicaSet DaemonSet StatefulSet batch/Job batch/CronJob",
     "@metadata/annotations+"},
    {"commonAnnotations", "batch/CronJob", "spec/jobTemplate/metadata/annotations+"},
    {kAllMetadata, "", "metadata/labels+"},
    {kAllMetadata, "v1:ReplicationController Deployment ReplicaSet DaemonSet apps/StatefulSet batch/Job batch/CronJob",
     "@metadata/labels+"},
    {kAllMetadata, "apps/StatefulSet", "spec/volumeClaimTemplates[]/metadata/labels+"},
    {kAllMetadata, "batch/CronJob", "spec/jobTemplate/metadata/labels+"},
    {"commonLabels", "v1:Service v1:ReplicationController", "spec/selector+"},
    {"commonLabels", "Deployment ReplicaSet DaemonSet apps/StatefulSet", "spec/selector/matchLabels+"},
    {"commonLabels", "batch/Job policy/PodDisruptionBudget", "spec/selector/matchLabels"},
    {"commonLabels", "batch/CronJob", "spec/jobTemplate/spec/selector/matchLabels"},
    {"commonLabels", "networking.k8s.io/NetworkPolicy",
     "spec/podSelector/matchLabels spec/ingress/from/podSelector/matchLabels spec/egress/to/podSelector/matchLabels"},
    {"commonLabels", "apps/Deployment apps/StatefulSet",
     "@spec/topologySpreadConstraints/labelSelector/matchLabels "
     "@spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels "
     "@spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels "
     "@spec/affinity/podAffinity/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/"
     "matchLabels "
     "@spec/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/"
     "matchLabels"},

    {"varReference", "", "metadata/labels metadata/annotations"},
    {"varReference", "Pod Deployment ReplicaSet DaemonSet StatefulSet Job CronJob",
     "@spec/%/args @spec/%/command @spec/%/env/value @spec/%/volumeMounts/mountPath"},
    {"varReference", "Pod Deployment ReplicaSet DaemonSet Job", "@spec/volumes/nfs/server"},
    {"varReference", "CronJob", "@volumes/nfs/server"},  // Kustomize's own path lacks "spec"
    {"varReference", "Deployment", "@metadata/annotations"},
    {"varReference", "Ingress", "spec/rules/host spec/tls/hosts spec/tls/secretName"},
    {"varReference", "Service", "spec/ports/port spec/ports/targetPort"},
    {"varReference", "StatefulSet", "spec/volumeClaimTemplates/spec/nfs/server"},
    {"varReference", "PersistentVolume", "spec/nfs/server"},

    {"nameReference", "HorizontalPodAutoscaler", "spec/scaleTargetRef/name",
     "Deployment StatefulSet ReplicaSet ReplicationController"},
    {"nameReference", kPodOwners,
     "@spec/volumes/configMap/name @spec/volumes/projected/sources/configMap/name "
     "@spec/%/env/valueFrom/configMapKeyRef/name @spec/%/envFrom/configMapRef/name",
     "v1:ConfigMap"},
    {"nameReference", kPodOwners,
     "@spec/volumes/secret/secretName @spec/volumes/projected/sources/secret/name @spec/imagePullSecrets/name "
     "@spec/%/env/valueFrom/secretKeyRef/name @spec/%/envFrom/secretRef/name",
     "v1:Secret"},
    {"nameReference", kAccountUsers, "@spec/serviceAccountName", "v1:ServiceAccount"},
    {"nameReference", kAccountUsers, "@spec/volumes/persistentVolumeClaim/claimName", "v1:PersistentVolumeClaim"},
    {"nameReference", kAccountUsers, "@spec/priorityClassName", "scheduling.k8s.io/v1:PriorityClass"},
    {"nameReference", "Role ClusterRole", "rules/resourceNames", "v1:ConfigMap v1:Secret"},
    {"nameReference", "ClusterRole", "rules/resourceNames", "v1:PersistentVolume"},
    {"nameReference", "rbac.authorization.k8s.io/RoleBinding", "roleRef/name", "rbac.authorization.k8s.io/Role"},
    {"nameReference", "rbac.authorization.k8s.io/RoleBinding rbac.authorization.k8s.io/ClusterRoleBinding",
     "roleRef/name", "rbac.authorization.k8s.io/ClusterRole"},
    {"nameReference", "rbac.authorization.k8s.io/RoleBinding rbac.authorization.k8s.io/ClusterRoleBinding", "subjects",
     "v1:ServiceAccount"},
    {"nameReference", "ServiceAccount", "imagePullSecrets/name", "v1:Secret"},
    {"nameReference", "Ingress", R"(metadata/annotations/nginx.ingress.kubernetes.io\/fastcgi-params-configmap)",
     "v1:ConfigMap"},
    {"nameReference", "Ingress",
     R"(spec/tls/secretName metadata/annotations/ingress.kubernetes.io\/auth-secret )"
     R"(metadata/annotations/nginx.ingress.kubernetes.io\/auth-secret )"
     R"(metadata/annotations/nginx.ingress.kubernetes.io\/auth-tls-secret)",
     "v1:Secret"},
    {"nameReference", "Ingress",
     "spec/rules/http/paths/backend/service/name spec/defaultBackend/service/name "
     "spec/rules/http/paths/backend/serviceName spec/backend/serviceName",
     "v1:Service"},
    {"nameReference", "apps/StatefulSet", "spec/serviceName", "v1:Service"},
    {"nameReference", "apiregistration.k8s.io/APIService", "spec/service/name", "v1:Service"},
    {"nameReference",
     "admissionregistration.k8s.io/ValidatingWebhookConfiguration "
     "admissionregistration.k8s.io/MutatingWebhookConfiguration",
     "webhooks/clientConfig/service", "v1:Service"},
    {"nameReference", "admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding", "spec/policyName",
     "admissionregistration.k8s.io/ValidatingAdmissionPolicy"},
    {"nameReference", "serving.knative.dev/v1:Service", "@spec/containers/env/valueFrom/secretKeyRef/name",
     "v1:Secret"},
    {"nameReference", "StorageClass",
     "parameters/secretName parameters/adminSecretName parameters/userSecretName parameters/secretRef", "v1:Secret"},
    {"nameReference", "PersistentVolume", "spec/azureFile/secretName", "v1:Secret"},
    {"nameReference", "PersistentVolumeClaim", "spec/volumeName", "v1:PersistentVolume"},
    {"nameReference", "PersistentVolume PersistentVolumeClaim", "spec/storageClassName",
     "storage.k8s.io/v1:StorageClass"},
    {"nameReference", "StatefulSet", "spec/volumeClaimTemplates/spec/storageClassName",
     "storage.k8s.io/v1:StorageClass"}};

ResourceId parse_type(std::string_view text) {
  const auto take_until = [&](char mark) {
    const auto end = text.find(mark);
    std::string part(end == text.npos ? "" : text.substr(0, end));
    text.remove_prefix(end + 1);
    return part;
  };
  return {take_until('/'), take_until(':'), std::string(text), "", ""};
}

std::string pod_template_path(const std::string& kind) {
  if (kind == "Pod") return "";
  if (kind == "PodTemplate") return "template/";
  return kind == "CronJob" ? "spec/jobTemplate/spec/template/" : "spec/template/";
}

void expand_path(FieldSpec spec, std::string path, FieldSpecs& specs) {
  if (const auto at = path.find('%'); at != path.npos) {
    for (const char* list : {"containers", "initContainers"})
      expand_path(spec, std::string(path).replace(at, 1, list), specs);
    return;
  }
  if (path.starts_with('@')) path.replace(0, 1, pod_template_path(spec.type.kind));
  spec.creates = path.ends_with('+');
  spec.path = split_path(trim(path, "+"), '/');
  specs.push_back(std::move(spec));
}

struct FieldWalk {
  Build& build;
  Resource& resource;
  const FieldSpec& spec;
  bool creates;
  const FieldVisitor& visit;

  void descend(Json& node, std::span<const std::string> path) const {
    build.count_comparisons(1);
    if (is_nothing(node)) return;
    if (node.is_array()) {
      for (Json& element : node) descend(element, path);
      return;
    }
    if (!node.is_object()) {
      give_up(fmt::format("considering field '{}' of object {}: expected sequence or mapping node",
                          fmt::join(spec.path, "/"), resource.id().text()));
    }
    const bool is_list = path[0].ends_with("[]");
    const std::string key = path[0].substr(0, path[0].size() - (is_list ? 2 : 0));
    if (!node.contains(key) && (!creates || is_list)) return;
    Json& field = node[key];
    if (is_nothing(field)) {
      if (!creates && !is_list) return;
      build.count_bytes(sizeof(Json) + key.size());
      field = is_list ? Json::array() : path.size() > 1 ? Json::object() : Json();
    }
    path.size() > 1 ? descend(field, path.subspan(1)) : visit(spec, field);
  }
};

}  // namespace

const Configuration& built_in_configuration() {
  static const Configuration kBuiltIn = [] {
    Configuration configuration;
    for (const SpecRow& row : kSpecRows) {
      FieldSpecs specs;
      for (const auto referenced : split(row.referenced_types, ' ')) {
        for (const auto type : split(row.types, ' ')) {
          for (const auto path : split(row.paths, ' '))
            expand_path({parse_type(type), {}, false, parse_type(referenced)}, std::string(path), specs);
        }
      }
      for (const auto key : split(row.keys, ' '))
        std::ranges::copy(specs, std::back_inserter(configuration[std::string(key)]));
    }
    return configuration;
  }();
  return kBuiltIn;
}

FieldSpecs parse_field_specs(const Json& list, const ResourceId& referenced_type) {
  FieldSpecs specs;
  for (const Json& entry : list)
    specs.push_back(
        {pattern_of(entry), split_path(text_at(entry, "path"), '/'), entry.value("create", false), referenced_type});
  return specs;
}

void add_field_specs(Build& build, FieldSpecs& specs, const FieldSpecs& more) {
  for (const FieldSpec& added : more) {
    build.count_comparisons(specs.size());
    const auto same = std::ranges::find_if(specs, [&](const FieldSpec& spec) {
      return spec.path == added.path && spec.type.has_type(added.type) &&
             spec.referenced_type.text() == added.referenced_type.text();
    });
    if (same == specs.end()) {
      specs.push_back(added);
    } else if (same->creates != added.creates) {
      give_up(fmt::format("conflicting fieldspecs for {}", fmt::join(added.path, "/")));
    }
  }
}

Words split_path(std::string_view path, char separator) {
  Words parts;
  for (const auto part : split(path.substr(path.starts_with(separator) ? 1 : 0), separator)) {
    if (!parts.empty() && parts.back().ends_with('\\')) {
      parts.back().back() = separator;
      parts.back() += part;
    } else {
      parts.emplace_back(part);
    }
  }
  if (parts.size() > api::kMaxYamlDepth)
    give_up(fmt::format("kubeloop: the path of a field has more than {} parts", api::kMaxYamlDepth));
  return parts;
}

void visit_fields(Build& build, Resource& resource, const FieldSpecs& specs, bool may_create,
                  const FieldVisitor& visit) {
  const ResourceId id = resource.id();
  build.count_comparisons(1 + specs.size() / 16);  // most differ in their kind, which takes little time
  for (const FieldSpec& spec : specs) {
    if (id.has_type(spec.type))
      FieldWalk{build, resource, spec, may_create && spec.creates, visit}.descend(resource.object, spec.path);
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
