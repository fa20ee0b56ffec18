// Makes values, and reads those that are not collections.
#include "libs/cel/value.hpp"

#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

struct SharedText : Shared {
  explicit SharedText(std::string content) : text(std::move(content)) {}
  std::string text;
};

}  // namespace

static_assert(sizeof(Value) == 24);

Value::Value(Kind kind, const Shared* shared) {
  data_.kind = kind;
  data_.is_owner = true;
  data_.shared = shared;
  retain();
}

void Value::release() const {
  if (data_.shared->references_.fetch_sub(1, std::memory_order_acq_rel) == 1) delete data_.shared;
}

Value Value::real(double value) {
  Value out;
  out.data_.kind = Kind::kDouble;
  out.data_.real = value;
  return out;
}

Value Value::timestamp(Timestamp value) {
  Value out(Kind::kTimestamp, value.seconds);
  out.data_.size = static_cast<std::uint32_t>(value.nanos);
  out.data_.offset_minutes = value.offset_minutes;
  return out;
}

Value Value::string(std::string text) {
  return Representation::of_text(Kind::kString, std::move(text));
}

Value Value::borrowed_string(std::string_view text) {
  return Representation::part_of(Value(), text);
}

Value Value::bytes(std::string content) {
  return Representation::of_text(Kind::kBytes, std::move(content));
}

Value Value::error(std::string message) {
  return Representation::of_text(Kind::kError, std::move(message));
}

Value Value::type(std::string name) {
  return Representation::of_text(Kind::kType, std::move(name));
}

Value Value::optional(Value content) {
  if (content.is_error()) return content;
  if (content.data_.optional_depth == UINT8_MAX) return error("a value is nested too deeply");
  ++content.data_.optional_depth;
  return content;
}

Value Value::none() {
  return Value(Kind::kOptional, std::int64_t{0});
}

Value Value::value() const {
  if (!has_value()) return error("optional.none() dereference");
  Value content = *this;
  --content.data_.optional_depth;
  return content;
}

Value Value::lazy_object(std::string type_name, std::vector<std::string> names,
                         std::function<Value(std::size_t index)> compute) {
  auto* object = new LazyObject;
  Value out(Kind::kMap, object);
  out.data_.storage = Storage::kLazy;
  object->type_name = std::move(type_name);
  object->known.resize(names.size());
  object->names = std::move(names);
  object->compute = std::move(compute);
  return out;
}

std::string_view Value::type_name() const {
  // In the order of Kind.
  constexpr std::string_view kNames[] = {"null_type",
                                         "bool",
                                         "int",
                                         "uint",
                                         "double",
                                         "string",
                                         "bytes",
                                         "google.protobuf.Duration",
                                         "google.protobuf.Timestamp",
                                         "list",
                                         "map",
                                         "optional_type",
                                         "",
                                         "type",
                                         "error"};
  if (const auto* opaque = as<Opaque>()) return opaque->type_name();
  if (const auto* lazy = Representation::lazy(*this)) return lazy->type_name;
  if (const auto patch_type = patch_type_of(*this); !patch_type.empty()) return patch_type;
  return kNames[static_cast<std::size_t>(kind())];
}

const LazyObject* Representation::lazy(const Value& value) {
  if (value.data_.storage != Value::Storage::kLazy || value.has_value()) return nullptr;
  return static_cast<const LazyObject*>(value.data_.shared);
}

const Type* Representation::declared_type(const Value& value) {
  if (json(value)) return value.data_.type;
  return value.is(Kind::kList) ? list(value).type : nullptr;
}

ComputedList& Representation::list(const Value& value) {
  return *static_cast<ComputedList*>(const_cast<Shared*>(value.data_.shared));
}

ComputedMap& Representation::map(const Value& value) {
  return *static_cast<ComputedMap*>(const_cast<Shared*>(value.data_.shared));
}

Value Representation::empty_list() {
  return Value(Kind::kList, new ComputedList);
}

Value Representation::empty_map() {
  return Value(Kind::kMap, new ComputedMap);
}

Value Representation::of_json(Kind kind, const nlohmann::json& json, const Type* type) {
  Value out;
  out.data_.kind = kind;
  out.data_.storage = Value::Storage::kJson;
  out.data_.json = &json;
  out.data_.type = type;
  return out;
}

Value Representation::of_text(Kind kind, std::string text) {
  const auto* shared = new SharedText(std::move(text));
  Value out(kind, shared);
  out.data_.text = shared->text.data();
  out.data_.size = static_cast<std::uint32_t>(shared->text.size());
  return out;
}

Value Representation::part_of(const Value& whole, std::string_view part, Kind kind) {
  Value out = whole;
  out.data_.kind = kind;
  out.data_.text = part.data() ? part.data() : "";
  out.data_.size = static_cast<std::uint32_t>(part.size());
  return out;
}

std::uint32_t Representation::depth(const Value& value) {
  if (value.data_.storage != Value::Storage::kComputed) return 0;
  if (value.data_.kind == Kind::kList) return list(value).depth;
  return value.data_.kind == Kind::kMap ? map(value).depth : 0;
}

}  // namespace kubeloop::cel
