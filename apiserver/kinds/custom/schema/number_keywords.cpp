// Implements number_keywords.hpp.
#include "apiserver/kinds/custom/schema/number_keywords.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace kubeloop::apiserver::structural {
namespace {

// Go's int64(number) on amd64, where all that does not fit becomes the least value.
std::int64_t truncated(double number) {
  constexpr double kFirstTooLarge = 9223372036854775808.0;
  return std::abs(number) < kFirstTooLarge ? static_cast<std::int64_t>(number)
                                           : std::numeric_limits<std::int64_t>::min();
}

std::partial_ordering compare_with_limit(const Json& number, double limit) {
  if (is_int64(number)) return number.get<std::int64_t>() <=> truncated(limit);
  return number.get<double>() <=> limit;
}

bool has_enum_value(const Node& node, const Json& value) {
  auto order = [&](std::size_t index) { return compare(node.enum_values[index], value, Numbers::kByType); };
  const auto found =
      std::ranges::partition_point(node.enum_order, [&](auto index) { return std::is_lt(order(index)); });
  return found != node.enum_order.end() && std::is_eq(order(*found));
}

}  // namespace

bool is_json_integer(double number) {
  constexpr double kLargest = 9007199254740991.0;
  constexpr double kRelativeError = 1e-9;
  if (!(std::abs(number) <= kLargest)) return false;
  const double whole = std::trunc(number);
  if (number == whole) return true;
  // Kubernetes forgives only positive numbers that are slightly too large.
  return whole > 0 && (number - whole) / (number + whole) < kRelativeError;
}

std::string_view number_format(const Node& node) {
  if (node.is_int_or_string) return "";
  const std::string_view format = node.format;
  const bool is_of_integer = node.type == ValueType::kInteger && (format == "int32" || format == "int64");
  const bool is_of_number = node.type == ValueType::kNumber && (format == "float" || format == "double");
  return is_of_integer || is_of_number ? format : "";
}

bool is_in_range(const Node& node, const Json& number) {
  constexpr double kFirstTooLargeForFloat = 0x1.ffffffp127;
  constexpr double kFirstTooLargeForInt32 = 0x1p31, kFirstTooLargeForInt64 = 0x1p63;
  const double value = number.get<double>();
  const std::string_view format = number_format(node);
  if (format == "float") return std::abs(value) < kFirstTooLargeForFloat;
  if (node.type != ValueType::kInteger || node.is_int_or_string) return true;
  if (value != std::trunc(value)) return false;
  if (format == "int32") return value >= -kFirstTooLargeForInt32 && value < kFirstTooLargeForInt32;
  return is_int64(number) || std::abs(value) < kFirstTooLargeForInt64;
}

bool is_above(const Json& number, const Bound& maximum) {
  const auto order = compare_with_limit(number, maximum.value);
  return maximum.is_exclusive ? std::is_gteq(order) : std::is_gt(order);
}

bool is_below(const Json& number, const Bound& minimum) {
  const auto order = compare_with_limit(number, minimum.value);
  return minimum.is_exclusive ? std::is_lteq(order) : std::is_lt(order);
}

bool is_usable_factor(const Json& number, double factor) {
  return is_int64(number) ? truncated(factor) > 0 : factor > 0;
}

bool is_multiple(const Json& number, double factor) {
  if (!is_usable_factor(number, factor)) return false;
  if (is_int64(number)) return number.get<std::int64_t>() % truncated(factor) == 0;
  const double value = number.get<double>();
  return is_json_integer(factor < 1 ? 1 / factor * value : value / factor);
}

std::string limit_text(const Json& number, double limit) {
  return is_int64(number) ? std::to_string(truncated(limit)) : go_float(limit);
}

bool is_in_enum(const Node& node, const Json& value) {
  if (value.is_null()) return false;
  if (has_enum_value(node, value)) return true;
  if (!value.is_number()) return false;
  if (!is_int64(value)) return has_enum_value(node, truncated(value.get<double>()));
  // Go converts an integer to the string of that character.
  const auto code = value.get<std::int64_t>();
  const bool is_ascii = code >= 0 && code < 0x80;
  return is_ascii && has_enum_value(node, std::string(1, static_cast<char>(code)));
}

}  // namespace kubeloop::apiserver::structural
