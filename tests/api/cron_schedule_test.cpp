// Tests the schedules and time zones of CronJobs. The error texts are those of the real API server.
#include <doctest/doctest.h>

#include <array>

#include "libs/api/cron_schedule.hpp"
#include "libs/api/time.hpp"

using namespace kubeloop;
using namespace kubeloop::api;

namespace {

std::string problem_of(std::string_view text) {
  auto schedule = parse_cron_schedule(text);
  return schedule ? "" : schedule.error();
}

}  // namespace

TEST_CASE("a schedule has the numbers of each field") {
  auto schedule = parse_cron_schedule("*/20 2,4 * feb-apr sun,6");
  REQUIRE(schedule.has_value());
  CHECK(schedule->minutes == (1ULL | 1ULL << 20 | 1ULL << 40));
  CHECK(schedule->hours == (1ULL << 2 | 1ULL << 4));
  CHECK(schedule->months == (1ULL << 2 | 1ULL << 3 | 1ULL << 4));
  CHECK(schedule->weekdays == (1ULL | 1ULL << 6));
  CHECK(schedule->has_any_day);
  CHECK_FALSE(schedule->has_any_weekday);
  CHECK(parse_cron_schedule("5/10 * * * *")->minutes == parse_cron_schedule("5-59/10 * * * *")->minutes);
}

TEST_CASE("words stand for schedules") {
  CHECK(parse_cron_schedule("@hourly")->minutes == 1);
  CHECK(parse_cron_schedule("@weekly")->weekdays == 1);
  CHECK(parse_cron_schedule("@every 1h30m")->interval == 90min);
  CHECK(problem_of("@sometimes") == "unrecognized descriptor: @sometimes");
}

TEST_CASE("a malformed schedule is refused with the reason") {
  CHECK(problem_of("* * *") == "expected exactly 5 fields, found 3: [* * *]");
  CHECK(problem_of("60 * * * *") == "end of range (60) above maximum (59): 60");
  CHECK(problem_of("* * 0 * *") == "beginning of range (0) below minimum (1): 0");
  CHECK(problem_of("9-3 * * * *") == "beginning of range (9) beyond end of range (3): 9-3");
  CHECK(problem_of("*/0 * * * *") == "step of range should be a positive number: */0");
  CHECK(problem_of("1-2-3 * * * *") == "too many hyphens: 1-2-3");
  CHECK(problem_of("x * * * *") == "failed to parse int from x: strconv.Atoi: parsing \"x\": invalid syntax");
  CHECK(problem_of("*/99999999999999999999 * * * *").ends_with("value out of range"));
  CHECK(problem_of("0-59/9223372036854775807 * * * *") == "");  // a huge step ends at once
}

TEST_CASE("only names of the time zone database are time zones") {
  CHECK(check_time_zone("Europe/Berlin") == "");
  CHECK(check_time_zone("UTC") == "");
  CHECK(check_time_zone("Berlin") == "unknown time zone Berlin");
  CHECK(check_time_zone("Europe/Berlin Europe/Rome") == "unknown time zone Europe/Berlin Europe/Rome");
  CHECK(check_time_zone("../etc/passwd") == "time: invalid location name");
  CHECK(check_time_zone("local").starts_with("timeZone must be an explicit time zone"));
}

TEST_CASE("the next scheduled time follows the calendar and the clocks of the zone") {
  // In 2026 the clocks change on 29 March and 25 October in Europe, and on 8 March in New York.
  const std::array<const char*, 4> cases[] = {
      {"*/15 * * * *", "UTC", "2026-01-01T00:15:00Z", "2026-01-01T00:30:00Z"},
      {"0 0 29 2 *", "UTC", "2026-01-01T00:00:00Z", "2028-02-29T00:00:00Z"},
      {"0 0 31 2 *", "UTC", "2026-01-01T00:00:00Z", "never"},
      {"0 0 13 * fri", "UTC", "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z"},
      {"@every 90m", "UTC", "2026-01-01T00:00:07Z", "2026-01-01T01:30:07Z"},
      {"@daily", "Asia/Kathmandu", "2026-01-01T00:00:00Z", "2026-01-01T18:15:00Z"},
      {"@daily", "Africa/Porto-Novo", "2026-01-01T00:00:00Z", "2026-01-01T23:00:00Z"},
      {"@daily", "Australia/Sydney", "2026-01-01T00:00:00Z", "2026-01-01T13:00:00Z"},
      {"@daily", "Europe/Dublin", "2026-07-01T00:00:00Z", "2026-07-01T23:00:00Z"},
      {"0 0 * * mon", "America/New_York", "2026-03-07T00:00:00Z", "2026-03-09T04:00:00Z"},
      {"30 2 * * *", "Europe/Berlin", "2026-03-28T12:00:00Z", "2026-03-30T00:30:00Z"},
      {"30 2 * * *", "Europe/Berlin", "2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"}};
  for (auto [schedule, zone, after, expected] : cases) {
    auto next = next_scheduled_time(*parse_cron_schedule(schedule), find_time_zone(zone).value(), *parse_time(after));
    CHECK((next ? format_time(*next) : "never") == expected);
  }
}

TEST_CASE("the last scheduled time is found after decades") {
  auto last = [](const char* schedule, const char* until) {
    return last_scheduled_time(*parse_cron_schedule(schedule), TimeZone(), WallTime(), *parse_time(until));
  };
  CHECK(last("* * * jan *", "2026-12-01T00:00:00Z") == parse_time("2026-01-31T23:59:00Z"));
  CHECK(last("* * * * *", "2026-12-01T00:00:00Z") == parse_time("2026-12-01T00:00:00Z"));
  CHECK(last("@every 2h", "2026-12-01T03:59:00Z") == parse_time("2026-12-01T02:00:00Z"));
  CHECK(!last("@yearly", "1970-12-01T00:00:00Z"));
}
