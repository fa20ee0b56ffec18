// The regular expressions of checks, in the syntax of ECMAScript and on bytes. RE2 runs them in linear time. What it
// cannot express, such as lookahead and back references, is searched by backtracking, within a number of steps that is
// the same on every machine. docs/decisions/0009-re2.md gives the reasons.
#pragma once
#include <cstddef>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxBacktrackingSteps = 5'000'000;  // of one search

// A search or an expression that was given up has no answer. It unwinds to the check as a whole, so that no negation on
// the way can make a success of it.
struct CheckGivenUp : std::runtime_error {
  explicit CheckGivenUp(const std::string& why);

 protected:
  explicit CheckGivenUp(const std::runtime_error& whole) : std::runtime_error(whole) {}
};
struct PatternTooCostly : CheckGivenUp {
  explicit PatternTooCostly(const std::string& pattern);
};
// Whether the problem of a check comes from a CheckGivenUp: then the check neither holds nor is known to fail.
bool is_undecided(std::string_view problem);

class Pattern {
 public:
  // 400 with the reason when the expression is invalid.
  static Result<Pattern> parse(const std::string& expression);

  // Searches anywhere in the text. Throws PatternTooCostly.
  bool is_found_in(std::string_view text) const;

 private:
  struct Compiled;
  std::shared_ptr<const Compiled> compiled_;
};

}  // namespace kubeloop::simulator
