// The list `accept` of a user's file: inputs that a command may leave out without becoming CANNOT TELL. Pure.
//
//   accept:
//   - {subject: "Rollout shop/web", cause: "not-simulated", in: "prod", reason: "Tested on staging."}
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

class Fields;
class Source;

inline constexpr std::size_t kMaxAcceptedEntries = 20'000;

// Reads the optional key `accept` of a mapping, and reports errors to `source`.
std::vector<AcceptedEntry> parse_accepted_entries(Source& source, Fields& mapping);
// One item of that list, on one line, without the dash and the line end.
std::string accepted_entry_yaml(const AcceptedEntry& entry);

// Quotes it, and escapes what YAML forbids or reads as a line break. A byte that is not UTF-8 becomes U+FFFD.
std::string quoted_for_yaml(std::string_view text);

}  // namespace kubeloop::simulator
