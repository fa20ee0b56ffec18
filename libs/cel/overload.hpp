// How a function is declared to an Environment: its signature, what it does, and what it costs. The libraries of this
// folder and those from outside, such as the authorizer's, are declared in the same way.
#pragma once
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "libs/cel/type.hpp"
#include "libs/cel/value.hpp"

namespace kubeloop::cel {

class Meter;
class Pattern;

// The least and the most that a cost or a size can be. The arithmetic saturates at kUnbounded.
struct Range {
  static constexpr std::uint64_t kUnbounded = std::numeric_limits<std::uint64_t>::max();

  std::uint64_t min = 0;
  std::uint64_t max = 0;

  Range operator+(const Range& other) const;
  Range operator*(const Range& other) const;
  Range scaled(double factor) const;  // rounded up
  Range united(const Range& other) const;
  bool operator==(const Range&) const = default;
};

// One call at run time. No argument is an error, and each has the kind of its parameter (an opaque one also its name).
// The items of lists and maps may be of any kind, since they can come from a dyn.
struct Call {
  std::span<const Value> arguments;  // the receiver of a member function is the first
  Meter& meter;                      // for work that the cost does not reflect (libs/cel/meter.hpp)
  const Pattern* pattern = nullptr;  // the compiled second argument, if `takes_pattern` and it is a constant

  const Value& operator[](std::size_t index) const { return arguments[index]; }
};

// What the estimator knows of an argument.
struct ArgumentEstimate {
  const Type* type = nullptr;
  Range size;  // 0 to kUnbounded when unknown
  bool is_size_known = false;
  Range item_size;                 // of a list's items, where a declared type gives it; otherwise unbounded
  const Value* literal = nullptr;  // if the argument is one
};

struct CallEstimate {
  Range cost;  // of the call itself, without its arguments
  std::optional<Range> result_size;
};

struct Overload {
  std::string function;    // "check", "ip.isCanonical"
  bool is_member = false;  // called as first.function(rest)
  std::vector<TypePtr> parameters;
  TypePtr result;
  // Returns the result or Value::error(). State, such as an authorizer, comes in an opaque argument.
  Value (*run)(const Call& call) = nullptr;

  // The cost of a call, both estimated and counted, unless these two functions say otherwise. `count` is also called
  // when the call failed, so its arguments and result may be errors or of other kinds.
  std::uint64_t cost = 1;
  CallEstimate (*estimate)(std::span<const ArgumentEstimate> arguments) = nullptr;
  std::uint64_t (*count)(const Call& call, const Value& result) = nullptr;

  // cel-go looks up its own costs by overload, so they do not count when only the run can choose among several.
  // Kubernetes looks up those of its libraries by function.
  bool is_counted_only_if_resolved = false;
  bool takes_pattern = false;
};

// The size that counted costs use: characters of a string, bytes, items, entries; 1 for most other values.
std::uint64_t cost_size(const Value& value);

}  // namespace kubeloop::cel
