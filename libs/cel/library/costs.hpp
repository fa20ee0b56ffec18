// The figures and formulas of costs that several libraries share. Source: common/cost.go of cel-go, and library/cost.go
// of k8s.io/apiserver/pkg/cel.
#pragma once
#include <cmath>
#include <cstdint>
#include <span>

#include "libs/cel/overload.hpp"

namespace kubeloop::cel {

inline constexpr std::uint64_t kListCost = 10;
inline constexpr std::uint64_t kMapCost = 30;
inline constexpr std::uint64_t kMessageCost = 40;
inline constexpr double kCharacterCost = 0.1;          // of reading a string
inline constexpr double kPatternCharacterCost = 0.25;  // times the cost of reading the string that is searched

using Estimates = std::span<const ArgumentEstimate>;

// The members of an Overload that say what it costs; 1 where they are null.
struct Costs {
  CallEstimate (*estimate)(Estimates arguments) = nullptr;
  std::uint64_t (*count)(const Call& call, const Value& result) = nullptr;
  bool is_counted_only_if_resolved = false;
};

constexpr Range exactly(std::uint64_t value) {
  return {value, value};
}

inline std::uint64_t reading_cost(std::uint64_t size, double factor = kCharacterCost) {
  return static_cast<std::uint64_t>(std::ceil(static_cast<double>(size) * factor));
}

// Of reading the first argument once, or twice.
CallEstimate estimate_reading(Estimates arguments);
std::uint64_t count_reading(const Call& call, const Value& result);
std::uint64_t count_reading_twice(const Call& call, const Value& result);
// The same for a result that is as long as that argument.
CallEstimate estimate_copying(Estimates arguments);

inline constexpr Costs kReadingCosts{estimate_reading, count_reading};
inline constexpr Costs kCopyingCosts{estimate_copying, count_reading};

// Of a pass through a list or a string, as in sum() and indexOf().
CallEstimate estimate_traversal(Estimates arguments);
std::uint64_t count_traversal(const Call& call, const Value& result);

inline constexpr Costs kTraversalCosts{estimate_traversal, count_traversal};

// Of searching a text with a pattern, by their sizes.
inline std::uint64_t search_cost(std::uint64_t text, std::uint64_t pattern) {
  return reading_cost(1 + text) * reading_cost(pattern, kPatternCharacterCost);
}

}  // namespace kubeloop::cel
