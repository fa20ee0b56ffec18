// Adapts from_chars and to_chars to Go's syntax of numbers.
#include "libs/cel/text/number_text.hpp"

#include <fmt/format.h>

#include <charconv>
#include <cmath>
#include <cstdlib>
#include <memory>

#include "libs/api/field_error.hpp"
#include "libs/cel/text/characters.hpp"

namespace kubeloop::cel {

std::optional<std::uint64_t> parse_uint(std::string_view text, int base) {
  std::uint64_t value = 0;
  const char* end = std::to_address(text.end());
  const auto read = std::from_chars(std::to_address(text.begin()), end, value, base);
  if (read.ec != std::errc() || read.ptr != end) return std::nullopt;
  return value;
}

std::optional<std::int64_t> parse_int(std::string_view text, int base) {
  const bool is_negative = skip(text, "-");
  if (!is_negative) skip(text, "+");
  const auto magnitude = parse_uint(text, base);
  if (!magnitude || *magnitude > std::uint64_t{INT64_MAX} + (is_negative ? 1 : 0)) return std::nullopt;
  return static_cast<std::int64_t>(is_negative ? 0 - *magnitude : *magnitude);
}

std::expected<std::int64_t, std::string> parse_int_or_explain(std::string_view text) {
  if (const auto value = parse_int(text)) return *value;
  std::string_view digits = text;
  if (!skip(digits, "-")) skip(digits, "+");
  const bool is_number = !digits.empty() && has_only(digits, is_digit);
  return std::unexpected(fmt::format("strconv.Atoi: parsing {}: {}", api::go_quoted(text),
                                     is_number ? "value out of range" : "invalid syntax"));
}

std::optional<double> parse_double(std::string_view text) {
  std::string joined;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_between_digits = at > 0 && at + 1 < text.size() && is_digit(text[at - 1]) && is_digit(text[at + 1]);
    if (text[at] != '_' || !is_between_digits) joined += text[at];
  }
  const std::string lower = to_lower(joined);
  if (lower == "nan") return std::nan("");
  std::string_view rest = lower;
  const bool is_negative = skip(rest, "-");
  if (!is_negative) skip(rest, "+");
  if (rest == "inf" || rest == "infinity") return is_negative ? -HUGE_VAL : HUGE_VAL;
  if (rest.empty() || !(is_digit(rest[0]) || rest[0] == '.')) return std::nullopt;
  if (rest.starts_with("0x") && !rest.contains('p')) return std::nullopt;
  // Unlike from_chars, strtod rounds what is too small to zero, as Go does.
  char* end = nullptr;
  const double value = std::strtod(lower.c_str(), &end);
  if (end != lower.c_str() + lower.size() || std::isinf(value)) return std::nullopt;
  return value;
}

std::string double_text(double value) {
  if (std::isnan(value)) return "NaN";
  if (std::isinf(value)) return value > 0 ? "+Inf" : "-Inf";
  const double magnitude = std::abs(value);
  const bool has_exponent = magnitude != 0 && (magnitude < 1e-4 || magnitude >= 1e6);
  char buffer[32];
  const auto format = has_exponent ? std::chars_format::scientific : std::chars_format::fixed;
  return {buffer, std::to_chars(buffer, std::end(buffer), value, format).ptr};
}

}  // namespace kubeloop::cel
