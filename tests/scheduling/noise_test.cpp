// Tests how limits are judged from several runs: fixed cases, and the rates of wrong answers on random ones.
#include "features/scheduling/regression/noise.hpp"

#include <doctest/doctest.h>

#include <map>
#include <vector>

#include "libs/base/rng.hpp"

namespace kubeloop::simulator {
namespace {

LimitAnswer answer_to_limit(const char* limit, const std::vector<double>& a, const std::vector<double>& b) {
  return judge_limit(parse_outcome_limit(limit).value(), a, b);
}

// Judges in rounds, as a diff does. Each side is a die, and B's has `shift` more.
std::map<LimitAnswer, int> answers_for_dice(double shift, int trials) {
  constexpr std::uint64_t kFaces = 6;
  Rng rng(1);
  std::map<LimitAnswer, int> counts;
  for (int trial = 0; trial < trials; ++trial) {
    std::vector<double> a;
    std::vector<double> b;
    LimitAnswer answer = LimitAnswer::kUnclear;
    while (answer == LimitAnswer::kUnclear && std::ssize(a) < kMostUsualRuns) {
      for (int run = 0; run < kRunsOfRound; ++run) {
        a.push_back(static_cast<double>(rng.below(kFaces)));
        b.push_back(static_cast<double>(rng.below(kFaces)) + shift);
      }
      answer = answer_to_limit("pending>+0", a, b);
    }
    ++counts[answer];
  }
  return counts;
}

TEST_CASE("chance seldom breaks a limit, and seldom hides a change that is larger than the noise") {
  auto same = answers_for_dice(0, 2000);
  CHECK(same[LimitAnswer::kKept] >= 1950);
  auto worse = answers_for_dice(4, 2000);
  CHECK(worse[LimitAnswer::kBroken] >= 1990);
  CHECK(answers_for_dice(-4, 2000)[LimitAnswer::kKept] == 2000);
}

TEST_CASE("runs are compared in pairs, so a small but steady loss shows within a wide range") {
  const std::vector<double> a = {3, 9, 1, 14, 6, 11, 2, 8};
  const std::vector<double> b = {4, 10, 2, 15, 7, 12, 3, 9};
  CHECK(answer_to_limit("pending>+0", a, b) == LimitAnswer::kBroken);
  CHECK(answer_to_limit("pending>+1", a, b) == LimitAnswer::kKept);
  CHECK(answer_to_limit("pending>=+1", a, b) == LimitAnswer::kBroken);
  CHECK(answer_to_limit("pending<-0", b, a) == LimitAnswer::kBroken);
  CHECK(answer_to_limit("pending<-0", a, b) == LimitAnswer::kKept);
}

TEST_CASE("a side that has become erratic does not excuse itself") {
  const std::vector<double> steady(kMostUsualRuns, 0);
  std::vector<double> erratic = steady;
  erratic.back() = 8;
  CHECK(answer_to_limit("pending>+0", steady, erratic) == LimitAnswer::kUnclear);
  CHECK(answer_to_limit("pending>0", {}, erratic) == LimitAnswer::kUnclear);
  CHECK(answer_to_limit("pending>+0", erratic, steady) == LimitAnswer::kKept);
}

TEST_CASE("a single run is judged by the spread of the other side, and two single runs prove no loss") {
  const std::vector<double> b = {7, 8, 9, 8, 7, 9, 8, 8};
  CHECK(answer_to_limit("pending>+0", {0}, b) == LimitAnswer::kBroken);
  CHECK(answer_to_limit("pending>+0", {8}, b) == LimitAnswer::kUnclear);
  CHECK(answer_to_limit("pending>+0", {9}, b) == LimitAnswer::kKept);
  CHECK(answer_to_limit("pending>+0", b, {20}) == LimitAnswer::kBroken);
  CHECK(answer_to_limit("pending>+0", {0}, {8}) == LimitAnswer::kUnclear);
  CHECK(answer_to_limit("pending>0", {}, {8}) == LimitAnswer::kBroken);
}

}  // namespace
}  // namespace kubeloop::simulator
