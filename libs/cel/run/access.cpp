// Reads a variable, and follows a chain of fields and indexes. Source: interpreter/attributes.go of cel-go.
#include <fmt/format.h>

#include <cmath>

#include "libs/cel/library/patch_types.hpp"
#include "libs/cel/run/node.hpp"
#include "libs/cel/values/printing.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// Returns the error for a key that no list has.
std::optional<Value> list_item(const Value& list, const Value& key) {
  std::int64_t index = 0;
  if (key.is(Kind::kInt) || (key.is(Kind::kUint) && key.as_uint() <= INT64_MAX)) {
    index = key.as_int();
  } else if (key.is(Kind::kDouble) && std::abs(key.as_double()) < 0x1p63 &&
             std::trunc(key.as_double()) == key.as_double()) {
    index = static_cast<std::int64_t>(key.as_double());
  } else if (key.is(Kind::kUint) || key.is(Kind::kDouble)) {
    return Value::error(fmt::format("unsupported index value {} in list", plain_text(key)));
  } else {
    return Value::error(fmt::format("unsupported index type '{}' in list", key.type_name()));
  }
  if (index < 0 || static_cast<std::size_t>(index) >= list.size()) return std::nullopt;
  return list.at(static_cast<std::size_t>(index));
}

// Nothing when the owner has no such key.
std::optional<Value> look_up(const Value& owner, const Value& key, Meter& meter) {
  if (key.is_error()) return key;
  if (auto error = check_key(key)) return Value::error(std::move(*error));
  if (owner.is(Kind::kMap)) {
    auto found = find_entry(owner, key, meter);
    if (found || Representation::json(owner) || Representation::lazy(owner)) return found;
    return Representation::map(owner).has_empty_default ? std::optional(Representation::empty_map()) : std::nullopt;
  }
  if (owner.is(Kind::kList)) return list_item(owner, key);
  return std::nullopt;
}

// Sets `key` unless it is a constant.
std::optional<Value> qualify(const Value& owner, const Qualifier& qualifier, Value& key, Frame& frame) {
  const auto* json = Representation::json(owner);
  if (json && qualifier.text && owner.is(Kind::kMap)) {
    const Type* type = Representation::declared_type(owner);
    const auto& name = type && type->kind == Kind::kObject ? qualifier.unescaped : qualifier.text;
    return name ? json_member(*json, type, *name) : std::nullopt;
  }
  key = qualifier.key->evaluate(frame);
  return look_up(owner, key, frame.meter);
}

class AccessNode final : public Node {
 public:
  explicit AccessNode(Access access) : access_(std::move(access)) {}

  Value evaluate(Frame& frame) const override {
    frame.meter.charge(access_.cost);
    if (access_.qualifiers.empty()) return source(frame);
    Value current = source(frame);
    bool is_optional = current.is(Kind::kOptional);
    if (is_optional && !current.has_value()) return absent();
    if (is_optional) current = current.value();
    for (const Qualifier& qualifier : access_.qualifiers) {
      if (current.is_error()) return current;
      is_optional = is_optional || qualifier.is_optional;
      Value key;
      std::optional<Value> found = qualify(current, qualifier, key, frame);
      if (!found && is_optional) return absent();
      frame.meter.charge(1);
      if (qualifier.is_test) return found && found->is_error() ? *found : Value::boolean(found.has_value());
      if (!found && qualifier.text) key = *qualifier.key->constant();
      if (!found) found = unset_patch_field(current, key);
      if (!found) return missing(current, key);
      current = std::move(*found);
      count_parsing(current, frame.meter);
    }
    return is_optional ? Value::optional(std::move(current)) : current;
  }

 private:
  Value source(Frame& frame) const {
    if (access_.source == Access::Source::kLocal) return frame.locals[access_.slot];
    if (access_.source == Access::Source::kOperand) return access_.operand->evaluate(frame);
    if (access_.slot < frame.variables.size()) return frame.variables[access_.slot];
    return Value::error("no such attribute(s): " + access_.name);
  }

  Value absent() const { return access_.qualifiers.back().is_test ? Value::boolean(false) : Value::none(); }

  static Value missing(const Value& owner, const Value& key) {
    return Value::error((owner.is(Kind::kList) ? "index out of bounds: " : "no such key: ") + plain_text(key));
  }

  // Bytes in JSON are decoded each time that they are selected.
  static void count_parsing(const Value& value, Meter& meter) {
    if (value.is(Kind::kBytes) || value.is_error()) meter.allocate_bytes(value.as_string().size());
  }

  Access access_;
};

}  // namespace

std::optional<std::string> check_key(const Value& key) {
  if (key.kind() >= Kind::kBool && key.kind() <= Kind::kString) return std::nullopt;
  return "invalid qualifier type: " + go_type_name(key);
}

NodePtr make_access(Access access) {
  return std::make_unique<AccessNode>(std::move(access));
}

}  // namespace kubeloop::cel
