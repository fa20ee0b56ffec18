// Implements divide_seats().
#include "apiserver/fairness/borrowing.hpp"

#include <algorithm>
#include <cmath>

namespace kubeloop::apiserver {
namespace {

// A level gets back what it has lent as soon as it needs it. An exempt one takes what it needs.
double assured_seats(const SeatClaim& claim) {
  return std::max(claim.lower, claim.is_exempt ? claim.peak_demand : std::min(claim.nominal, claim.peak_demand));
}

double seats_at_factor(const SeatClaim& claim, double factor) {
  const double assured = assured_seats(claim);
  return std::min<double>(claim.upper, std::max(assured, factor * std::max(assured, claim.smoothed_demand)));
}

// The part of their demand that all limited levels can get from `total` seats; more than 1 if there are plenty.
double fair_factor(const std::vector<SeatClaim>& claims, double total) {
  constexpr int kHalvings = 64;
  double low = 0;
  double high = total;
  for (int i = 0; i < kHalvings; ++i) {
    const double middle = (low + high) / 2;
    double sum = 0;
    for (const auto& claim : claims) sum += claim.is_exempt ? 0 : seats_at_factor(claim, middle);
    if (sum > total) {
      high = middle;
    } else {
      low = middle;
    }
  }
  return low;
}

}  // namespace

std::vector<int> divide_seats(const std::vector<SeatClaim>& claims) {
  double total = 0;
  double taken_by_exempt = 0;
  double lower_sum = 0;
  double assured_sum = 0;
  for (const auto& claim : claims) {
    total += claim.nominal;
    if (claim.is_exempt) {
      taken_by_exempt += assured_seats(claim);
    } else {
      lower_sum += claim.lower;
      assured_sum += assured_seats(claim);
    }
  }
  const double left = total - taken_by_exempt;
  const double factor = fair_factor(claims, total);
  std::vector<int> limits;
  for (const auto& claim : claims) {
    double seats = seats_at_factor(claim, factor);
    if (claim.is_exempt) {
      seats = assured_seats(claim);
    } else if (left <= lower_sum) {
      seats = claim.lower;
    } else if (left <= assured_sum) {
      seats = claim.lower + (assured_seats(claim) - claim.lower) * (left - lower_sum) / (assured_sum - lower_sum);
    }
    limits.push_back(static_cast<int>(std::lround(seats)));
  }
  return limits;
}

}  // namespace kubeloop::apiserver
