// The saturating arithmetic of estimates, and the sizes of counted costs.
#include "libs/cel/overload.hpp"

#include <algorithm>
#include <cmath>

#include "libs/cel/text/characters.hpp"

namespace kubeloop::cel {
namespace {

std::uint64_t saturated(unsigned __int128 value) {
  return value > Range::kUnbounded ? Range::kUnbounded : static_cast<std::uint64_t>(value);
}

std::uint64_t scaled_up(std::uint64_t value, double factor) {
  const double scaled = std::ceil(static_cast<double>(value) * factor);
  return scaled >= 0x1p64 ? Range::kUnbounded : static_cast<std::uint64_t>(scaled);
}

}  // namespace

Range Range::operator+(const Range& other) const {
  using Wide = unsigned __int128;
  return {saturated(Wide{min} + other.min), saturated(Wide{max} + other.max)};
}

Range Range::operator*(const Range& other) const {
  using Wide = unsigned __int128;
  return {saturated(Wide{min} * other.min), saturated(Wide{max} * other.max)};
}

Range Range::scaled(double factor) const {
  return {scaled_up(min, factor), scaled_up(max, factor)};
}

Range Range::united(const Range& other) const {
  return {std::min(min, other.min), std::max(max, other.max)};
}

std::uint64_t cost_size(const Value& value) {
  switch (value.kind()) {
    case Kind::kString:
      return count_characters(value.as_string());
    case Kind::kBytes:
      return value.as_string().size();
    case Kind::kList:
    case Kind::kMap:
      return value.size();
    case Kind::kOptional:
      return value.has_value() ? cost_size(value.value()) : 1;
    case Kind::kOpaque:
      return value.as<Opaque>()->cost_size();
    default:
      return 1;
  }
}

}  // namespace kubeloop::cel
