// Reads and writes timestamps and durations as Go's time package does, exact to the nanosecond, for the years 0 to
// 9999. time.hpp and libs/api/time.hpp give the results as Duration and WallTime. Pure.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop {

inline constexpr std::int64_t kNanosPerSecond = 1'000'000'000;

// A point in time. It may lie outside the 584 years that WallTime holds.
struct Timestamp {
  std::int64_t seconds = 0;  // since 1970, UTC
  std::int32_t nanos = 0;
  std::int16_t offset_minutes = 0;  // of the zone that it was written in
};

// Go's layouts that parse_timestamp() knows.
inline constexpr std::string_view kDateLayout = "2006-01-02";
inline constexpr std::string_view kLocalTimeLayout = "2006-01-02T15:04:05";
inline constexpr std::string_view kRfc3339Layout = "2006-01-02T15:04:05Z07:00";

// The error is that of time.Parse.
std::expected<Timestamp, std::string> parse_timestamp(std::string_view text, std::string_view layout);
// RFC 3339 in the timestamp's own offset, with as many decimals as it needs.
std::string timestamp_text(Timestamp time);

// time.ParseDuration: "1h30m", "-1.5s". Nothing if the text is malformed, or the result does not fit.
std::optional<std::int64_t> parse_nanoseconds(std::string_view text);
// In seconds, as CEL and the JSON form of Protobuf write it: "5400s", "0.001s".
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

}  // namespace kubeloop
