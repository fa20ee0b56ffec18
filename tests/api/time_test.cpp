// Tests that timestamps and durations are read and written as Go's time package does.
#include "libs/api/time.hpp"

#include <doctest/doctest.h>

#include "libs/base/rng.hpp"

namespace kubeloop::api {
namespace {

TEST_CASE("a duration is exact to the nanosecond, and has Go's units and signs") {
  CHECK(parse_go_duration("1.001s") == 1001ms);
  CHECK(parse_go_duration("2500h0.000000001s") == 2500h + 1ns);
  CHECK(parse_go_duration("9007199254740993ns") == 9007199254740993ns);
  CHECK(parse_go_duration("5\u00b5s") == 5us);
  CHECK(parse_go_duration("+5s") == 5s);
  CHECK(parse_signed_duration("+5s") == 5s);
  CHECK(parse_signed_duration("-1.5h") == -90min);
  for (const char* text : {"--5s", "-+5s", "+-5s", "++5s", "-", "2562048h"})
    CHECK_MESSAGE(!parse_signed_duration(text), text);
}

TEST_CASE("a timestamp is accepted if time.Parse accepts it as RFC 3339") {
  const WallTime noon = std::chrono::sys_days(std::chrono::year(2026) / 3 / 4) + 12h;
  CHECK(parse_time("2026-03-04T13:30:00+01:30") == noon);
  CHECK(parse_time("2026-03-04T12:00:00,5Z") == noon + 500ms);
  CHECK(parse_time("2026-03-04T9:00:00Z") == noon - 3h);
  for (const char* text : {"", "2026-03-04t12:00:00Z", "2026-03-04T12:00:00z", "2026-03-04T12:00:00+01x00",
                           "2026-03-04T12:00:00+25:00", "2026-02-29T12:00:00Z", "2026-03-04T12:00:00"}) {
    CHECK_MESSAGE(!parse_time(text), text);
  }
}

TEST_CASE("a timestamp that WallTime cannot hold still lies before or after all others") {
  CHECK(parse_time("9999-12-31T23:59:59.999999999Z") > parse_time("2262-01-01T00:00:00Z"));
  CHECK(parse_time("0001-01-01T00:00:00Z").value() < parse_time("1678-01-01T00:00:00Z").value());
}

TEST_CASE("a formatted time reads back, rounded down") {
  CHECK(format_micro_time(WallTime(-1500ns)) == "1969-12-31T23:59:59.999998Z");
  Rng rng(1);
  for (int i = 0; i < 1000; ++i) {
    const WallTime time(Duration(static_cast<std::int64_t>(rng.below(8'000'000'000'000'000'000)) - (1LL << 61)));
    REQUIRE(parse_time(format_time(time)) == std::chrono::floor<std::chrono::seconds>(time));
    REQUIRE(parse_time(format_micro_time(time)) == std::chrono::floor<std::chrono::microseconds>(time));
  }
}

}  // namespace
}  // namespace kubeloop::api
