// The schedule and the time zone of a CronJob, such as "*/5 2 * * 1-5" or "@daily" in "Europe/Berlin". Pure. Source:
// the parser of robfig/cron v3, whose error texts the API server shows.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "libs/base/time.hpp"

namespace kubeloop::api {

// The times that match: each field has the bit N set if the schedule contains the number N.
struct CronSchedule {
  std::uint64_t minutes = 0, hours = 0, days = 0, months = 0;
  std::uint64_t weekdays = 0;  // 0 is Sunday
  // If one of them is false, a day matches if either `days` or `weekdays` contains it; otherwise both must.
  bool has_any_day = false, has_any_weekday = false;
  Duration interval{};  // "@every 1h30m": the time between two jobs; 0 for all other schedules
};

// The error is the text for the client.
std::expected<CronSchedule, std::string> parse_cron_schedule(std::string_view text);

// The rule that a zone has today. Earlier rules, and changes that follow no yearly rule (Morocco), are not known.
struct TimeZone {
  // The clocks change on this weekday (0 is Sunday) of this week of the month (5 is the last), when they show `minute`.
  struct Change {
    unsigned month = 0, week = 0, weekday = 0;
    int minute = 0;
  };
  int standard_minutes = 0, summer_minutes = 0;  // ahead of UTC
  Change summer_begins{}, summer_ends{};         // month 0: there is no summer time

  std::chrono::minutes offset_at(WallTime time) const;
};

std::optional<TimeZone> find_time_zone(std::string_view name);
// Why this is not the name of a time zone, in Kubernetes' words; "" when it is one.
std::string check_time_zone(std::string_view name);

// The first scheduled time after `time`; none for a day that never comes. A local time that a change of the clocks
// skips is left out, and one that it repeats comes twice.
std::optional<WallTime> next_scheduled_time(const CronSchedule& schedule, const TimeZone& zone, WallTime time);
// The last scheduled time that is later than `after` and not later than `until`.
std::optional<WallTime> last_scheduled_time(const CronSchedule& schedule, const TimeZone& zone, WallTime after,
                                            WallTime until);

}  // namespace kubeloop::api
