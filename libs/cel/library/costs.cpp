// The costs of reading and traversing.
#include "libs/cel/library/costs.hpp"

#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// Unlike all other costs, that of a string counts bytes and is rounded down.
std::uint64_t traversal_cost(const Value& value, Meter& meter) {
  const Meter::Descent descent(meter);
  if (value.is(Kind::kString) || value.is(Kind::kBytes)) {
    return static_cast<std::uint64_t>(static_cast<double>(value.as_string().size()) * kCharacterCost);
  }
  std::uint64_t cost = 0;
  if (value.is(Kind::kList)) {
    for (std::size_t i = 0; i < value.size(); ++i) cost += traversal_cost(value.at(i), meter);
    return cost;
  }
  if (!value.is(Kind::kMap)) return 1;
  for (const auto& [key, member] : entries_of(value, meter)) {
    cost += traversal_cost(key, meter) + traversal_cost(member, meter);
  }
  return cost;
}

}  // namespace

CallEstimate estimate_reading(Estimates arguments) {
  return {arguments[0].size.scaled(kCharacterCost)};
}

CallEstimate estimate_copying(Estimates arguments) {
  return {arguments[0].size.scaled(kCharacterCost), arguments[0].size};
}

std::uint64_t count_reading(const Call& call, const Value&) {
  return reading_cost(cost_size(call[0]));
}

std::uint64_t count_reading_twice(const Call& call, const Value&) {
  return reading_cost(2 * cost_size(call[0]));
}

CallEstimate estimate_traversal(Estimates arguments) {
  const ArgumentEstimate& list = arguments[0];
  if (!list.type->element) return estimate_reading(arguments);
  const Kind item = list.type->element->kind;
  const bool is_text = item == Kind::kString || item == Kind::kBytes;
  return {list.size * (exactly(1) + (is_text ? list.item_size.scaled(kCharacterCost) : exactly(0)))};
}

std::uint64_t count_traversal(const Call& call, const Value&) {
  return traversal_cost(call[0], call.meter);
}

}  // namespace kubeloop::cel
