// Judges a limit on a metric from several runs of both sides, so that chance neither breaks it nor hides that it is
// broken. Pure.
//
// The excess of a pair of runs is how far B is beyond the limit. Its noise is its standard deviation, but no more than
// two runs of A differ by: a side that becomes erratic cannot excuse itself. With Student's t for the mean excess:
// - broken: it is above zero, with a confidence of 99.5 %;
// - kept: no pair has an excess, or the mean is at most the noise, with a confidence of 95 %;
// - otherwise more runs must tell.
#pragma once
#include <cstdint>
#include <span>

#include "features/scheduling/regression/outcome.hpp"

namespace kubeloop::simulator {

// A diff judges after each round. After the last, a metric that varies in A as much as in the pairs is never unclear.
inline constexpr int kRunsOfRound = 8;
inline constexpr int kMostUsualRuns = 24;

enum class LimitAnswer : std::uint8_t { kKept, kUnclear, kBroken };  // from the best to the worst

// a[i] and b[i] are runs with the same seed and order of arrival; runs without a partner do not count. If a side has
// only one run, that is compared with the spread of the other side. A limit without a sign does not read `a`. Neither
// side that is read may be empty.
LimitAnswer judge_limit(const OutcomeLimit& limit, std::span<const double> a, std::span<const double> b);

double mean_of_runs(std::span<const double> values);

}  // namespace kubeloop::simulator
