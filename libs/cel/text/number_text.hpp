// Reads and writes numbers as Go's strconv and fmt do. Pure.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop::cel {

// Each gives nothing for a text that is malformed or out of range.
std::optional<std::int64_t> parse_int(std::string_view text, int base = 10);  // with an optional sign
std::optional<std::uint64_t> parse_uint(std::string_view text, int base = 10);
std::optional<double> parse_double(std::string_view text);  // also "inf", "NaN" and "0x1p-2"

// parse_int() with the error of strconv.Atoi.
std::expected<std::int64_t, std::string> parse_int_or_explain(std::string_view text);

// Go's %g: the shortest digits that read back the same. "0.5", "1e+06", "NaN", "+Inf".
std::string double_text(double value);

}  // namespace kubeloop::cel
