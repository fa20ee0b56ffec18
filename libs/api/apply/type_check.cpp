// Implements check_types() (typed_fields.hpp), with the messages of structured-merge-diff.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "libs/api/apply/slot.hpp"
#include "libs/api/apply/typed_fields.hpp"
#include "libs/api/patch/merge_list.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

// What Go calls the type of a value in JSON.
const char* go_type_of(const json& value) {
  if (value.is_string()) return "string";
  if (value.is_boolean()) return "bool";
  if (value.is_object()) return "map[string]interface {}";
  return value.is_array() ? "[]interface {}" : "int64";
}

// Why an item of a set or of a list with keys has no step; "" if it has one.
std::string unnamed_item_problem(const Slot& list, const json& item) {
  if (list.form == Slot::Form::kSet) {
    if (item.is_object()) return "associative list without keys has an element that's a map type";
    if (item.is_array()) return "not supported: associative list with lists as elements";
    return item.is_null() ? "associative list without keys has an element that's an explicit null" : "";
  }
  if (item.is_null()) return "associative list with keys may not have a null element";
  if (!item.is_object()) return "associative list with keys may not have non-map elements";
  if (list.step_of(item) != "k:{}") return "";
  return fmt::format(
      "associative list with keys has an element that omits all key fields [\"{}\"] (and doesn't have default values "
      "for any key fields)",
      fmt::join(list.field->list_map_keys, "\" \""));
}

class TypeChecker {
 public:
  explicit TypeChecker(RepeatedItems repeated) : repeated_(repeated) {}

  void check_struct(const Type& type, const json& value) {
    if (!value.is_object()) return report_other_type("map", value);
    for (const auto& [name, part] : value.get_ref<const json::object_t&>()) {
      const Field* field = type.find(name);
      if (!field) field = type.other_fields;
      const std::size_t length = enter(".", name);
      if (field) {
        check_field(*field, part);
      } else {
        report("field not declared in schema");
      }
      path_.resize(length);
      if (!field) return;
    }
  }

  std::string message() const {
    if (errors_.size() <= 1) return errors_.empty() ? "" : errors_.front();
    return fmt::format("errors:\n  {}", fmt::join(errors_, "\n  "));
  }

 private:
  void check_field(const Field& field, const json& value) {
    if (value.is_null() || value.is_binary()) return;  // binary: managedFields, kept as text
    if (field.shape == Shape::kOne) return check_value(field, value);
    if (field.shape == Shape::kList) return check_list(field, value);
    if (!value.is_object()) return report_other_type("map", value);
    for (const auto& [key, part] : value.get_ref<const json::object_t&>()) {
      const std::size_t length = enter(".", key);
      check_value(field, part);
      path_.resize(length);
    }
  }

  void check_list(const Field& field, const json& list) {
    if (!list.is_array()) return report_other_type("list", list);
    const Slot slot = Slot::of(field);
    std::set<std::string> seen;
    for (std::size_t at = 0; at < list.size(); ++at) {
      std::string place = fmt::format("[{}]", at);
      if (slot.is_list()) {
        const std::string problem = unnamed_item_problem(slot, list[at]);
        if (!problem.empty()) return report(fmt::format("element {}: {}", at, problem));
        place = shown_step(slot.step_of(list[at]));
        if (repeated_ == RepeatedItems::kRefused && !seen.insert(place).second) {
          report("duplicate entries for key " + place);
        }
      }
      const std::size_t length = enter("", place);
      check_value(field, list[at]);
      path_.resize(length);
    }
  }

  void check_value(const Field& field, const json& value) {
    if (field.inner) return check_field(*field.inner, value);
    if (value.is_null() || field.scalar == Scalar::kRaw || (field.type && field.type->is_either)) return;
    if (field.type) return check_struct(*field.type, value);
    const Scalar scalar = field.scalar;
    const bool is_number = scalar == Scalar::kInt32 || scalar == Scalar::kInt64 || scalar == Scalar::kDouble;
    const bool is_text = scalar == Scalar::kString || scalar == Scalar::kBytes || scalar == Scalar::kDuration;
    if (is_number && !value.is_number()) {
      report(fmt::format("expected numeric (int or float), got {}", go_type_of(value)));
    } else if (is_text && !value.is_string()) {
      report(fmt::format("expected string, got &value.valueUnstructured{{Value:{}}}", value.dump()));
    } else if (scalar == Scalar::kBool && !value.is_boolean()) {
      report_other_type("boolean", value);
    }
  }

  // Extends the path, and returns its earlier length.
  std::size_t enter(std::string_view separator, std::string_view place) {
    const std::size_t length = path_.size();
    path_.append(separator).append(place);
    return length;
  }

  void report(const std::string& problem) { errors_.push_back(path_ + ": " + problem); }

  void report_other_type(std::string_view expected, const json& value) {
    report(fmt::format("expected {}, got &{{{}}}", expected, merge_list::go_printed(value)));
  }

  RepeatedItems repeated_;
  std::string path_;
  std::vector<std::string> errors_;
};

}  // namespace

std::string check_types(const Type& type, const json& object, RepeatedItems repeated) {
  TypeChecker checker(repeated);
  checker.check_struct(type, object);
  return checker.message();
}

}  // namespace kubeloop::api
