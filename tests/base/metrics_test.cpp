// Tests the writer of Prometheus' text format.
#include "libs/base/metrics.hpp"

#include <doctest/doctest.h>

namespace kubeloop::metrics {
namespace {

constexpr double kTestBounds[] = {0.5, 1};
constexpr Definition kTestTotal{Type::kCounter, "b_total", "code,path", "Counted."};
constexpr Definition kTestSeconds{Type::kHistogram, "a_seconds", "", "Timed.", kTestBounds};

TEST_CASE("metrics are written in order, with escaped labels and cumulative buckets") {
  Registry registry;
  registry.series(kTestTotal, {"200", "\"a\\\n\xff"}).add(2);
  for (const double value : {0.5, 0.75, 3.0}) registry.series(kTestSeconds).observe(value);
  CHECK(registry.text() == R"(# HELP a_seconds Timed.
# TYPE a_seconds histogram
a_seconds_bucket{le="0.5"} 1
a_seconds_bucket{le="1"} 2
a_seconds_bucket{le="+Inf"} 3
a_seconds_sum 4.25
a_seconds_count 3
# HELP b_total Counted.
# TYPE b_total counter
b_total{code="200",path="\"a\\__"} 2
)");
}

TEST_CASE("series beyond the limit of a metric are counted as one") {
  Registry registry;
  for (std::size_t i = 0; i < kMaxSeries + 7; ++i) registry.series(kTestTotal, {"404", std::to_string(i)}).add();
  CHECK(registry.text().contains("b_total{code=\"other\",path=\"other\"} 7\n"));
}

}  // namespace
}  // namespace kubeloop::metrics
