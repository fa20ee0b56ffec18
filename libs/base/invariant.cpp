// Remembers the seed, and ends the process when an invariant is broken.
#include "libs/base/invariant.hpp"

#include <fmt/core.h>

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <string>

namespace kubeloop {
namespace {

std::atomic<bool> has_noted_seed = false;
std::atomic<std::uint64_t> noted_seed = 0;

}  // namespace

void note_seed(std::uint64_t seed) {
  noted_seed = seed;
  has_noted_seed = true;
}

void report_broken_invariant(const char* rule, std::source_location place) {
  const std::string seed = has_noted_seed ? std::to_string(noted_seed.load()) : "unknown";
  fmt::print(stderr, "a bug in kubeloop: the invariant \"{}\" is broken at {}:{}; seed {}\n", rule, place.file_name(),
             place.line(), seed);
  std::abort();
}

}  // namespace kubeloop
