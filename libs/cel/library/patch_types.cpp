// Implements the types of a mutation, and jsonpatch.escapeKey().
#include "libs/cel/library/patch_types.hpp"

#include <fmt/format.h>

#include "libs/cel/library/library.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

Value escape_pointer_key(const Call& call) {
  call.meter.allocate_bytes(2 * call[0].as_string().size());
  std::string escaped;
  for (const char c : call[0].as_string()) {
    if (c == '~') {
      escaped += "~0";
    } else if (c == '/') {
      escaped += "~1";
    } else {
      escaped += c;
    }
  }
  return Value::string(std::move(escaped));
}

bool is_text_of_operation(std::string_view type, std::string_view field) {
  return type == kJsonPatchType && (field == "op" || field == "path" || field == "from");
}

// As Go calls what a value holds.
std::string_view go_native_name(const Value& value) {
  if (value.is(Kind::kInt)) return "int64";
  if (value.is(Kind::kUint)) return "uint64";
  return value.is(Kind::kDouble) ? "float64" : value.type_name();
}

}  // namespace

std::vector<Overload> patch_overloads() {
  Library library;
  library.function(std::string(kEscapeKeyFunction), {string_type()}, string_type(), escape_pointer_key);
  return library.take();
}

bool is_patch_type(std::string_view name) {
  return name == kJsonPatchType || name.substr(0, name.find('.')) == kObjectType;
}

TypePtr patch_field_type(std::string_view type, std::string_view field) {
  if (is_text_of_operation(type, field)) return string_type();
  return type != kJsonPatchType || field == "value" ? dyn_type() : nullptr;
}

Value make_patch_value(std::string_view type, std::span<const MessageField> fields, Meter& meter) {
  Value made = Representation::empty_map();
  ComputedMap& map = Representation::map(made);
  map.patch_type = type;
  for (const auto& [name, value] : fields) {
    if (is_text_of_operation(type, name)) {
      if (!value.is(Kind::kString)) {
        return Value::error(
            fmt::format("unexpected type {} for JSONPatchType '{}' field", go_native_name(value), name));
      }
      if (value.as_string().empty()) continue;
    }
    map.set(Value::borrowed_string(name), value, meter);
  }
  return unless_too_deep(std::move(made));
}

std::optional<Value> unset_patch_field(const Value& owner, const Value& field) {
  const std::string_view type = patch_type_of(owner);
  if (type.empty() || !field.is(Kind::kString)) return std::nullopt;
  return is_text_of_operation(type, field.as_string()) ? Value::borrowed_string("") : Value();
}

}  // namespace kubeloop::cel
