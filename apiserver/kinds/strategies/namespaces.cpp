// The strategy of Namespaces. The finalizer in spec.finalizers keeps a deleted namespace until its content has been
// deleted. Only the subresource `finalize` can change that list.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kNameLabel = "kubernetes.io/metadata.name";

void set_namespace_defaults(Json& object) {
  auto& metadata = object["metadata"];
  auto name = text_at(metadata, "name");
  if (!name.empty() && text_at(member(metadata, "labels"), kNameLabel) != name) metadata["labels"][kNameLabel] = name;
}

void prepare_namespace_for_create(Json& object) {
  auto& finalizers = object["spec"]["finalizers"];
  if (!finalizers.is_array()) finalizers = Json::array();
  for (const auto& one : finalizers) {
    if (one == "kubernetes") return;
  }
  finalizers.push_back("kubernetes");
}

void prepare_namespace_for_update(Json& object, const Json& old) {
  const auto& finalizers = member(member(old, "spec"), "finalizers");
  if (finalizers.is_null()) {
    object["spec"] = Json::object();
  } else {
    object["spec"]["finalizers"] = finalizers;
  }
}

void check_finalizer(const Json& name, const std::string& path, FieldErrors& errors) {
  if (!name.is_string()) return;
  add_errors(errors, path, name, api::check_qualified_name(name.get_ref<const std::string&>()));
  check_known_finalizer(name, path, errors);
}

void validate_namespace(const Json& object, FieldErrors& errors) {
  for (const auto& name : member(member(object, "spec"), "finalizers"))
    check_finalizer(name, "spec.finalizers", errors);
}

void validate_namespace_status_update(const Json& object, const Json&, FieldErrors& errors) {
  bool is_deleting = member(member(object, "metadata"), "deletionTimestamp").is_string();
  auto phase = text_at(member(object, "status"), "phase");
  if (is_deleting && phase != "Terminating") {
    errors.push_back(
        api::field::invalid("status.Phase", phase, "may only be 'Terminating' if `deletionTimestamp` is not empty"));
  } else if (!is_deleting && phase != "Active") {
    errors.push_back(
        api::field::invalid("status.Phase", phase, "may only be 'Active' if `deletionTimestamp` is empty"));
  }
}

}  // namespace

void validate_namespace_finalizers(const Json& object, FieldErrors& errors) {
  const auto& names = member(member(object, "spec"), "finalizers");
  for (std::size_t i = 0; i < names.size(); ++i) check_finalizer(names[i], indexed("spec.finalizers", i), errors);
}

const Strategy& namespace_strategy() {
  static const Strategy kStrategy{
      .resource = "namespaces",
      .check_name = api::check_dns1123_label,
      .rechecks_metadata = true,
      .set_defaults = set_namespace_defaults,
      .prepare_for_create = prepare_namespace_for_create,
      .prepare_for_update = prepare_namespace_for_update,
      .validate = validate_namespace,
      .validate_status_update = validate_namespace_status_update,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
