// How many cases a test tries: usually few, so that all tests together take minutes, and many with KUBELOOP_THOROUGH=1.
#pragma once
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string_view>
#include <vector>

namespace kubeloop {

inline bool is_thorough() {
  static const char* const kAsked = std::getenv("KUBELOOP_THOROUGH");
  return kAsked && std::string_view(kAsked) == "1";
}

template <class T>
T effort(T usual, T thorough) {
  return is_thorough() ? thorough : usual;
}

// The number of seeds for a simulation test. KUBELOOP_SEEDS overrides it.
inline std::uint64_t seed_count(std::uint64_t usual = 1, std::uint64_t thorough = 10) {
  static const char* const kAsked = std::getenv("KUBELOOP_SEEDS");
  return kAsked ? std::strtoull(kAsked, nullptr, 10) : effort(usual, thorough);
}

// Picks positions from 1 to `last` to test: normally `some` of them, evenly spread from first to last; all of them in a
// thorough run.
inline std::vector<int> some_or_all(int last, int some) {
  int count = effort(std::min(some, last), last);
  std::vector<int> out;
  for (int i = 0; i < count; ++i) out.push_back(count == 1 ? 1 : 1 + i * (last - 1) / (count - 1));
  return out;
}

// Every `step`th of the cases, from the one at `first`; all of them in a thorough run. Tests of the same cases begin at
// different ones.
template <class T>
std::vector<T> sample_of(std::vector<T> cases, std::size_t step, std::size_t first = 0) {
  if (is_thorough()) return cases;
  std::vector<T> sample;
  for (std::size_t i = first; i < cases.size(); i += step) sample.push_back(std::move(cases[i]));
  return sample;
}

}  // namespace kubeloop
