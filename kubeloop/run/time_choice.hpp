// Applies the rule of time_needs.hpp to a command and one of its scenarios, and words the result. Pure.
#pragma once
#include <expected>
#include <string>

#include "kubeloop/commands.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::cli {

// Why the options contradict each other in the kind of time that they need; "" if they do not.
std::string time_conflict(const RunCommand& command);
// Whether one of the options needs real time.
bool needs_real_time(const RunCommand& command);

struct TimeChoice {
  bool is_virtual = true;
  std::string note{};  // why the scenario gets real time that no option has asked for, or what it does without
};

// Fails with a sentence that names a part which could not take effect.
std::expected<TimeChoice, std::string> choose_time(const RunCommand& command, const simulator::Scenario& scenario);

}  // namespace kubeloop::cli
