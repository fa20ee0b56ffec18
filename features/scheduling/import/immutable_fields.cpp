// Lists the immutable fields that are not imported, and compares their digests.
#include "features/scheduling/import/immutable_fields.hpp"

#include <algorithm>
#include <array>

#include "features/scheduling/import/import.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/patch/client_apply.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

const json& spec_member(const json& object, const char* name) {
  return member_of(member_of(object, "spec"), name);
}

bool is_any_object(const json& /*object*/) {
  return true;
}

bool is_addressed_service(const json& service) {
  return spec_member(service, "type") != "ExternalName";
}

bool is_service_with_ip(const json& service) {
  return is_addressed_service(service) && spec_member(service, "clusterIP") != "None";
}

bool is_load_balancer_service(const json& service) {
  return spec_member(service, "type") == "LoadBalancer";
}

bool is_non_indexed_job(const json& job) {
  return spec_member(job, "completionMode") != "Indexed";
}

struct ImmutableField {
  std::string_view kind;
  std::string_view pointer;
  bool (*is_immutable_in)(const json& object);  // must hold for the old and the new object
};

constexpr std::string_view kJobTemplatePointer = "/spec/template";
constexpr std::array kImmutableFields = std::to_array<ImmutableField>({
    {"Service", "/spec/clusterIP", is_addressed_service},
    {"Service", "/spec/clusterIPs/0", is_addressed_service},
    {"Service", "/spec/ipFamilies/0", is_service_with_ip},
    {"Service", "/spec/loadBalancerClass", is_load_balancer_service},
    {"StorageClass", "/parameters", is_any_object},
    {"StorageClass", "/reclaimPolicy", is_any_object},
    {"Job", kJobTemplatePointer, is_any_object},
    {"Job", "/spec/template/spec/containers/0/image", is_any_object},  // certain even where the whole template is not
    {"Job", "/spec/completions", is_non_indexed_job},
    {"Job", "/spec/completionMode", is_any_object},
    {"Job", "/spec/backoffLimitPerIndex", is_any_object},
    {"Job", "/spec/managedBy", is_any_object},
    {"Job", "/spec/successPolicy", is_any_object},
});

// Without the labels that the API server adds.
std::string job_template_digest(const json& job) {
  json workload = {{"apiVersion", "apps/v1"}, {"kind", "Deployment"}};
  json& pod = workload["spec"]["template"] = spec_member(job, "template");
  if (!pod.is_object() || !member_of(pod, "metadata").is_object()) return template_digest(workload);
  json labels = member_of(pod["metadata"], "labels");
  for (const std::string name : {"controller-uid", "job-name"}) {
    if (!labels.is_object()) break;
    labels.erase(name);
    labels.erase("batch.kubernetes.io/" + name);
  }
  pod["metadata"]["labels"] = labels;
  if (labels.empty()) pod["metadata"].erase("labels");
  return template_digest(workload);
}

// Null if the object does not set the field.
json immutable_value(const json& object, const ImmutableField& field) {
  const json::json_pointer pointer{std::string(field.pointer)};
  if (!object.contains(pointer) || object[pointer].empty() || object[pointer] == "") return nullptr;
  return field.pointer == kJobTemplatePointer ? json(job_template_digest(object)) : object[pointer];
}

// "/spec/clusterIPs/0" becomes "spec.clusterIPs[0]".
std::string immutable_path(const ImmutableField& field) {
  std::string path(field.pointer.substr(1));
  if (const auto index = path.find("/0"); index != std::string::npos) path.replace(index, 2, "[0]");
  std::ranges::replace(path, '/', '.');
  return path;
}

std::string immutable_mark(const ImmutableField& field, const json& value) {
  return immutable_path(field) + "=" + short_digest(value) + " ";
}

// Present if a difference in the template of a Job is certain to be rejected.
constexpr std::string_view kExactTemplateMark = "exact ";

}  // namespace

bool has_immutable_digests(std::string_view kind) {
  return std::ranges::any_of(kImmutableFields, [kind](const ImmutableField& field) { return field.kind == kind; });
}

void note_immutable_fields(json& object) {
  if (!annotation_of(object, kImmutableAnnotation).empty()) return;
  const std::string kind = dump_kind(object);
  const json last = api::parse_json(annotation_of(object, api::kLastApplied)).value_or(json());
  std::string marks = " ";
  for (const ImmutableField& field : kImmutableFields) {
    if (field.kind != kind || !field.is_immutable_in(object)) continue;
    marks += immutable_mark(field, immutable_value(object, field));
    // Admission may have changed the Job, and would change the same manifest again.
    if (kind == "Job" && last.is_object()) marks += immutable_mark(field, immutable_value(last, field));
  }
  if (kind == "Job" && last.is_object() && spec_member(object, "suspend") != true) marks += kExactTemplateMark;
  for (const auto& [mark, address] : exclusive_addresses(object)) {
    if (mark.starts_with(kNodePortMark)) marks += mark + " ";
  }
  json& annotations = object["metadata"]["annotations"];
  if (annotations.is_null() || annotations.is_object()) annotations[kImmutableAnnotation] = marks;
}

std::map<std::string, json> exclusive_addresses(const json& service) {
  std::map<std::string, json> addresses;
  const auto add_port = [&addresses](const json& port) {
    if (port.is_number() && port != 0) addresses[std::string(kNodePortMark) + short_digest(port)] = port;
  };
  const json& ip = spec_member(service, "clusterIP");
  if (ip.is_string() && ip != "" && is_service_with_ip(service)) addresses["spec.clusterIP=" + short_digest(ip)] = ip;
  for (const json& port : spec_member(service, "ports")) add_port(member_of(port, "nodePort"));
  add_port(spec_member(service, "healthCheckNodePort"));
  return addresses;
}

ImmutableChanges immutable_changes(const json& imported, const json& manifest) {
  const std::string& marks = annotation_of(imported, kImmutableAnnotation);
  ImmutableChanges changes;
  for (const ImmutableField& field : kImmutableFields) {
    if (field.kind != dump_kind(manifest) || !field.is_immutable_in(manifest)) continue;
    const json value = immutable_value(manifest, field);
    if (value.is_null() || marks.contains(" " + immutable_mark(field, value))) continue;
    const std::string path = immutable_path(field);
    const bool is_certain = field.pointer != kJobTemplatePointer || marks.contains(kExactTemplateMark);
    if (marks.empty()) {
      changes.unknown.push_back(path);
    } else if (marks.contains(" " + path + "=")) {
      (is_certain ? changes.certain : changes.possible).push_back(path);
    }
  }
  return changes;
}

}  // namespace kubeloop::simulator
