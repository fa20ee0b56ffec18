// Checks of single fields that the validation of many kinds needs. Pure. Each check adds its errors to `errors`, with
// Kubernetes' messages. Source: apimachinery's field errors and ValidateImmutableField, ValidateNonnegativeField.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/rules/validate.hpp"

namespace kubeloop::apiserver {

// Adds one error at `path` for every message. Fast when there are no messages.
template <class Value>
void add_errors(FieldErrors& errors, std::string_view path, const Value& value, const api::Messages& messages) {
  if (messages.empty()) return;
  for (auto& cause : api::field::invalid_each(std::string(path), value, messages)) errors.push_back(std::move(cause));
}
// The error for a struct of a type of the schema ("core/v1.Taint"), which Kubernetes shows in its internal form.
StatusCause invalid_struct(const std::string& path, std::string_view type, const Json& value, std::string_view detail);
// The same with "Duplicate value".
StatusCause duplicate_struct(const std::string& path, std::string_view type, const Json& value,
                             std::string_view detail = "");
// How an error shows this value of the field `name` of `type`.
std::string shown_field(std::string_view type, std::string_view name, const Json& value);
// What differs between two structs of this type, as `diff -u` shows it; "" when they are equal.
std::string struct_diff(std::string_view type, const Json& before, const Json& after);
// The same with "Unsupported value", for a struct whose type is not one of the supported ones.
StatusCause unsupported_struct(const std::string& path, std::string_view type, const Json& value,
                               std::string_view detail);
// "spec.containers" + [2]
std::string indexed(const std::string& path, std::size_t index);
// True when `value` is one of `allowed`; otherwise adds "Unsupported value".
bool check_one_of(const std::string& value, const std::vector<std::string>& allowed, const std::string& path,
                  FieldErrors& errors);
// Adds "must be greater than or equal to 0" where the number NAME of `object` is negative.
void check_not_negative(const Json& object, const char* name, const std::string& path, FieldErrors& errors);
// Adds "field is immutable" where the member NAME has changed; absent and empty are the same.
void check_immutable(const Json& object, const Json& old, const char* name, const std::string& path,
                     FieldErrors& errors);
// A finalizer without a domain must be one of Kubernetes' own.
void check_known_finalizer(const Json& name, const std::string& path, FieldErrors& errors);
// Checks all finalizers in the metadata in this way. Only for built-in kinds.
void check_plain_finalizers(const Json& metadata, FieldErrors& errors);
// Checks metadata.ownerReferences: each is complete, and at most one is the controller.
void check_owners(const Json& owners, FieldErrors& errors);
// Checks the keys, values and total size of labels and annotations. `path` is the path of `metadata`.
void check_labels_and_annotations(const Json& metadata, const std::string& path, FieldErrors& errors);

// The counter status.collisionCount of a workload never decreases.
void check_collision_count(const Json& workload, const Json& old, FieldErrors& errors);

// The position of the first item of the list with this `name`; nothing when there is none. Fast also in long lists.
std::optional<std::size_t> position_of(const Json& list, const std::string& name, api::Findings& findings);
// metadata.annotations of an object or template; null when it has none.
const Json& annotations_of(const Json& object);
// Restores labels, annotations, finalizers and owners, for writes that cannot change them.
void keep_metadata(Json& object, const Json& old);
// The messages as one text, with `between` between them.
std::string joined_messages(const api::Messages& messages, std::string_view between);

}  // namespace kubeloop::apiserver
