// Equality and order of values, and the operations on lists that depend on them. Lists and maps with a declared type
// follow Kubernetes' rules, all others cel-go's.
#pragma once
#include <cstddef>

#include "libs/cel/meter.hpp"
#include "libs/cel/value.hpp"

namespace kubeloop::cel {

// An opaque value that gives an error on the right side of `==`, as the sum of two quantities does on Kubernetes.
struct RefusedOnTheRight {
  virtual ~RefusedOnTheRight() = default;
};

// cel-go's error for operands of the wrong kinds.
Value no_such_overload();

// A bool. Numbers are equal across their kinds. It is an error only where typed JSON or an opaque value meets another
// kind, or where JSON does not fit its type.
Value equal(const Value& left, const Value& right, Meter& meter);
// The same for values that are equal.
std::size_t hash_of(const Value& value, Meter& meter);

// Bools, numbers, strings, bytes, durations and timestamps.
bool is_ordered(const Value& value);
// The int -1, 0 or 1, or an error.
Value compare(const Value& left, const Value& right);

// `item in list`: a bool or an error.
Value list_contains(const Value& list, const Value& item, Meter& meter);
// `left + right`. To a set only new items are added; in a list of type map, an item replaces the one with its keys.
Value concatenate_lists(const Value& left, const Value& right, Meter& meter);

}  // namespace kubeloop::cel
