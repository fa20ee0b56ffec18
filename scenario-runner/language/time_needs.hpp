// The one rule for the kind of time. Whatever takes effect in only one kind, be it a part of a scenario or an option,
// is a need. A run uses virtual time unless it needs real time, and needs of both kinds are an error. Pure.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

struct TimeNeed {
  StepTime time = StepTime::kReal;  // never kBoth
  std::string part;                 // "spec.faults", "the step \"exec\"", "--twice"
  std::string pointer{};            // of the part in the scenario's document
  int line = 0;                     // of a step

  [[nodiscard]] bool is_real() const { return time == StepTime::kReal; }
  [[nodiscard]] const char* time_name() const { return is_real() ? "real" : "virtual"; }
  // The part, and its line if that is known.
  [[nodiscard]] std::string text() const;
};

// What the parts of the scenario need, and then its spec.times if that alone excludes a kind of time.
// `realTimings` needs nothing: it only stands in for the waits that virtual time skips.
std::vector<TimeNeed> time_needs(const Scenario& scenario);

struct TimeConflict {
  TimeNeed first, second;
};

// Returns the need that decides, which is the first; nothing if either kind of time will do.
std::expected<std::optional<TimeNeed>, TimeConflict> deciding_need(const std::vector<TimeNeed>& needs);

// By naming spec.times, a scenario accepts that a run of its directory in the other kind of time leaves it out.
inline AcceptedEntry other_time_entry() {
  return {"the scenario", "other-time", ""};
}

}  // namespace kubeloop::simulator
