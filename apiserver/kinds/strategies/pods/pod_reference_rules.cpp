// Functions that the schema's rules call (see rule_functions.hpp) for references to fields and resources of a pod.
// Source: validateObjectFieldSelector and validateContainerResourceFieldSelector of Kubernetes.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;
using Names = std::vector<std::string>;

bool is_among(const Names& names, const std::string& name) {
  return std::ranges::find(names, name) != names.end();
}

// Whether the reference is in an environment variable; otherwise it is in a volume. They can refer to different fields.
bool is_in_variable(const FieldValue& reference) {
  return reference.up->name == "valueFrom";
}

}  // namespace

void check_field_path(const FieldValue& at, Findings& findings) {
  static const Names kKnown{"metadata.annotations", "metadata.labels", "metadata.name",      "metadata.namespace",
                            "metadata.uid",         "spec.nodeName",   "spec.restartPolicy", "spec.serviceAccountName",
                            "spec.schedulerName",   "status.phase",    "status.hostIP",      "status.hostIPs",
                            "status.podIP",         "status.podIPs",   "spec.host"};
  static const Names kInVariables{
      "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName",
      "status.hostIP", "status.hostIPs",     "status.podIP", "status.podIPs"};
  static const Names kInVolumes{"metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace",
                                "metadata.uid"};
  auto path = at.value->is_string() ? at.value->get<std::string>() : std::string();
  auto bracket = path.find("['");
  const bool has_key = bracket != std::string::npos && path.ends_with("']");
  const auto base = path.substr(0, has_key ? bracket : path.size());
  auto& errors = findings.errors;
  if (const auto& version = text_at(*at.up->value, "apiVersion"); version != "v1") {
    errors.push_back(
        field::invalid(at.path(), path, "error converting fieldPath: unsupported pod version: " + version));
  } else if (has_key && base != "metadata.annotations" && base != "metadata.labels") {
    errors.push_back(
        field::invalid(at.path(), path, "error converting fieldPath: field label does not support subscript: " + path));
  } else if (!is_among(kKnown, base)) {
    errors.push_back(field::invalid(at.path(), path, "error converting fieldPath: field label not supported: " + path));
  } else if (has_key) {
    auto key = path.substr(bracket + 2, path.size() - bracket - 4);
    add_errors(errors, at.up->path(), key,
               base == "metadata.labels" ? api::check_qualified_name(key) : api::check_annotation_key(key));
  } else if (base == "spec.host" && is_in_variable(*at.up)) {
    return;  // the old name of spec.nodeName
  } else if (const Names& legal = is_in_variable(*at.up) ? kInVariables : kInVolumes; !is_among(legal, base)) {
    errors.push_back(field::not_supported(at.path(), path, legal));
  }
}

void check_resource_field(const FieldValue& at, Findings& findings) {
  static const Names kResources{"limits.cpu",   "limits.ephemeral-storage",   "limits.memory",
                                "requests.cpu", "requests.ephemeral-storage", "requests.memory"};
  const Json& reference = *at.up->value;
  auto resource = text_at(reference, "resource");
  const bool is_huge_pages = resource.starts_with("limits.hugepages-") || resource.starts_with("requests.hugepages-");
  auto& errors = findings.errors;
  if (!is_in_variable(*at.up) && text_at(reference, "containerName").empty()) {
    errors.push_back(field::required(at.up->path("containerName")));
  } else if (resource.empty()) {
    errors.push_back(field::required(at.path()));
  } else if (!is_among(kResources, resource) && !is_huge_pages) {
    errors.push_back(field::not_supported(at.path(), resource, kResources));
  }
  auto divisor = text_at(reference, "divisor");
  const bool is_cpu = resource.ends_with(".cpu");
  static const Names kCpuDivisors{"", "0", "1m", "1"};
  static const Names kByteDivisors{"",   "0",   "1",   "1k",  "1M",  "1G",  "1T", "1P",
                                   "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"};
  if (is_among(is_cpu ? kCpuDivisors : kByteDivisors, divisor)) return;
  if (!is_among(kResources, resource) && !is_huge_pages) return;
  const std::string kind = is_huge_pages                   ? "hugepages"
                           : resource.ends_with(".memory") ? "memory"
                                                           : "local ephemeral storage";
  errors.push_back(field::invalid(
      at.up->path("divisor"), resource,
      is_cpu ? "only divisor's values 1m and 1 are supported with the cpu resource"
             : "only divisor's values 1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei are supported with the " +
                   kind + " resource"));
}

}  // namespace kubeloop::apiserver
