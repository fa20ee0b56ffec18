// What comes of a run as a whole, in a few figures, and the limits for them that make a diff fail. Pure.
#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "features/scheduling/regression/job_history.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

struct PodDecision;

struct OutcomeFigure {
  const char *name, *title, *unit;
  bool is_job_time = false;   // seconds that are shown as "1h20m", and that have no end if a job never finishes
  bool is_per_queue = false;  // it also exists for each queue, as "NAME[QUEUE]"
};
// In the order of the reports. docs/reference/scheduler.md defines them.
std::span<const OutcomeFigure> outcome_figures();
// `name` must be one of them.
const OutcomeFigure& outcome_figure(std::string_view name);
// The name of a figure in RunOutcome::figures. `queue` is empty for the whole run.
std::string figure_key(std::string_view name, std::string_view queue);

inline constexpr double kWholeInPercent = 100;
double to_tenths(double value);
double to_thousandths(double value);

struct NodeLoad {
  std::string name, zone;
  std::int64_t pods = 0, cpu = 0, memory = 0;  // the last two in percent of what it can allocate
};

struct RunOutcome {
  std::map<std::string, double> figures;  // by name
  std::vector<NodeLoad> nodes;            // by name
  bool is_period = false;                 // the figures are peaks and averages, and not those of the end
  // From a second on: the nodes in use, the Pending pods, and the requested CPU in percent.
  using Point = std::array<double, 4>;
  std::vector<Point> series;
  std::optional<BatchHistory> batch;  // of a replay of jobs, which has only this and the figures
};

// job_outcome.cpp
RunOutcome outcome_of_jobs(BatchHistory history);

// The figures that need no more than this: pending, evictions and wait.
std::map<std::string, double> figures_of_decisions(const std::vector<PodDecision>& pods);

// "3", "61.5 %", "12 s", "1h20m"; with `has_sign`, "+3".
std::string figure_text(const OutcomeFigure& figure, double value, bool has_sign = false);

// "3", or with different values "2..5", "10s..1m". There is at least one.
std::string range_text(const OutcomeFigure& figure, std::span<const double> values);

// "pending>+0" compares B minus A; "nodes>+10%" that as a share of A; "cpu<60" B alone.
// "job-wait-max[research]>1h" is about one queue.
struct OutcomeLimit {
  std::string text;
  const OutcomeFigure* figure = nullptr;
  bool is_above = true, includes_equal = false, is_change = false, is_share = false;
  double bound = 0;
  std::string queue;

  // How far these values are beyond the limit. Above zero, they break it.
  double excess(double a, double b) const;
  bool is_broken(double a, double b) const { return excess(a, b) > 0; }
};
// 400 with what is wrong, and the examples.
Result<OutcomeLimit> parse_outcome_limit(std::string_view text,
                                         std::span<const OutcomeFigure> figures = outcome_figures(),
                                         std::string_view examples = "'pending>+0', 'nodes>+10%' or 'cpu<60'");

}  // namespace kubeloop::simulator
