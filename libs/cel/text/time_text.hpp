// Reads and writes timestamps and durations as Go's time package does, exact to the nanosecond and for all years that
// CEL allows. libs/api/time.hpp covers neither. Pure.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "libs/cel/value.hpp"

namespace kubeloop::cel {

inline constexpr std::int64_t kNanosPerSecond = 1'000'000'000;

// Go's layouts that parse_timestamp() knows.
inline constexpr std::string_view kDateLayout = "2006-01-02";
inline constexpr std::string_view kLocalTimeLayout = "2006-01-02T15:04:05";
inline constexpr std::string_view kRfc3339Layout = "2006-01-02T15:04:05Z07:00";

// The error is that of time.Parse.
std::expected<Timestamp, std::string> parse_timestamp(std::string_view text, std::string_view layout);
// RFC 3339 in the timestamp's own offset, with as many decimals as it needs.
std::string timestamp_text(Timestamp time);

// "1h30m", "-1.5s"; in nanoseconds.
std::optional<std::int64_t> parse_duration(std::string_view text);
// In seconds, as CEL writes it: "5400s", "0.001s".
std::string duration_text(std::int64_t nanoseconds);

// What calendar and clock show so many seconds after 1970.
struct CivilTime {
  int year = 0;
  int month = 0;        // from 1
  int day = 0;          // from 1
  int day_of_year = 0;  // from 0
  int weekday = 0;      // 0 is Sunday
  int hour = 0;
  int minute = 0;
  int second = 0;
};
CivilTime civil_time(std::int64_t seconds);

}  // namespace kubeloop::cel
