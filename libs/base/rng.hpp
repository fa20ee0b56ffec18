// A small deterministic random number generator (xoshiro256**, seeded by splitmix64). Fork it by name, so that one more
// draw in one place does not change the numbers elsewhere. Do not use std::*_distribution with it: their results differ
// between standard libraries. It also makes words and UUIDs. random_seed() asks the operating system for a seed.
#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kubeloop {

class Rng {
 public:
  explicit Rng(std::uint64_t seed);
  // Creates an independent generator for `name`. It depends only on this generator's seed and the name, not on what has
  // been drawn so far.
  Rng fork(std::string_view name) const;
  std::uint64_t next();
  // Uniformly distributed in [0, n); n must be greater than 0.
  std::uint64_t below(std::uint64_t n);
  // Unlike std::shuffle, this gives the same order with every standard library.
  template <class T>
  void shuffle(std::vector<T>& items) {
    for (std::size_t left = items.size(); left > 1; --left) std::swap(items[left - 1], items[below(left)]);
  }
  // `n` random characters from `alphabet`.
  std::string word(std::size_t n, std::string_view alphabet);
  // A random version-4 UUID in lower case.
  std::string uuid();

 private:
  std::uint64_t seed_;
  std::array<std::uint64_t, 4> state_;
};

// Returns a seed from the operating system, for a program that was given none. Code that runs in virtual time must not
// call it.
std::uint64_t random_seed();

}  // namespace kubeloop
