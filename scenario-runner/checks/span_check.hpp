// Evaluates a check over a span of time, for always, never, eventually and sustained: it sees every change, and records
// the first violation and since when the check holds. Created and owned by CheckRunner.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "scenario-runner/checks/cluster_watch.hpp"
#include "scenario-runner/checks/track.hpp"

namespace kubeloop::simulator {

class SpanCheck final : public ViewListener {
 public:
  enum class Mode {
    kAlways,  // violated when the check does not hold
    kNever,   // violated when the check holds
    kFollow,  // never violated; see holds_since() and has_held()
    kEventually,  // the same, but a status that is out of date does not count
  };

  // `check` and `clock` must outlive this.
  SpanCheck(const Check& check, Mode mode, const Clock& clock);

  // Evaluates the state at the beginning of the span. Call it once, before any change.
  void begin(const ClusterView& view);
  // `callback` (may be null) is called after every evaluation.
  void on_update(std::function<void()> callback) { on_update_ = std::move(callback); }
  // Ends the span: changes from `end` on are ignored.
  void ignore_changes_from(Instant end) { end_ = end; }

  // For a sampled check, instead of begin() and the changes: `answer` is its problem now. An error says nothing about
  // the check: it violates neither always nor never, but interrupts the time for which the check has held.
  void add_sample(const Result<std::string>& answer);
  const Check& check() const { return check_; }
  bool has_ended() const { return end_ && clock_.now() >= *end_; }

  void on_change(const ClusterView& view, const ViewChange& change) override;
  void on_settled(const ClusterView& view) override;
  void on_commit(const FlowEvent& event) override;

  // The first violation: "at revision 57 (2026-01-01T00:00:12.345000Z): ..."; "" = none.
  const std::string& violation() const { return violation_; }
  // Why the check does not hold now; "" = it holds.
  const std::string& problem() const { return problem_; }
  // Whether the check has held at any moment.
  bool has_held() const { return has_held_; }
  // Since when the check holds without interruption; nullopt when it does not hold now.
  std::optional<Instant> holds_since() const { return holds_since_; }
  // When and why it last stopped holding, formatted like violation(); "" = never.
  const std::string& last_failure() const { return last_failure_; }
  std::optional<Instant> end() const { return end_; }

 private:
  void evaluate_now(const ClusterView& view, const std::string& when);
  void record(std::string problem, const std::string& when);

  const Check& check_;
  Mode mode_;
  const Clock& clock_;
  std::unique_ptr<CheckTracker> tracker_;
  std::set<std::string, std::less<>> kinds_;
  std::function<void()> on_update_;
  std::optional<Instant> end_;
  bool has_changed_ = false;  // since the last evaluation
  bool has_held_ = false;
  std::string problem_, violation_, last_failure_;
  std::optional<Instant> holds_since_;
};

}  // namespace kubeloop::simulator
