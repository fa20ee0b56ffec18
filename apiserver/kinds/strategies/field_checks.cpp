// Checks single fields: allowed values, no negative numbers, no change of immutable fields, valid labels, annotations
// and finalizers. Also shows structs and their differences in errors.
#include "apiserver/kinds/strategies/field_checks.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/api/rules/internal_form.hpp"
#include "libs/base/line_diff.hpp"

namespace kubeloop::apiserver {
namespace {

bool is_empty(const Json& value) {
  return value.is_null() || (value.is_structured() && value.empty());
}

// Errors show a struct with the fields of the default release, if that has the type.
const api::Type* shown_type(std::string_view name) {
  const api::Type* type = api::Schema::builtin().find_type(name);
  return type != nullptr ? type : api::Schema::newest().find_type(name);
}

}  // namespace

StatusCause invalid_struct(const std::string& path, std::string_view type, const Json& value, std::string_view detail) {
  api::Field field;
  field.type = shown_type(type);
  return api::field::invalid_text(path, api::shown_value(&field, value.is_null() ? Json::object() : value), detail);
}

StatusCause duplicate_struct(const std::string& path, std::string_view type, const Json& value,
                             std::string_view detail) {
  auto cause = invalid_struct(path, type, value, detail);
  cause.reason = "FieldValueDuplicate";
  cause.message.replace(0, std::string_view("Invalid").size(), "Duplicate");
  return cause;
}

std::string shown_field(std::string_view type, std::string_view name, const Json& value) {
  const api::Field* field = shown_type(type)->find(name);
  if (field == nullptr) field = api::Schema::newest().find_type(type)->find(name);
  return api::shown_value(field, value);
}

std::string struct_diff(std::string_view type, const Json& before, const Json& after) {
  const auto* known = shown_type(type);
  return unified_diff(api::internal_form(*known, before).dump(1), api::internal_form(*known, after).dump(1));
}

StatusCause unsupported_struct(const std::string& path, std::string_view type, const Json& value,
                               std::string_view detail) {
  auto cause = invalid_struct(path, type, value, detail);
  cause.reason = "FieldValueNotSupported";
  cause.message.replace(0, std::string_view("Invalid").size(), "Unsupported");
  return cause;
}

std::string indexed(const std::string& path, std::size_t index) {
  return path + "[" + std::to_string(index) + "]";
}

bool check_one_of(const std::string& value, const std::vector<std::string>& allowed, const std::string& path,
                  FieldErrors& errors) {
  if (std::ranges::find(allowed, value) != allowed.end()) return true;
  auto sorted = allowed;
  std::ranges::sort(sorted);
  errors.push_back(api::field::not_supported(path, value, sorted));
  return false;
}

void check_not_negative(const Json& object, const char* name, const std::string& path, FieldErrors& errors) {
  const auto& value = member(object, name);
  if (!value.is_number_integer() || value.get<std::int64_t>() >= 0) return;
  errors.push_back(api::field::invalid(path + "." + name, value, "must be greater than or equal to 0"));
}

void check_immutable(const Json& object, const Json& old, const char* name, const std::string& path,
                     FieldErrors& errors) {
  const auto& now = member(object, name);
  const auto& before = member(old, name);
  if (now == before || (is_empty(now) && is_empty(before))) return;
  errors.push_back(api::field::invalid(path + "." + name, now, "field is immutable"));
}

void check_known_finalizer(const Json& name, const std::string& path, FieldErrors& errors) {
  if (!name.is_string()) return;
  const auto& text = name.get_ref<const std::string&>();
  if (text.contains('/') || text == "kubernetes" || text == "orphan" || text == "foregroundDeletion") return;
  errors.push_back(
      api::field::invalid(path, name, "name is neither a standard finalizer name nor is it fully qualified"));
}

void check_plain_finalizers(const Json& metadata, FieldErrors& errors) {
  const auto& finalizers = member(metadata, "finalizers");
  for (std::size_t i = 0; i < finalizers.size(); ++i) {
    check_known_finalizer(finalizers[i], indexed("metadata.finalizers", i), errors);
  }
}

void check_labels_and_annotations(const Json& metadata, const std::string& path, FieldErrors& errors) {
  constexpr std::size_t kMaxAnnotationBytes = 256 * 1024;
  // The path is built only for errors.
  auto check = [&](const char* list, const auto& value, const api::Messages& messages) {
    if (!messages.empty()) add_errors(errors, path + list, value, messages);
  };
  for (const auto& [key, value] : member(metadata, "labels").items()) {
    check(".labels", key, api::check_qualified_name(key));
    if (value.is_string()) check(".labels", value, api::check_label_value(value.get_ref<const std::string&>()));
  }
  std::size_t bytes = 0;
  for (const auto& [key, value] : member(metadata, "annotations").items()) {
    check(".annotations", key, api::check_annotation_key(key));
    bytes += key.size() + (value.is_string() ? value.get_ref<const std::string&>().size() : 0);
  }
  if (bytes > kMaxAnnotationBytes) errors.push_back(api::field::too_long(path + ".annotations", kMaxAnnotationBytes));
}

void check_collision_count(const Json& workload, const Json& old, FieldErrors& errors) {
  const Json &status = member(workload, "status"), &before = member(old, "status");
  if (member(before, "collisionCount").is_null()) return;
  const auto count = number_at(status, "collisionCount");
  if (status.contains("collisionCount") && count >= number_at(before, "collisionCount")) return;
  errors.push_back(api::field::invalid("status.collisionCount", count, "cannot be decremented"));
}

std::optional<std::size_t> position_of(const Json& list, const std::string& name, api::Findings& findings) {
  auto [entry, is_new] = findings.positions.try_emplace(&list);
  auto& positions = entry->second;
  for (std::size_t i = 0; is_new && i < list.size(); ++i) positions.emplace(text_at(list[i], "name"), i);
  const auto found = positions.find(name);
  return found == positions.end() ? std::nullopt : std::optional(found->second);
}

const Json& annotations_of(const Json& object) {
  return member(member(object, "metadata"), "annotations");
}

void keep_metadata(Json& object, const Json& old) {
  for (const char* name : {"labels", "annotations", "finalizers", "ownerReferences"}) {
    take_member(object["metadata"], member(old, "metadata"), name);
  }
}

std::string joined_messages(const api::Messages& messages, std::string_view between) {
  return fmt::format("{}", fmt::join(messages, between));
}

}  // namespace kubeloop::apiserver
