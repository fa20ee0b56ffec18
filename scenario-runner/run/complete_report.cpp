// Fills in the parts of a report that are the same for runs in virtual and in real time. Declared in run_scenario.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "clusters/flow/flow_record.hpp"
#include "clusters/flow/object_record.hpp"
#include "scenario-runner/run/run_features.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {

void complete_report(RunReport& report, const StoryFrame& frame, const FlowRecord& flow, const ObjectRecord& objects,
                     Detail detail, WallTime since) {
  // The log is ordered by time.
  std::span<const FlowEvent> events(flow.events());
  auto first = std::ranges::find_if(events, [since](const FlowEvent& event) { return event.time >= since; });
  events = events.subspan(static_cast<std::size_t>(first - events.begin()));
  if (detail >= Detail::kPlainStory || (detail == Detail::kFailureStory && report.verdict != Verdict::kPassed))
    report.plain_story = tell_story(events, objects, frame);
  if (detail >= Detail::kStory) {
    report.story = build_story(events, objects, frame.store);
    report.pods = pod_phases(events, objects);
  }
  if (const auto record_stage = run_features().record_stage; record_stage && detail == Detail::kObjects)
    report.stage = record_stage(report, events, objects, frame);
  report.flow_events = events.size() + flow.omitted();
  report.is_truncated = flow.is_full() || objects.is_full();
  if (!events.empty()) report.began = events.front().time;
  for (const auto& step : report.steps) {
    if (step.verdict == Verdict::kPassed) continue;
    report.message =
        fmt::format("{}{}: {}", step.line > 0 ? fmt::format("line {}: ", step.line) : "", step.text, step.message);
    if (step.diagnosis) report.message = diagnosis_summary(*step.diagnosis);
    if (step.verdict == report.verdict) break;
  }
  for (const auto& check : report.checks) {
    if (!check.is_passed() && report.message.empty() && check.is_undecided == (report.verdict == Verdict::kCannotTell))
      report.message = "check " + check.name + ": " + check.problem;
  }
}

void note_begun_step(std::vector<StepOutcome>& steps, const Step& step, WallTime now) {
  if (!steps.empty()) {
    steps.back().verdict = Verdict::kPassed;
    steps.back().message.clear();
    steps.back().ended = now;
  }
  steps.push_back({step.text, step.line, Verdict::kError, kInterruptedMessage, now, now});
  if (const auto* kubectl = std::get_if<KubectlStep>(&step.action)) steps.back().command = kubectl->shown;
}

void note_outcome(RunReport& report, ScenarioOutcome outcome) {
  report.verdict = outcome.verdict;
  report.steps = std::move(outcome.steps);
  report.checks = std::move(outcome.checks);
  report.skipped_checks = std::move(outcome.skipped_checks);
}

void note_unrun_steps(RunReport& report, const Scenario& scenario) {
  // The steps of an interrupted run lack those that were skipped, so their number does not say where it ended.
  auto next = scenario.steps.begin();
  for (const auto& outcome : report.steps) {
    const auto step = std::ranges::find(next, scenario.steps.end(), outcome.text, &Step::text);
    if (step != scenario.steps.end()) next = step + 1;
  }
  for (; next != scenario.steps.end(); ++next) report.unrun.push_back({next->text, next->line});
}

void note_left_out(RunReport& report, const Scenario& scenario) {
  report.left_out = scenario.left_out;
  // A run without --faults judges what that option skips. No run judges what the scenario's own faults do.
  const auto leave_out = [&](const std::string& subject) {
    if (scenario.faults.empty()) return;
    report.left_out.push_back({.subject = subject,
                               .cause = "under-faults",
                               .text = "such a check is skipped under spec.faults",
                               .remedy = "make the faults `fault` steps, or remove it"});
  };
  for (const StepOutcome& outcome : report.steps) {
    const auto is_meant = [&outcome](const Step& step) {
      return step.is_skipped_under_faults && step.text == outcome.text;
    };
    if (outcome.is_skipped && std::ranges::none_of(scenario.steps, is_meant)) leave_out("the step " + outcome.text);
  }
  for (const std::string& name : report.skipped_checks) leave_out("the check " + name);
  settle_verdict(report, scenario.accepted);
}

}  // namespace kubeloop::simulator
