// Validates an update of a pod. Only a few changes of its spec are allowed: images, activeDeadlineSeconds, additional
// tolerations, and the removal of scheduling gates.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kForbidden =
    "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,"
    "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),"
    "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";

// Returns false when containers were added or removed.
bool validate_images(const Json& spec, const Json& old, const char* list, FieldErrors& errors) {
  const Json& containers = member(spec, list);
  const auto path = std::string("spec.") + list;
  if (containers.size() != member(old, list).size()) {
    errors.push_back(api::field::forbidden(path, "pod updates may not add or remove containers"));
    return false;
  }
  for (std::size_t i = 0; i < containers.size(); ++i) {
    if (text_at(containers[i], "image").empty()) errors.push_back(api::field::required(indexed(path, i) + ".image"));
    check_image_space(containers[i], indexed(path, i), errors);
  }
  return true;
}

void take_images(Json& spec, const Json& old, const char* list) {
  auto containers = spec.find(list);
  if (containers == spec.end()) return;
  for (std::size_t i = 0; i < containers->size(); ++i) {
    const auto& image = member(old.at(list)[i], "image");
    if (!image.is_null()) (*containers)[i]["image"] = image;
  }
}

// Returns false after an error with which Kubernetes ends the validation.
bool validate_deadline(const Json& spec, const Json& old, FieldErrors& errors) {
  const auto& before = member(old, "activeDeadlineSeconds");
  const auto& after = member(spec, "activeDeadlineSeconds");
  const char* path = "spec.activeDeadlineSeconds";
  if (after.is_null()) {
    if (!before.is_null()) {
      errors.push_back(api::field::invalid(path, after, "must not update from a positive integer to nil value"));
    }
    return true;
  }
  auto seconds = after.get<std::int64_t>();
  if (seconds < 0 || seconds > 2147483647) {
    errors.push_back(api::field::invalid(path, after, "must be between 0 and 2147483647, inclusive"));
  } else if (before.is_number_integer() && seconds > before.get<std::int64_t>()) {
    errors.push_back(api::field::invalid(path, after, "must be less than or equal to previous value"));
  } else {
    return true;
  }
  return false;
}

// Every old toleration must still exist. Only its tolerationSeconds may change.
void validate_added_tolerations(const Json& spec, const Json& old, FieldErrors& errors) {
  auto without_seconds = [](Json toleration) {
    toleration.erase("tolerationSeconds");
    return toleration;
  };
  const auto& after = member(spec, "tolerations");
  for (const auto& before : member(old, "tolerations")) {
    bool is_kept = std::any_of(after.begin(), after.end(),
                               [&](const Json& one) { return without_seconds(one) == without_seconds(before); });
    if (!is_kept) {
      errors.push_back(api::field::forbidden("spec.tolerations",
                                             "existing toleration can not be modified except its tolerationSeconds"));
      return;
    }
  }
  // Kubernetes checks them a second time here.
  const api::FieldValue root(spec), list(root, "tolerations");
  api::Findings again;
  for (std::size_t i = 0; i < after.size(); ++i) check_toleration(api::FieldValue(list, i), again);
  for (auto& error : again.errors) {
    error.field.insert(0, "spec.");
    errors.push_back(std::move(error));
  }
}

void validate_removed_gates(const Json& spec, const Json& old, FieldErrors& errors) {
  const auto& before = member(old, "schedulingGates");
  const auto& after = member(spec, "schedulingGates");
  for (std::size_t i = 0; i < after.size(); ++i) {
    if (before.is_array() && std::find(before.begin(), before.end(), after[i]) != before.end()) continue;
    errors.push_back(api::field::forbidden(
        indexed("spec.schedulingGates", i) + ".name",
        "only deletion is allowed, but found new scheduling gate '" + text_at(after[i], "name") + "'"));
  }
}

bool has_only_additions(const Json& term, const Json& old) {
  if (member(old, "matchExpressions").empty() && member(old, "matchFields").empty()) {
    return member(term, "matchExpressions").empty() && member(term, "matchFields").empty();
  }
  auto begins_alike = [&](const char* name) {
    const Json &now = member(term, name), &before = member(old, name);
    return now.size() >= before.size() && std::equal(before.begin(), before.end(), now.begin());
  };
  return begins_alike("matchExpressions") && begins_alike("matchFields");
}

void validate_narrowed_affinity(const Json& affinity, const Json& old, FieldErrors& errors) {
  const Json& before = member(member(old, kRequiredTerms), "nodeSelectorTerms");
  const Json& terms = member(member(affinity, kRequiredTerms), "nodeSelectorTerms");
  const auto path = std::string("spec.affinity.nodeAffinity.") + kRequiredTerms + ".nodeSelectorTerms";
  if (!before.empty() && before.size() != terms.size()) {
    errors.push_back(
        api::field::invalid_text(path, shown_field("core/v1.NodeSelector", "nodeSelectorTerms", terms),
                                 "no additions/deletions to non-empty NodeSelectorTerms list are allowed"));
    return;
  }
  for (std::size_t i = 0; i < before.size(); ++i) {
    if (has_only_additions(terms[i], before[i])) continue;
    errors.push_back(invalid_struct(indexed(path, i), "core/v1.NodeSelectorTerm", terms[i],
                                    "only additions are allowed (no mutations or deletions)"));
  }
}

// While a pod has scheduling gates, its choice of nodes may be narrowed. Restores that choice in `spec`.
void validate_narrowed_nodes(Json& spec, const Json& old, FieldErrors& errors) {
  const Json& selector = member(spec, "nodeSelector");
  for (const auto& [label, value] : member(old, "nodeSelector").items()) {
    if (member(selector, label) == value) continue;
    errors.push_back(api::field::invalid(
        "spec.nodeSelector", selector, "only additions to spec.nodeSelector are allowed (no mutations or deletions)"));
    break;
  }
  take_member(spec, old, "nodeSelector");
  const Json& before = member(old, "affinity");
  if (member(member(spec, "affinity"), "nodeAffinity") == member(before, "nodeAffinity")) return;
  validate_narrowed_affinity(member(member(spec, "affinity"), "nodeAffinity"), member(before, "nodeAffinity"), errors);
  take_member(spec["affinity"], before, "nodeAffinity");
  if (before.is_null() && spec["affinity"].empty()) spec.erase("affinity");
}

}  // namespace

void validate_pod_update(const Json& pod, const Json& old_pod, FieldErrors& errors) {
  validate_pod_spec(pod, errors);
  const auto& spec = member(pod, "spec");
  const auto& old = member(old_pod, "spec");
  validate_pod_annotation_changes(pod, old_pod, errors);
  if (spec == old) return;
  if (!validate_images(spec, old, "containers", errors)) return;
  if (!validate_images(spec, old, "initContainers", errors)) return;
  if (!validate_deadline(spec, old, errors)) return;
  validate_added_tolerations(spec, old, errors);
  validate_removed_gates(spec, old, errors);
  // Restores all fields that may change. The result must be equal to the old spec.
  Json restored = spec;
  take_images(restored, old, "containers");
  take_images(restored, old, "initContainers");
  for (const char* name : {"activeDeadlineSeconds", "tolerations", "schedulingGates"}) take_member(restored, old, name);
  const auto& grace = member(old, "terminationGracePeriodSeconds");
  if (grace.is_number_integer() && grace.get<std::int64_t>() < 0 &&
      member(spec, "terminationGracePeriodSeconds") == 1) {
    take_member(restored, old, "terminationGracePeriodSeconds");
  }
  bool was_gated = !member(old, "schedulingGates").empty();
  if (was_gated) validate_narrowed_nodes(restored, old, errors);
  if (restored == old) return;
  const auto diff = struct_diff("core/v1.PodSpec", old, restored);
  if (!diff.empty()) errors.push_back(api::field::forbidden("spec", std::string(kForbidden) + "\n" + diff));
}

}  // namespace kubeloop::apiserver
