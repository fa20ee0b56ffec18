// The check for our own invariants, which is on in every build. A broken one is a bug of ours, never bad input: the
// process ends at the cause instead of answering wrongly later, and prints the seed that repeats the run.
#pragma once
#include <cstdint>
#include <source_location>

namespace kubeloop {

// Call it wherever a seed is chosen for a process or a run.
void note_seed(std::uint64_t seed);

// Writes one line to stderr, with the rule, the place and the seed that was noted last, and aborts.
[[noreturn]] void report_broken_invariant(const char* rule, std::source_location place);

// `rule` says what must be true: "revisions only grow".
inline void must_hold(bool is_true, const char* rule, std::source_location place = std::source_location::current()) {
  if (!is_true) report_broken_invariant(rule, place);
}

}  // namespace kubeloop
