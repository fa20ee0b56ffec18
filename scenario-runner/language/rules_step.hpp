// The step `scheduling-rules`, which waits until the scheduler is at rest and judges what it has done. The feature
// `scheduling` plays such a scenario (run/rules_runner.hpp). Anywhere else the step fails.
#pragma once
#include <array>
#include <optional>
#include <set>
#include <string>

#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

class Source;

inline constexpr const char* kRulesStep = "scheduling-rules";
inline constexpr const char* kLegalBinding = "legal-binding";
inline constexpr const char* kNothingWaits = "nothing-waits";
inline constexpr const char* kJustifiedPreemption = "justified-preemption";
inline constexpr const char* kWholeGangs = "whole-gangs";
inline constexpr std::array kSchedulingRules = {kLegalBinding, kNothingWaits, kJustifiedPreemption, kWholeGangs};

struct RuleChoice {
  std::set<std::string> skipped;
  bool fails_on_known_bugs = false;  // of kube-scheduler
  std::optional<Duration> patience;  // for which a scheduler may sleep although it has work to do

  [[nodiscard]] bool has(const char* rule) const { return !skipped.contains(rule); }
};

Step parse_rules_step(Source& source, const nlohmann::json& value, const std::string& pointer);
// Null for any other step.
const RuleChoice* rule_choice_of(const Step& step);

}  // namespace kubeloop::simulator
