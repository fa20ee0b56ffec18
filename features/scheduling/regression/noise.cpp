// Computes confidence bounds for the excess over a limit.
#include "features/scheduling/regression/noise.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <numeric>
#include <vector>

namespace kubeloop::simulator {
namespace {

// One-sided quantiles of Student's t. A row holds from its number of runs until that of the next.
struct StudentRow {
  std::size_t runs;
  double for_broken, for_kept;
};
constexpr auto kStudentRows = std::to_array<StudentRow>({{2, 63.66, 6.31},
                                                         {3, 9.92, 2.92},
                                                         {4, 5.84, 2.35},
                                                         {5, 4.60, 2.13},
                                                         {6, 4.03, 2.02},
                                                         {7, 3.71, 1.94},
                                                         {8, 3.50, 1.89},
                                                         {10, 3.25, 1.83},
                                                         {12, 3.11, 1.80},
                                                         {16, 2.95, 1.75},
                                                         {24, 2.81, 1.71},
                                                         {40, 2.71, 1.68}});

StudentRow student_row(std::size_t runs) {
  return *std::prev(std::ranges::upper_bound(kStudentRows, runs, {}, &StudentRow::runs));
}

// There are at least two values.
double deviation_of_runs(std::span<const double> values) {
  const double mean = mean_of_runs(values);
  double squares = 0;
  for (const double value : values) squares += (value - mean) * (value - mean);
  return std::sqrt(squares / static_cast<double>(values.size() - 1));
}

}  // namespace

double mean_of_runs(std::span<const double> values) {
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

LimitAnswer judge_limit(const OutcomeLimit& limit, std::span<const double> a, std::span<const double> b) {
  if (!limit.is_change) a = b;
  const bool is_paired = a.size() > 1 && b.size() > 1;
  const std::size_t runs = is_paired ? std::min(a.size(), b.size()) : std::max(a.size(), b.size());
  std::vector<double> excess;
  excess.reserve(runs);
  for (std::size_t i = 0; i < runs; ++i)
    excess.push_back(limit.excess(a[std::min(i, a.size() - 1)], b[std::min(i, b.size() - 1)]));
  if (std::ranges::max(excess) <= 0) return LimitAnswer::kKept;
  if (runs == 1) return limit.is_change ? LimitAnswer::kUnclear : LimitAnswer::kBroken;
  const double mean = mean_of_runs(excess);
  const double deviation = deviation_of_runs(excess);
  // The chance in a single run does not average out.
  const double error = deviation * std::sqrt((1 / static_cast<double>(runs)) + (is_paired ? 0 : 1));
  const StudentRow student = student_row(runs);
  if (mean - (student.for_broken * error) > 0) return LimitAnswer::kBroken;
  const double noise =
      is_paired && limit.is_change ? std::min(deviation, std::numbers::sqrt2 * deviation_of_runs(a.first(runs))) : 0;
  return mean + (student.for_kept * error) <= noise ? LimitAnswer::kKept : LimitAnswer::kUnclear;
}

}  // namespace kubeloop::simulator
