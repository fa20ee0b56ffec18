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

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

struct PodDecision;

struct OutcomeFigure {
  const char *name, *title, *unit;
};
// In the order of the reports. docs/guides/regression-testing.md defines them.
std::span<const OutcomeFigure> outcome_figures();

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
};

// The figures that need no more than this: pending, evictions and wait.
std::map<std::string, double> figures_of_decisions(const std::vector<PodDecision>& pods);

// "3", "61.5 %", "12 s"; with `has_sign`, "+3".
std::string figure_text(const OutcomeFigure& figure, double value, bool has_sign = false);

// "pending>+0" compares B minus A; "nodes>+10%" that as a share of A; "cpu<60" B alone.
struct OutcomeLimit {
  std::string text;
  const OutcomeFigure* figure = nullptr;
  bool is_above = true, includes_equal = false, is_change = false, is_share = false;
  double bound = 0;

  bool is_broken(double a, double b) const;
};
// 400 with what is wrong, and the examples.
Result<OutcomeLimit> parse_outcome_limit(std::string_view text,
                                         std::span<const OutcomeFigure> figures = outcome_figures(),
                                         std::string_view examples = "'pending>+0', 'nodes>+10%' or 'cpu<60'");

}  // namespace kubeloop::simulator
