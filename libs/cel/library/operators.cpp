// The operators, and size(). Source: common/stdlib and common/types of cel-go.
#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/library/time.hpp"
#include "libs/cel/values/comparison.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// Whole numbers and durations are computed in 128 bits, and then must fit their kind.
__int128 widened(const Value& value) {
  return value.is(Kind::kUint) ? __int128{value.as_uint()} : __int128{value.as_int()};
}

Value narrowed(__int128 value, Kind kind) {
  if (kind == Kind::kUint) {
    if (value < 0 || value > UINT64_MAX) return Value::error("unsigned integer overflow");
    return Value::unsigned_integer(static_cast<std::uint64_t>(value));
  }
  if (value < INT64_MIN || value > INT64_MAX) return Value::error("integer overflow");
  const auto narrow = static_cast<std::int64_t>(value);
  return kind == Kind::kDuration ? Value::duration(narrow) : Value::integer(narrow);
}

Value subtract(const Call& call) {
  if (call[0].is(Kind::kDouble)) return Value::real(call[0].as_double() - call[1].as_double());
  if (!call[0].is(Kind::kTimestamp)) return narrowed(widened(call[0]) - widened(call[1]), call[0].kind());
  if (call[1].is(Kind::kDuration)) return timestamp_after(call[0].as_timestamp(), -widened(call[1]));
  const __int128 nanos = nanos_since_1970(call[0].as_timestamp()) - nanos_since_1970(call[1].as_timestamp());
  return narrowed(nanos, Kind::kDuration);
}

Value multiply(const Call& call) {
  if (call[0].is(Kind::kDouble)) return Value::real(call[0].as_double() * call[1].as_double());
  if (call[0].is(Kind::kInt)) return narrowed(widened(call[0]) * widened(call[1]), Kind::kInt);
  std::uint64_t product = 0;
  if (__builtin_mul_overflow(call[0].as_uint(), call[1].as_uint(), &product)) return narrowed(-1, Kind::kUint);
  return Value::unsigned_integer(product);
}

Value divide(const Call& call) {
  if (call[0].is(Kind::kDouble)) return Value::real(call[0].as_double() / call[1].as_double());
  if (call[1].as_int() == 0) return Value::error("division by zero");
  return narrowed(widened(call[0]) / widened(call[1]), call[0].kind());
}

Value modulo(const Call& call) {
  if (call[1].as_int() == 0) return Value::error("modulus by zero");
  if (widened(call[0]) == INT64_MIN && widened(call[1]) == -1) return Value::error("integer overflow");
  return narrowed(widened(call[0]) % widened(call[1]), call[0].kind());
}

Value negate(const Call& call) {
  return call[0].is(Kind::kDouble) ? Value::real(-call[0].as_double()) : narrowed(-widened(call[0]), Kind::kInt);
}

// True when compare() gives one of the two.
template <int kOrder, int kOtherOrder>
Value is_in_order(const Call& call) {
  Value order = compare(call[0], call[1]);
  if (order.is_error()) return order;
  return Value::boolean(order.as_int() == kOrder || order.as_int() == kOtherOrder);
}

Value map_contains(const Call& call) {
  const auto found = find_entry(call[1], call[0], call.meter);
  // A typed map gives an error for a key of the wrong kind, and for a value that does not fit its type.
  if (found && found->is_error()) return *found;
  return Value::boolean(found.has_value());
}

CallEstimate estimate_comparison(Estimates arguments) {
  const std::uint64_t shorter = std::min(arguments[0].size.max, arguments[1].size.max);
  return {Range{std::min<std::uint64_t>(shorter, 1), shorter}.scaled(kCharacterCost)};
}

std::uint64_t count_comparison(const Call& call, const Value&) {
  if (!call[0].is(Kind::kString) || !call[1].is(Kind::kString)) {
    return reading_cost(std::min(cost_size(call[0]), cost_size(call[1])));
  }
  // Up to 10 characters cost 1, so short strings need not be counted.
  const std::size_t bytes = std::min(call[0].as_string().size(), call[1].as_string().size());
  if (bytes <= 10) return bytes == 0 ? 0 : 1;
  return reading_cost(std::min(cost_size(call[0]), cost_size(call[1])));
}

// Kubernetes has its own figures for `==` of its opaque types, but not for `!=`.
CallEstimate estimate_equality(Estimates arguments) {
  const Type& type = *arguments[0].type;
  if (type.kind != Kind::kOpaque || !is_same_type(type, *arguments[1].type)) return estimate_comparison(arguments);
  std::uint64_t size = 1;
  if (type.name == "kubernetes.NamedFormat") size = 64;
  if (type.name == "kubernetes.URL" && arguments[1].is_size_known) size = arguments[1].size.max;
  return {Range{1, size}.scaled(kCharacterCost)};
}

std::uint64_t count_equality(const Call& call, const Value& result) {
  return call[0].is(Kind::kOpaque) ? 1 : count_comparison(call, result);
}

constexpr Costs kConcatenationCosts{
    [](Estimates arguments) {
      const Range size = arguments[0].size + arguments[1].size;
      return CallEstimate{size.scaled(kCharacterCost), size};
    },
    [](const Call& call, const Value&) { return reading_cost(cost_size(call[0]) + cost_size(call[1])); }, true};

constexpr Costs kListSumCosts{
    [](Estimates arguments) { return CallEstimate{exactly(1), arguments[0].size + arguments[1].size}; }};

constexpr Costs kInListCosts{[](Estimates arguments) { return CallEstimate{arguments[1].size}; },
                             [](const Call& call, const Value&) { return cost_size(call[1]); }, true};

void declare_arithmetic(Library& library) {
  const auto add = [](const Call& call) { return add_values(call[0], call[1], call.meter); };
  const TypePtr list = list_type(type_parameter("A"));
  const TypePtr duration = duration_type();
  const TypePtr timestamp = timestamp_type();
  for (const TypePtr& number : {int_type(), double_type(), uint_type()}) {
    library.function("_+_", {number, number}, number, add);
    library.function("_-_", {number, number}, number, subtract);
    library.function("_*_", {number, number}, number, multiply);
    library.function("_/_", {number, number}, number, divide);
    if (number != double_type()) library.function("_%_", {number, number}, number, modulo);
    if (number != uint_type()) library.function("-_", {number}, number, negate);
  }
  for (const TypePtr& text : {string_type(), bytes_type()}) {
    library.function("_+_", {text, text}, text, add, kConcatenationCosts);
  }
  library.function("_+_", {list, list}, list, add, kListSumCosts);
  library.function("_+_", {duration, duration}, duration, add);
  library.function("_+_", {duration, timestamp}, timestamp, add);
  library.function("_+_", {timestamp, duration}, timestamp, add);
  library.function("_-_", {duration, duration}, duration, subtract);
  library.function("_-_", {timestamp, duration}, timestamp, subtract);
  library.function("_-_", {timestamp, timestamp}, duration, subtract);
}

void declare_relation(Library& library, const std::string& name, Library::Run run) {
  for (const TypePtr& type : ordered_types()) {
    const bool is_text = type->kind == Kind::kString || type->kind == Kind::kBytes;
    library.function(name, {type, type}, bool_type(), run,
                     is_text ? Costs{estimate_comparison, count_comparison, true} : Costs{});
  }
  for (const TypePtr& left : {int_type(), uint_type(), double_type()}) {
    for (const TypePtr& right : {int_type(), uint_type(), double_type()}) {
      if (left != right) library.function(name, {left, right}, bool_type(), run);
    }
  }
}

}  // namespace

Value add_values(const Value& left, const Value& right, Meter& meter) {
  if (left.is(Kind::kTimestamp) && right.is(Kind::kDuration))
    return timestamp_after(left.as_timestamp(), right.as_int());
  if (left.is(Kind::kDuration) && right.is(Kind::kTimestamp))
    return timestamp_after(right.as_timestamp(), left.as_int());
  if (left.kind() != right.kind()) return no_such_overload();
  switch (left.kind()) {
    case Kind::kInt:
    case Kind::kUint:
    case Kind::kDuration:
      return narrowed(widened(left) + widened(right), left.kind());
    case Kind::kDouble:
      return Value::real(left.as_double() + right.as_double());
    case Kind::kString:
    case Kind::kBytes:
      meter.allocate_bytes(left.as_string().size() + right.as_string().size());
      return Representation::of_text(left.kind(), concatenated({left.as_string(), right.as_string()}));
    case Kind::kList:
      return concatenate_lists(left, right, meter);
    default:
      return no_such_overload();
  }
}

void declare_operators(Library& library) {
  const TypePtr& boolean = bool_type();
  const TypePtr a = type_parameter("A");
  const TypePtr b = type_parameter("B");
  const TypePtr map = map_type(a, b);
  library.function("_&&_", {boolean, boolean}, boolean, nullptr);
  library.function("_||_", {boolean, boolean}, boolean, nullptr);
  library.function("_?_:_", {boolean, a, a}, a, nullptr);
  library.function("_[_]", {list_type(a), int_type()}, a, nullptr);
  library.function("_[_]", {map, a}, b, nullptr);
  library.function("cel.@mapInsert", {map, a, b}, map, nullptr);
  library.function("cel.@mapInsert", {map, map}, map, nullptr);
  library.function("!_", {boolean}, boolean, [](const Call& call) { return Value::boolean(!call[0].as_bool()); });
  // A loop goes on unless its condition is false, so an error may pass through.
  library.function("@not_strictly_false", {boolean}, boolean, [](const Call& call) { return call[0]; });

  const auto is_equal = [](const Call& call) { return equal(call[0], call[1], call.meter); };
  const auto is_unequal = [](const Call& call) {
    return Value::boolean(!equal(call[0], call[1], call.meter).is_true());
  };
  library.function("_==_", {a, a}, boolean, is_equal, {estimate_equality, count_equality});
  library.function("_!=_", {a, a}, boolean, is_unequal, {estimate_comparison, count_comparison});
  declare_relation(library, "_<_", is_in_order<-1, -1>);
  declare_relation(library, "_<=_", is_in_order<-1, 0>);
  declare_relation(library, "_>_", is_in_order<1, 1>);
  declare_relation(library, "_>=_", is_in_order<1, 0>);
  declare_arithmetic(library);

  const auto is_in_list = [](const Call& call) { return list_contains(call[1], call[0], call.meter); };
  library.function("@in", {a, list_type(a)}, boolean, is_in_list, kInListCosts);
  library.function("@in", {a, map}, boolean, map_contains);
  const auto size = [](const Call& call) { return size_value(cost_size(call[0])); };
  for (const TypePtr& type : {list_type(a), string_type(), map, bytes_type()}) {
    library.function("size", {type}, int_type(), size);
    library.member("size", {type}, int_type(), size);
  }
}

}  // namespace kubeloop::cel
