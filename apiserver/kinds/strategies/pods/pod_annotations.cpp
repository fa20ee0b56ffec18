// Validates the annotations that have a meaning for a pod: that of a mirror pod, tolerations, the cost of deletion,
// and the profiles of seccomp and AppArmor. Source: ValidatePodSpecificAnnotations of Kubernetes.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/annotation_lists.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

constexpr std::string_view kMirror = "kubernetes.io/config.mirror";
constexpr std::string_view kDeletionCost = "controller.kubernetes.io/pod-deletion-cost";
constexpr std::string_view kLocalhost = "localhost/";

std::string keyed(const std::string& path, std::string_view key) {
  return fmt::format("{}[{}]", path, key);
}

bool is_deletion_cost(const std::string& text) {
  return parse_number<std::int32_t>(text) && (text == "0" || text[0] != '0');
}

// The field seccompProfile that means the same as the annotation; null when there is none.
Json seccomp_profile_of(const std::string& annotation) {
  return app_armor_profile_of(annotation == "docker/default" ? "runtime/default" : annotation);
}

void check_seccomp_annotation(const std::string& value, const std::string& path, FieldErrors& errors) {
  if (value.starts_with(kLocalhost)) {
    const auto file = value.substr(kLocalhost.size());
    add_errors(errors, path, file, api::check_descending_path(file));
  } else if (seccomp_profile_of(value).is_null()) {
    errors.push_back(field::invalid(path, value, "must be a valid seccomp profile"));
  }
}

void check_app_armor_annotation(const Json& pod, const std::string& key, const std::string& path, FieldErrors& errors) {
  const auto name = key.substr(kAppArmorPrefix.size());
  bool is_known = false;
  visit_containers(FieldValue(member(pod, "spec")),
                   [&](const FieldValue& container) { is_known |= text_at(*container.value, "name") == name; });
  if (!is_known) errors.push_back(field::invalid(path, name, "container not found"));
  const auto& value = text_at(annotations_of(pod), key);
  if (value.empty() || !app_armor_profile_of(value).is_null()) return;
  errors.push_back(field::invalid(path, value, "invalid AppArmor profile name: " + api::go_quoted(value)));
}

// `kind` is "seccomp" or "apparmor", `path` that of the field.
void compare_profiles(const Json& of_field, const Json& of_annotation, const char* kind, const std::string& path,
                      FieldErrors& errors) {
  const auto& type = text_at(of_field, "type");
  if (type != "Localhost" && type != "RuntimeDefault" && type != "Unconfined") return;
  auto refuse = [&](const char* name, const char* what) {
    errors.push_back(
        field::forbidden(path + name, fmt::format("{} {} in annotation and field must match", kind, what)));
  };
  if (type != text_at(of_annotation, "type")) {
    refuse(".type", "type");
  } else if (type == "Localhost" && of_field != of_annotation) {
    refuse(".localhostProfile", "profile");
  }
}

void check_annotated_tolerations(const Json& annotations, const std::string& path, FieldErrors& errors) {
  const std::string key = "scheduler.alpha.kubernetes.io/tolerations";
  const Json tolerations = list_in_annotation(annotations, key, "Toleration", path, errors);
  const auto list_path = concatenated({path, ".", key});
  FieldValue list(tolerations);
  list.name = list_path;
  Findings findings;
  for (std::size_t i = 0; i < tolerations.size() && findings.errors.size() < field::kEnoughErrors; ++i) {
    check_toleration(FieldValue(list, i), findings);
  }
  errors.insert(errors.end(), findings.errors.begin(), findings.errors.end());
}

void refuse_change(std::string_view key, const char* change, FieldErrors& errors) {
  const bool is_profile = key.starts_with(kAppArmorPrefix);
  if (!is_profile && key != kMirror) return;
  const char* what = is_profile ? "AppArmor annotations" : "mirror pod annotation";
  errors.push_back(field::forbidden(keyed("metadata.annotations", key), fmt::format("may not {} {}", change, what)));
}

}  // namespace

Json app_armor_profile_of(const std::string& annotation) {
  if (annotation == "unconfined") return {{"type", "Unconfined"}};
  if (annotation == "runtime/default") return {{"type", "RuntimeDefault"}};
  if (!annotation.starts_with(kLocalhost)) return nullptr;
  return {{"type", "Localhost"}, {"localhostProfile", annotation.substr(kLocalhost.size())}};
}

void validate_pod_annotations(const Json& pod, const std::string& path, FieldErrors& errors) {
  const Json& annotations = annotations_of(pod);
  if (const Json& mirror = member(annotations, kMirror);
      !mirror.is_null() && text_at(member(pod, "spec"), "nodeName").empty()) {
    errors.push_back(
        field::invalid(keyed(path, kMirror), mirror, "must set spec.nodeName if mirror pod annotation is set"));
  }
  check_annotated_tolerations(annotations, path, errors);
  if (const Json& cost = member(annotations, kDeletionCost); cost.is_string() && !is_deletion_cost(cost)) {
    errors.push_back(field::invalid(keyed(path, kDeletionCost), cost, "must be a 32bit integer"));
  }
  for (const auto& [key, value] : annotations.items()) {
    if (!value.is_string() || (key != kSeccompOfPod && !key.starts_with(kSeccompPrefix))) continue;
    check_seccomp_annotation(value, concatenated({path, ".", key}), errors);
  }
  for (const auto& [key, value] : annotations.items()) {
    if (errors.size() >= field::kEnoughErrors) return;
    if (key.starts_with(kAppArmorPrefix)) check_app_armor_annotation(pod, key, keyed(path, key), errors);
  }
}

void validate_pod_annotation_changes(const Json& pod, const Json& old, FieldErrors& errors) {
  const Json &now = annotations_of(pod), &before = annotations_of(old);
  // Unchanged annotations have been checked before.
  if (now == before) return;
  for (const auto& [key, value] : before.items()) {
    if (member(now, key) != value) refuse_change(key, "remove or update", errors);
  }
  for (const auto& [key, value] : now.items()) {
    if (!before.contains(key)) refuse_change(key, "add", errors);
  }
  validate_pod_annotations(pod, "metadata.annotations", errors);
}

void validate_profiles_agree(const FieldValue& pod, FieldErrors& errors) {
  const Json& annotations = annotations_of(*pod.value);
  if (annotations.empty()) return;
  const FieldValue spec(pod, "spec");
  auto compare_seccomp = [&](const FieldValue& owner, std::string_view key) {
    if (!annotations.contains(key)) return;
    compare_profiles(member(member(*owner.value, "securityContext"), "seccompProfile"),
                     seccomp_profile_of(text_at(annotations, key)), "seccomp",
                     owner.path("securityContext.seccompProfile"), errors);
  };
  compare_seccomp(spec, kSeccompOfPod);
  visit_containers(spec, [&](const FieldValue& container) {
    compare_seccomp(container, std::string(kSeccompPrefix) + text_at(*container.value, "name"));
  });
  if (text_at(member(*spec.value, "os"), "name") == "windows") return;
  const Json& of_pod = member(member(*spec.value, "securityContext"), "appArmorProfile");
  visit_containers(spec, [&](const FieldValue& container) {
    const auto key = std::string(kAppArmorPrefix) + text_at(*container.value, "name");
    if (!annotations.contains(key)) return;
    const Json& own = member(member(*container.value, "securityContext"), "appArmorProfile");
    compare_profiles(own.is_null() ? of_pod : own, app_armor_profile_of(text_at(annotations, key)), "apparmor",
                     container.path("securityContext.appArmorProfile"), errors);
  });
}

void check_pod_annotations(const FieldValue& pod, Findings& findings) {
  if (!annotations_of(*pod.value).empty())
    validate_pod_annotations(*pod.value, "metadata.annotations", findings.errors);
}

}  // namespace kubeloop::apiserver
