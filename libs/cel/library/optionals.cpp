// Optional values. Source: OptionalTypes of cel-go, version 2.
#include <fmt/format.h>

#include "libs/cel/library/library.hpp"
#include "libs/cel/values/printing.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

bool is_zero_value(const Value& value) {
  switch (value.kind()) {
    case Kind::kNull:
    case Kind::kBool:
    case Kind::kInt:
    case Kind::kUint:
    case Kind::kDuration:
      return value.as_int() == 0;
    case Kind::kDouble:
      return value.as_double() == 0;
    case Kind::kString:
    case Kind::kBytes:
      return value.as_string().empty();
    case Kind::kTimestamp:  // the year 1
      return value.as_timestamp().seconds == -62'135'596'800 && value.as_timestamp().nanos == 0;
    case Kind::kList:
    case Kind::kMap:  // Kubernetes' typed lists and maps are never zero
      return value.size() == 0 && !Representation::declared_type(value);
    default:
      return false;
  }
}

Value unwrap_all(const Call& call) {
  call.meter.allocate_items(call[0].size());
  std::vector<Value> values;
  for (std::size_t i = 0; i < call[0].size(); ++i) {
    const Value item = call[0].at(i);
    if (!item.is(Kind::kOptional)) return Value::error(fmt::format("value {} is not optional", plain_text(item)));
    if (item.has_value()) values.push_back(item.value());
  }
  return Value::list(std::move(values));
}

Value first_item(const Call& call) {
  return call[0].size() == 0 ? Value::none() : Value::optional(call[0].at(0));
}

Value last_item(const Call& call) {
  return call[0].size() == 0 ? Value::none() : Value::optional(call[0].at(call[0].size() - 1));
}

}  // namespace

void declare_optionals(Library& library) {
  const TypePtr key = type_parameter("K");
  const TypePtr value = type_parameter("V");
  const TypePtr optional = optional_type(value);
  const TypePtr list = list_type(value);
  const TypePtr map = map_type(key, value);
  library.function("optional.of", {value}, optional, [](const Call& call) { return Value::optional(call[0]); });
  library.function("optional.ofNonZeroValue", {value}, optional,
                   [](const Call& call) { return is_zero_value(call[0]) ? Value::none() : Value::optional(call[0]); });
  library.function("optional.none", {}, optional, [](const Call&) { return Value::none(); });
  library.member("value", {optional}, value, [](const Call& call) { return call[0].value(); });
  library.member("hasValue", {optional}, bool_type(),
                 [](const Call& call) { return Value::boolean(call[0].has_value()); });
  library.member("first", {list}, optional, first_item);
  library.member("last", {list}, optional, last_item);
  library.function("optional.unwrap", {list_type(optional)}, list, unwrap_all);
  library.member("unwrapOpt", {list_type(optional)}, list, unwrap_all);

  library.member("or", {optional, optional}, optional, nullptr);
  library.member("orValue", {optional, value}, value, nullptr);
  library.function("_[?_]", {list, int_type()}, optional, nullptr);
  library.function("_[?_]", {map, key}, optional, nullptr);
  for (const char* index : {"_[?_]", "_[_]"}) {
    library.function(index, {optional_type(list), int_type()}, optional, nullptr);
    library.function(index, {optional_type(map), key}, optional, nullptr);
  }
}

}  // namespace kubeloop::cel
