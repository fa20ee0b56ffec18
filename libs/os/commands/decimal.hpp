// Decimal numbers of any length, as bc has them. Results are cut, not rounded.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "libs/os/kernel/process.hpp"

namespace kubeloop::kubelet_sim {

struct Decimal {
  using Limbs = std::vector<std::int64_t>;  // of nine digits each, the lowest first; none for 0

  // "12", "-1.50" or ".5".
  static Decimal parse(std::string text);
  std::string text() const;
  bool is_zero() const { return limbs.empty(); }
  Decimal operator-() const { return {limbs, scale, !is_negative && !is_zero()}; }

  Limbs limbs;
  std::size_t scale = 0;  // how many of the digits follow the point
  bool is_negative = false;
};

// The process pays with CPU time, and runs out of memory when a number has more than kMaxDigits.
struct DecimalMath {
  static constexpr std::size_t kMaxDigits = 1'000'000;

  Decimal scaled(Decimal a, std::size_t scale) const;
  Decimal sum(Decimal a, Decimal b) const;
  Decimal product(const Decimal& a, const Decimal& b) const;
  // `b` must not be 0.
  Decimal quotient(Decimal a, const Decimal& b, std::size_t scale) const;
  // `a` must not be negative.
  Decimal root(const Decimal& a, std::size_t scale) const;
  Decimal arc_tangent(const Decimal& a, std::size_t scale) const;

  Process& process;
};

}  // namespace kubeloop::kubelet_sim
