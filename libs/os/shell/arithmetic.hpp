// Calculates what stands in $((...)): the operators of C on 64-bit numbers. Pure but for the variables, which the
// caller reads and sets.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::kubelet_sim {

struct ArithmeticVariables {
  std::function<std::string(std::string_view)> get;
  std::function<void(const std::string&, std::int64_t)> set;
  // Null if there are no arrays. Makes "a[3]" of "a[i++]", so that a subscript is calculated once.
  std::function<std::string(const std::string&)> element;
  bool has_steps = false;  // ++, --, ** and the comma, which dash does not know
};

struct ArithmeticResult {
  std::int64_t value = 0;
  std::string error;  // in the words of dash
};
ArithmeticResult calculate(std::string_view expression, const ArithmeticVariables& variables);

// a + b, and so on for - * / %. Numbers that are too large wrap around as in a shell; a division by 0 gives 0.
std::int64_t calculate(std::int64_t a, char sign, std::int64_t b);

}  // namespace kubeloop::kubelet_sim
