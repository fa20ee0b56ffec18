// The functions of lists: Kubernetes' own, and version 3 of ext/lists.go of cel-go.
#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <list>

#include "libs/cel/library/library.hpp"
#include "libs/cel/values/comparison.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

std::vector<Value> items_between(const Value& list, std::size_t begin, std::size_t end, Meter& meter) {
  meter.allocate_items(end - begin);
  std::vector<Value> items;
  items.reserve(end - begin);
  for (std::size_t i = begin; i < end; ++i) items.push_back(list.at(i));
  return items;
}

Value unordered_item(const Value& item) {
  return item.is_error() ? item : no_such_overload();
}

// Items that cannot be compared with each other are in no order.
bool has_order(const Value& left, const Value& right, int order, Meter& meter) {
  if (left.is(Kind::kString) || left.is(Kind::kBytes)) meter.read_bytes(left.as_string().size());
  const Value found = compare(left, right);
  return !found.is_error() && found.as_int() == order;
}

Value is_sorted_list(const Call& call) {
  for (std::size_t i = 0; i < call[0].size(); ++i) {
    const Value item = call[0].at(i);
    if (!is_ordered(item)) return unordered_item(item);
    if (i > 0 && has_order(call[0].at(i - 1), item, 1, call.meter)) return Value::boolean(false);
  }
  return Value::boolean(true);
}

template <Kind kKind>
Value sum_of_list(const Call& call) {
  Value sum = Value::integer(0);
  if (kKind == Kind::kUint) sum = Value::unsigned_integer(0);
  if (kKind == Kind::kDouble) sum = Value::real(0);
  if (kKind == Kind::kDuration) sum = Value::duration(0);
  for (std::size_t i = 0; i < call[0].size() && !sum.is_error(); ++i) sum = add_values(sum, call[0].at(i), call.meter);
  return sum;
}

// -1 for the least item, 1 for the greatest.
template <int kOrder>
Value extreme_of_list(const Call& call) {
  if (call[0].size() == 0) return Value::error(kOrder < 0 ? "min called on empty list" : "max called on empty list");
  Value best = call[0].at(0);
  for (std::size_t i = 0; i < call[0].size(); ++i) {
    Value item = call[0].at(i);
    if (!is_ordered(item)) return unordered_item(item);
    if (has_order(item, best, kOrder, call.meter)) best = std::move(item);
  }
  return best;
}

template <bool kIsFromEnd>
Value index_of_item(const Call& call) {
  const std::size_t size = call[0].size();
  for (std::size_t i = 0; i < size; ++i) {
    const std::size_t index = kIsFromEnd ? size - 1 - i : i;
    if (equal(call[0].at(index), call[1], call.meter).is_true()) return size_value(index);
  }
  return Value::integer(-1);
}

Value slice_list(const Call& call) {
  const auto refuse = [&](std::string_view why) {
    return Value::error(fmt::format("cannot slice({}, {}), {}", call[1].as_int(), call[2].as_int(), why));
  };
  if (call[1].as_int() < 0 || call[2].as_int() < 0) return refuse("negative indexes not supported");
  if (call[1].as_int() > call[2].as_int()) return refuse("start index must be less than or equal to end index");
  if (call[2].as_uint() > call[0].size()) return refuse(fmt::format("list is length {}", call[0].size()));
  return Value::list(items_between(call[0], call[1].as_uint(), call[2].as_uint(), call.meter));
}

void append_flattened(std::vector<Value>& out, const Value& list, std::int64_t depth, Meter& meter) {
  const Meter::Descent descent(meter);
  meter.allocate_items(list.size());
  for (std::size_t i = 0; i < list.size(); ++i) {
    Value item = list.at(i);
    if (item.is(Kind::kList) && depth > 0) {
      append_flattened(out, item, depth - 1, meter);
    } else {
      out.push_back(std::move(item));
    }
  }
}

std::int64_t flatten_depth(const Call& call) {
  return call.arguments.size() == 2 && call[1].is(Kind::kInt) ? call[1].as_int() : 1;
}

Value flatten_list(const Call& call) {
  if (flatten_depth(call) < 0) return Value::error("level must be non-negative");
  std::vector<Value> items;
  append_flattened(items, call[0], flatten_depth(call), call.meter);
  return Value::list(std::move(items));
}

// By the last argument: the list itself, or the keys that sortBy() has computed.
Value sort_list(const Call& call) {
  const Value& key_list = call.arguments.back();
  const std::vector<Value> keys = items_between(key_list, 0, key_list.size(), call.meter);
  if (keys.empty()) return call[0];
  if (!is_ordered(keys[0])) return Value::error("list elements must be comparable");
  std::list<std::size_t> order;
  for (const Value& key : keys) {
    if (key.kind() != keys[0].kind()) return Value::error("list elements must have the same type");
    order.push_back(order.size());
  }
  // NaN is in no order with other numbers, so the sort must be one that stays within its bounds with any answers.
  call.meter.step(keys.size() * static_cast<std::size_t>(std::bit_width(keys.size())));
  const auto is_before = [&](std::size_t a, std::size_t b) { return has_order(keys[a], keys[b], -1, call.meter); };
  order.sort(is_before);
  std::vector<Value> items;
  items.reserve(keys.size());
  for (const std::size_t index : order) items.push_back(call[0].at(index));
  return Value::list(std::move(items));
}

Value number_range(const Call& call) {
  const std::int64_t count = std::max<std::int64_t>(call[0].as_int(), 0);
  call.meter.allocate_items(static_cast<std::uint64_t>(count));
  std::vector<Value> items;
  items.reserve(static_cast<std::size_t>(count));
  for (std::int64_t i = 0; i < count; ++i) items.push_back(Value::integer(i));
  return Value::list(std::move(items));
}

Value reverse_list(const Call& call) {
  std::vector<Value> items = items_between(call[0], 0, call[0].size(), call.meter);
  std::ranges::reverse(items);
  return Value::list(std::move(items));
}

Value distinct_items(const Call& call) {
  ComputedMap seen;
  for (std::size_t i = 0; i < call[0].size(); ++i) seen.set(call[0].at(i), Value(), call.meter);
  std::vector<Value> items;
  items.reserve(seen.entries.size());
  for (auto& entry : seen.entries) items.push_back(std::move(entry.first));
  return Value::list(std::move(items));
}

// cel-go takes the figure from which it computes the cost also for the size of the result.
CallEstimate estimate_new_list(Range size, double factor = 1) {
  return {size.scaled(factor) + exactly(1 + kListCost), size};
}

std::uint64_t new_list_cost(std::uint64_t size, double factor = 1) {
  const double cost = std::clamp(static_cast<double>(size) * factor, 0.0, 0x1p62);
  return static_cast<std::uint64_t>(cost) + 1 + kListCost;
}

std::uint64_t literal_count(const ArgumentEstimate& argument, std::uint64_t otherwise) {
  if (!argument.literal || !argument.literal->is(Kind::kInt)) return otherwise;
  return argument.literal->as_int() < 0 ? 0 : argument.literal->as_uint();
}

std::uint64_t count_result(const Call&, const Value& result) {
  return new_list_cost(cost_size(result));
}

// Sorting and distinct() are counted as if each item were compared with each.
template <bool kIsText>
CallEstimate estimate_all_pairs(Estimates arguments) {
  return estimate_new_list(arguments.back().size * arguments.back().size, kIsText ? 2 + kCharacterCost : 2);
}

std::uint64_t count_all_pairs(const Call& call, const Value&) {
  const Value& list = call.arguments.back();
  if (!list.is(Kind::kList) || list.size() == 0) return new_list_cost(0);
  const bool is_text = list.at(0).is(Kind::kString) || list.at(0).is(Kind::kBytes);
  return new_list_cost(list.size() * list.size(), is_text ? 2 + kCharacterCost : 2);
}

// As in cel-go, the difference may wrap around.
CallEstimate estimate_slice(Estimates arguments) {
  return estimate_new_list(
      exactly(literal_count(arguments[2], arguments[0].size.max) - literal_count(arguments[1], 0)));
}

CallEstimate estimate_range(Estimates arguments) {
  return estimate_new_list(exactly(literal_count(arguments[0], Range::kUnbounded)));
}

constexpr Costs kFlattenCosts{[](Estimates arguments) {
                                const std::uint64_t depth =
                                    arguments.size() == 2 ? literal_count(arguments[1], Range::kUnbounded) : 1;
                                return estimate_new_list(arguments[0].size, static_cast<double>(depth));
                              },
                              [](const Call& call, const Value&) {
                                return new_list_cost(cost_size(call[0]), static_cast<double>(flatten_depth(call)));
                              }};

}  // namespace

void declare_lists(Library& library) {
  const TypePtr item = type_parameter("T");
  const TypePtr list = list_type(item);
  const TypePtr& number = int_type();
  for (const TypePtr& type : ordered_types()) {
    const TypePtr ordered = list_type(type);
    library.member("isSorted", {ordered}, bool_type(), is_sorted_list, kTraversalCosts);
    library.member("min", {ordered}, type, extreme_of_list<-1>, kTraversalCosts);
    library.member("max", {ordered}, type, extreme_of_list<1>, kTraversalCosts);
    const bool is_text = type->kind == Kind::kString || type->kind == Kind::kBytes;
    const Costs sorting{is_text ? estimate_all_pairs<true> : estimate_all_pairs<false>, count_all_pairs, true};
    library.member("sort", {ordered}, ordered, sort_list, sorting);
    library.member("@sortByAssociatedKeys", {list, ordered}, list, sort_list, sorting);
  }
  library.member("sum", {list_type(number)}, number, sum_of_list<Kind::kInt>, kTraversalCosts);
  library.member("sum", {list_type(uint_type())}, uint_type(), sum_of_list<Kind::kUint>, kTraversalCosts);
  library.member("sum", {list_type(double_type())}, double_type(), sum_of_list<Kind::kDouble>, kTraversalCosts);
  library.member("sum", {list_type(duration_type())}, duration_type(), sum_of_list<Kind::kDuration>, kTraversalCosts);
  library.member("indexOf", {list, item}, number, index_of_item<false>, kTraversalCosts);
  library.member("lastIndexOf", {list, item}, number, index_of_item<true>, kTraversalCosts);

  library.member("slice", {list, number, number}, list, slice_list, {estimate_slice, count_result});
  library.member("flatten", {list_type(list)}, list, flatten_list, kFlattenCosts);
  library.member("flatten", {list_type(dyn_type()), number}, list_type(dyn_type()), flatten_list, kFlattenCosts);
  library.function("lists.range", {number}, list_type(number), number_range, {estimate_range, count_result});
  library.member("reverse", {list}, list, reverse_list,
                 {[](Estimates arguments) { return estimate_new_list(arguments[0].size); }, count_result});
  library.member("distinct", {list}, list, distinct_items, {estimate_all_pairs<false>, count_all_pairs});
}

}  // namespace kubeloop::cel
