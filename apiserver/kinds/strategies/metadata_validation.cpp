// The checks of an object's metadata. Declared in validation.hpp. Source: ValidateObjectMeta and
// ValidateObjectMetaUpdate.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/validation.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using NameCheck = api::Messages (*)(std::string_view);

api::Messages check_prefix(NameCheck check, const std::string& prefix) {
  if (check == nullptr) return api::check_path_segment(prefix, true);
  return check(api::mask_trailing_dash(prefix));
}

void check_names(const Json& metadata, bool is_namespaced, NameCheck check, FieldErrors& errors) {
  const auto& prefix = text_at(metadata, "generateName");
  if (!prefix.empty()) add_errors(errors, "metadata.generateName", prefix, check_prefix(check, prefix));
  const auto& name = text_at(metadata, "name");
  if (name.empty()) {
    errors.push_back(field::required("metadata.name", "name or generateName is required"));
  } else {
    add_errors(errors, "metadata.name", name, check ? check(name) : api::check_path_segment(name));
  }
  const auto& namespace_ = text_at(metadata, "namespace");
  if (!is_namespaced) {
    if (!namespace_.empty()) errors.push_back(field::forbidden("metadata.namespace", "not allowed on this type"));
  } else if (namespace_.empty()) {
    errors.push_back(field::required("metadata.namespace"));
  } else {
    add_errors(errors, "metadata.namespace", namespace_, api::check_dns1123_label(namespace_));
  }
  check_not_negative(metadata, "generation", "metadata", errors);
}

void check_finalizers(const Json& finalizers, FieldErrors& errors) {
  bool has_orphan = false, has_foreground = false;
  for (const auto& one : finalizers) {
    if (!one.is_string()) continue;
    const auto& name = one.get_ref<const std::string&>();
    add_errors(errors, "metadata.finalizers", name, api::check_qualified_name(name));
    has_orphan |= name == "orphan";
    has_foreground |= name == "foregroundDeletion";
  }
  if (has_orphan && has_foreground) {
    errors.push_back(field::invalid("metadata.finalizers", finalizers,
                                    "finalizer orphan and foregroundDeletion cannot be both set"));
  }
}

// Go's %q of a list of strings: []string{"a", "b"}.
std::string go_list(const std::vector<std::string>& items) {
  std::string out = "[]string{";
  for (const auto& item : items) out += (out.back() == '{' ? "" : ", ") + api::go_quoted(item);
  return out + "}";
}

void check_added_finalizers(const Json& metadata, const Json& before, FieldErrors& errors) {
  if (text_at(before, "deletionTimestamp").empty()) return;
  std::vector<std::string> added;
  const auto& had = member(before, "finalizers");
  for (const auto& finalizer : member(metadata, "finalizers")) {
    if (had.is_array() && std::find(had.begin(), had.end(), finalizer) != had.end()) continue;
    if (finalizer.is_string()) added.push_back(finalizer.get<std::string>());
  }
  if (added.empty()) return;
  std::ranges::sort(added);
  errors.push_back(field::forbidden(
      "metadata.finalizers",
      "no new finalizers can be added if the object is being deleted, found new finalizers " + go_list(added)));
}

}  // namespace

void check_metadata(const ObjectWrite& write, NameCheck check, FieldErrors& errors) {
  const auto& metadata = member(write.object, "metadata");
  check_names(metadata, write.stored.is_namespaced, check, errors);
  check_labels_and_annotations(metadata, "metadata", errors);
  check_owners(member(metadata, "ownerReferences"), errors);
  check_finalizers(member(metadata, "finalizers"), errors);
}

void check_metadata_change(const Json& object, const Json& old, FieldErrors& errors) {
  const auto& metadata = member(object, "metadata");
  const auto& before = member(old, "metadata");
  check_added_finalizers(metadata, before, errors);
  for (const char* name :
       {"name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds"}) {
    check_immutable(metadata, before, name, "metadata", errors);
  }
  check_labels_and_annotations(metadata, "metadata", errors);
  check_owners(member(metadata, "ownerReferences"), errors);
}

}  // namespace kubeloop::apiserver
