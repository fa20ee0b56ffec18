// Lists as sets. Source: ext/sets.go of cel-go.
#include "libs/cel/library/library.hpp"
#include "libs/cel/values/comparison.hpp"

namespace kubeloop::cel {
namespace {

Value contains_all(const Value& list, const Value& wanted, Meter& meter) {
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    Value is_found = list_contains(list, wanted.at(i), meter);
    if (!is_found.is_true()) return is_found;
  }
  return Value::boolean(true);
}

Value sets_contain(const Call& call) {
  return contains_all(call[0], call[1], call.meter);
}

Value sets_are_equivalent(const Call& call) {
  const Value first = contains_all(call[0], call[1], call.meter);
  return first.is_true() ? contains_all(call[1], call[0], call.meter) : first;
}

Value sets_intersect(const Call& call) {
  for (std::size_t i = 0; i < call[0].size() && call[1].size() > 0; ++i) {
    if (list_contains(call[1], call[0].at(i), call.meter).is_true()) return Value::boolean(true);
  }
  return Value::boolean(false);
}

// Each item of one list is compared with each of the other, `kPasses` times.
template <int kPasses>
constexpr Costs kSetCosts{
    [](Estimates arguments) {
      return CallEstimate{(arguments[0].size * arguments[1].size).scaled(kPasses) + exactly(1)};
    },
    [](const Call& call, const Value&) { return 1 + cost_size(call[0]) * cost_size(call[1]) * kPasses; }};

}  // namespace

void declare_sets(Library& library) {
  const TypePtr list = list_type(type_parameter("T"));
  library.function("sets.contains", {list, list}, bool_type(), sets_contain, kSetCosts<1>);
  library.function("sets.intersects", {list, list}, bool_type(), sets_intersect, kSetCosts<1>);
  library.function("sets.equivalent", {list, list}, bool_type(), sets_are_equivalent, kSetCosts<2>);
}

}  // namespace kubeloop::cel
