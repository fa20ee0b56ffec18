// The file of weaknesses that a team has accepted: YAML of format 1, which `whatif --update-accepted` writes and people
// edit. docs/reference/whatif.md describes it. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "features/scheduling/whatif/answer.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxAcceptedWeaknesses = 20'000;

// 400 with the line of the first mistake. `path` is for that message.
Result<std::vector<AcceptedWeakness>> parse_accepted_file(std::string_view text, const std::string& path);
std::string accepted_file_text(const std::vector<AcceptedWeakness>& entries);
// `entries` with those that the answer has needed, and without its obsolete ones. Reasons and the order stay.
std::vector<AcceptedWeakness> updated_entries(std::vector<AcceptedWeakness> entries, const WhatIfAnswer& answer);

}  // namespace kubeloop::simulator
