// Evaluates a check after every change of the cluster, and remembers when it held and when it was violated.
#include "scenario-runner/checks/span_check.hpp"

#include <fmt/format.h>

#include "libs/api/time.hpp"
#include "scenario-runner/checks/stale_status.hpp"
#include "scenario-runner/language/pattern.hpp"

namespace kubeloop::simulator {

SpanCheck::SpanCheck(const Check& check, Mode mode, const Clock& clock)
    : check_(check), mode_(mode), clock_(clock), tracker_(track(check)) {
  for (const auto& kind : kinds_of(check)) kinds_.insert(view_name_of(kind));
}

void SpanCheck::begin(const ClusterView& view) {
  tracker_->begin(view);
  evaluate_now(view, "when it began");
}

void SpanCheck::on_change(const ClusterView& view, const ViewChange& change) {
  if (!kinds_.contains(change.plural) || has_ended()) return;
  tracker_->apply(view, change);
  has_changed_ = true;
}

void SpanCheck::on_settled(const ClusterView& view) {
  if (!has_changed_) return;
  evaluate_now(view, fmt::format("at revision {} ({})", view.revision, api::format_micro_time(view.time)));
}

void SpanCheck::on_commit(const FlowEvent& event) {
  if (!std::holds_alternative<WritesCheck>(check_.what) || has_ended()) return;
  tracker_->on_commit(event);
  evaluate_now(ClusterView(), fmt::format("at revision {} ({})", event.revision, api::format_micro_time(event.time)));
}

void SpanCheck::evaluate_now(const ClusterView& view, const std::string& when) {
  has_changed_ = false;
  std::string problem = tracker_->problem(view);
  if (problem.empty() && mode_ == Mode::kEventually && !has_held_) problem = find_stale_status(view, check_);
  record(std::move(problem), when);
}

void SpanCheck::add_sample(const Result<std::string>& answer) {
  if (has_ended() || (!answer && mode_ != Mode::kFollow)) return;
  record(answer ? *answer : answer.error().message(), "at " + api::format_micro_time(clock_.wall()));
}

void SpanCheck::record(std::string problem, const std::string& when) {
  problem_ = std::move(problem);
  bool holds = problem_.empty();
  if (holds) {
    has_held_ = true;
    if (!holds_since_) holds_since_ = clock_.now();
  } else if (holds_since_) {
    holds_since_.reset();
    last_failure_ = when + ": " + problem_;
  }
  if (violation_.empty()) {
    if (mode_ == Mode::kAlways && !holds) violation_ = when + ": " + problem_;
    if (mode_ == Mode::kNever && holds) violation_ = when + ": " + check_.text;
    if (mode_ == Mode::kNever && is_undecided(problem_)) violation_ = when + ": " + problem_;
  }
  if (on_update_) on_update_();
}

}  // namespace kubeloop::simulator
