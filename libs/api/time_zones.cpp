// Converts UTC to the local time of a zone, and finds the times of a schedule in it.
#include "libs/api/cron_schedule.hpp"

#include "libs/api/time_zone_table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

namespace chrono = std::chrono;

// Every day that exists comes within this time.
constexpr chrono::years kLongestSearch{5};

// `offset` is the one before the change.
WallTime time_of_change(const TimeZone::Change& change, chrono::year year, int offset) {
  auto month = year / chrono::month(change.month);
  chrono::weekday weekday(change.weekday);
  auto day = change.week == 5 ? chrono::sys_days(month / weekday[chrono::last])
                              : chrono::sys_days(month / weekday[change.week]);
  return day + chrono::minutes(change.minute - offset);
}

bool is_scheduled_day(const CronSchedule& schedule, chrono::sys_days day) {
  chrono::year_month_day date(day);
  bool has_month = schedule.months >> unsigned(date.month()) & 1;
  bool has_day = schedule.days >> unsigned(date.day()) & 1;
  bool has_weekday = schedule.weekdays >> chrono::weekday(day).c_encoding() & 1;
  return has_month &&
         (schedule.has_any_day || schedule.has_any_weekday ? has_day && has_weekday : has_day || has_weekday);
}

}  // namespace

chrono::minutes TimeZone::offset_at(WallTime time) const {
  if (summer_begins.month == 0) return chrono::minutes(standard_minutes);
  auto year = chrono::year_month_day(chrono::floor<chrono::days>(time)).year();
  auto begin = time_of_change(summer_begins, year, standard_minutes);
  auto end = time_of_change(summer_ends, year, summer_minutes);
  bool is_summer = begin < end ? time >= begin && time < end : time >= begin || time < end;
  return chrono::minutes(is_summer ? summer_minutes : standard_minutes);
}

std::optional<TimeZone> find_time_zone(std::string_view name) {
  if (name.contains(' ')) return std::nullopt;
  const std::string wanted = " " + std::string(name) + " ";
  for (const auto& [zone, names] : kTimeZones) {
    if (names.contains(wanted)) return zone;
  }
  return std::nullopt;
}

std::string check_time_zone(std::string_view name) {
  if (name.empty()) return "timeZone must be nil or non-empty string";
  if (to_lower(name) == "local") {
    return "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones";
  }
  if (name.contains("..") || name.front() == '/' || name.front() == '\\') return "time: invalid location name";
  return find_time_zone(name) ? "" : "unknown time zone " + std::string(name);
}

std::optional<WallTime> next_scheduled_time(const CronSchedule& schedule, const TimeZone& zone, WallTime time) {
  if (time > WallTime::max() - 2 * kLongestSearch - schedule.interval) return std::nullopt;
  if (schedule.interval > 0s) return chrono::floor<chrono::seconds>(time) + schedule.interval;
  for (auto at = chrono::floor<chrono::minutes>(time) + 1min; at < time + kLongestSearch;) {
    auto local = at + zone.offset_at(at);
    auto day = chrono::floor<chrono::days>(local);
    auto of_day = local - day, of_hour = of_day % 1h;
    if (!is_scheduled_day(schedule, day)) {
      // Not straight to midnight, because the clocks may be put forward on the way.
      at += std::max(22h - of_day, 1h - of_hour);
    } else if (!(schedule.hours >> (of_day / 1h) & 1)) {
      at += 1h - of_hour;
    } else if (!(schedule.minutes >> of_hour.count() & 1)) {
      at += 1min;
    } else {
      return at;
    }
  }
  return std::nullopt;
}

std::optional<WallTime> last_scheduled_time(const CronSchedule& schedule, const TimeZone& zone, WallTime after,
                                            WallTime until) {
  auto last = next_scheduled_time(schedule, zone, after);
  if (!last || *last > until) return std::nullopt;
  if (schedule.interval > 0s) return until - (until - *last) % schedule.interval;
  // A binary search: there may be millions of times in between.
  while (until - *last >= 1min) {
    WallTime middle = *last + (until - *last) / 2;
    auto next = next_scheduled_time(schedule, zone, middle);
    if (next && *next <= until) {
      last = next;
    } else {
      until = middle;
    }
  }
  return last;
}

}  // namespace kubeloop::api
