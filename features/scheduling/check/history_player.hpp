// Plays histories on a bare cluster. It stands in for the kubelets, and runs the controllers that the objects need.
#pragma once
#include <span>

#include "features/scheduling/check/bare_cluster.hpp"

namespace kubeloop::simulator {

// Not one that can be turned off: the scheduler ends, or never comes to rest.
inline constexpr const char* kKeepsRunning = "keeps-running";
// A pod with a longer grace period is terminating until a step deletes it without one.
inline constexpr std::int64_t kUsualGraceSeconds = 30;

struct PlayedHistory {
  std::size_t steps = 0;  // that were begun
  std::optional<RuleViolation> violation;
  std::optional<Status> refusal;  // of the last step, which then was not played
  RuleReach reach;
};

struct HistoryPacing {
  std::optional<Duration> patience;  // instead of that of the steps
  bool waits_at_end = false;         // in full, also if the scheduler has nothing to do
};

class HistoryPlayer {
 public:
  // `preparation` is applied before the scheduler starts, and must outlive the player.
  HistoryPlayer(BareSetup setup, std::span<const Step> preparation);

  // Starts the scheduler, unless it runs.
  Result<void> open();
  // The next history gets a new scheduler.
  void close() { cluster_.reset(); }
  // After open().
  [[nodiscard]] int scheduler_minor() const { return cluster_->scheduler_minor(); }
  [[nodiscard]] SchedulerTraits traits() const { return cluster_->traits(); }
  [[nodiscard]] bool has_program() const { return !setup_.scheduler.program.line.empty(); }

  // Fails if the scheduler does not start, and at an interruption.
  Result<PlayedHistory> play(std::span<const Step> steps, const HistoryPacing& options = {});

 private:
  BareSetup setup_;
  std::span<const Step> preparation_;
  std::unique_ptr<BareCluster> cluster_;
};

// Whether the scenario has neither nodes nor kubelets, and only steps that the player knows.
bool is_bare_scenario(const Scenario& scenario);

}  // namespace kubeloop::simulator
