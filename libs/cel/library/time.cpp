// The parts of timestamps, in UTC or a time zone, and durations in whole units.
#include "libs/cel/library/time.hpp"

#include <algorithm>

#include "libs/api/cron_schedule.hpp"
#include "libs/base/time_text.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/meter.hpp"
#include "libs/cel/text/number_text.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::int64_t kFirstSecond = -62'135'596'800;  // 0001-01-01T00:00:00Z
constexpr std::int64_t kLastSecond = 253'402'300'799;   // 9999-12-31T23:59:59Z
constexpr std::uint64_t kStepsToFindZone = 50;

// How far a zone such as "Europe/Berlin" or "-03:30" is ahead of UTC at that time.
std::expected<std::int64_t, std::string> zone_offset_minutes(std::string_view zone, std::int64_t seconds) {
  if (const std::size_t colon = zone.find(':'); colon != std::string_view::npos) {
    const auto hours = parse_int_or_explain(zone.substr(0, colon));
    const auto minutes = parse_int_or_explain(zone.substr(colon + 1));
    if (!hours || !minutes) return hours ? minutes : hours;
    constexpr std::int64_t kMost = 1'000'000;  // keeps the date within what the calendar can show
    const std::int64_t part = std::clamp(*minutes, -kMost, kMost);
    return std::clamp(*hours, -kMost, kMost) * 60 + (zone.starts_with('-') ? -part : part);
  }
  if (zone.empty() || zone == "Local") return 0;
  const auto rule = api::find_time_zone(zone);
  if (!rule) return std::unexpected(api::check_time_zone(zone));
  // The calendar repeats after 400 years, which brings each time into the range of WallTime.
  constexpr std::int64_t kCycle = std::int64_t{146'097} * 86'400;
  const std::int64_t shifted = (seconds + 100 * kCycle + kCycle / 2) % kCycle - kCycle / 2;
  return rule->offset_at(WallTime(std::chrono::seconds(shifted))).count();
}

// `kPart` is null for the milliseconds.
template <int CivilTime::* kPart, int kAdded = 0>
Value timestamp_part(const Call& call) {
  const Timestamp time = call[0].as_timestamp();
  std::int64_t seconds = time.seconds;
  if (call.arguments.size() == 2) {
    call.meter.step(kStepsToFindZone);
    const auto offset = zone_offset_minutes(call[1].as_string(), seconds);
    if (!offset) return Value::error(offset.error());
    seconds += *offset * 60;
  }
  if constexpr (kPart == nullptr) {
    return Value::integer(time.nanos / 1'000'000);
  } else {
    return Value::integer(civil_time(seconds).*kPart + kAdded);
  }
}

template <std::int64_t kUnit>
Value duration_in(const Call& call) {
  return Value::integer(call[0].as_int() / kUnit);
}

}  // namespace

__int128 nanos_since_1970(Timestamp time) {
  return __int128{time.seconds} * kNanosPerSecond + time.nanos;
}

Value timestamp_after(Timestamp time, __int128 nanoseconds) {
  const __int128 since_first = nanos_since_1970(time) + nanoseconds - __int128{kFirstSecond} * kNanosPerSecond;
  const __int128 seconds = since_first / kNanosPerSecond + kFirstSecond;
  if (since_first < 0 || seconds > kLastSecond) return Value::error("timestamp overflow");
  time.seconds = static_cast<std::int64_t>(seconds);
  time.nanos = static_cast<std::int32_t>(since_first % kNanosPerSecond);
  return Value::timestamp(time);
}

void declare_time(Library& library) {
  const std::pair<const char*, Library::Run> parts[] = {{"getFullYear", timestamp_part<&CivilTime::year>},
                                                        {"getMonth", timestamp_part<&CivilTime::month, -1>},
                                                        {"getDayOfYear", timestamp_part<&CivilTime::day_of_year>},
                                                        {"getDayOfMonth", timestamp_part<&CivilTime::day, -1>},
                                                        {"getDate", timestamp_part<&CivilTime::day>},
                                                        {"getDayOfWeek", timestamp_part<&CivilTime::weekday>},
                                                        {"getHours", timestamp_part<&CivilTime::hour>},
                                                        {"getMinutes", timestamp_part<&CivilTime::minute>},
                                                        {"getSeconds", timestamp_part<&CivilTime::second>},
                                                        {"getMilliseconds", timestamp_part<nullptr>}};
  for (const auto& [name, run] : parts) {
    library.member(name, {timestamp_type()}, int_type(), run);
    library.member(name, {timestamp_type(), string_type()}, int_type(), run);
  }
  library.member("getHours", {duration_type()}, int_type(), duration_in<3600 * kNanosPerSecond>);
  library.member("getMinutes", {duration_type()}, int_type(), duration_in<60 * kNanosPerSecond>);
  library.member("getSeconds", {duration_type()}, int_type(), duration_in<kNanosPerSecond>);
  library.member("getMilliseconds", {duration_type()}, int_type(), duration_in<1'000'000>);
}

}  // namespace kubeloop::cel
