// When each step may begin. A step is a person's act, so the components have seen what came before. Pure.
#pragma once
#include <algorithm>
#include <variant>

#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

class StepTimes {
 public:
  explicit StepTimes(Instant first) : first_(first), act_seen_(first), awaited_seen_(first) {}

  // `at` counts from the start of the first step. One wait follows another at once, so that it misses no brief state.
  [[nodiscard]] Instant begin_of(const Step& step) const {
    if (step.at) return first_ + *step.at;
    if (is_one_of<SleepStep>(step)) return first_;
    return is_one_of<WaitStep, EventuallyStep>(step) ? act_seen_ : all_seen();
  }

  void note_end(const Step& step, Instant now) {
    if (is_act(step)) act_seen_ = now + kTimeToBeSeen;
    if (is_one_of<WaitStep>(step)) awaited_seen_ = now + kTimeToBeSeen;
  }

  // When the components have seen the last act, and the change that has ended the last `wait`.
  [[nodiscard]] Instant all_seen() const { return std::max(act_seen_, awaited_seen_); }

 private:
  // Until the components have seen a write and have answered it: they batch some of their work for 100 ms.
  static constexpr Duration kTimeToBeSeen = std::chrono::milliseconds(200);

  template <class... Actions>
  static bool is_one_of(const Step& step) {
    return (std::holds_alternative<Actions>(step.action) || ...);
  }

  // Whether the step may change the cluster.
  static bool is_act(const Step& step) {
    return !is_one_of<WaitStep, AssertStep, InvariantStep, EventuallyStep, SustainedStep, SleepStep, BarrierStep,
                      ExplainStep, DiagnoseStep, HealStep, CodeStep>(step);
  }

  Instant first_, act_seen_, awaited_seen_;
};

}  // namespace kubeloop::simulator
