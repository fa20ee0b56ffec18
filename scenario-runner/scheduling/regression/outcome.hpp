// What comes of a run as a whole, in a few figures, and the limits for them that make a diff fail. Pure.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::scheduler {
struct Snapshot;
struct ResourceAmounts;
}  // namespace kubeloop::scheduler

namespace kubeloop::simulator {

struct PodDecision;

struct OutcomeFigure {
  const char *name, *title, *unit;
};
// In the order of the reports. docs/regression-testing.md defines them.
std::span<const OutcomeFigure> outcome_figures();

struct NodeLoad {
  std::string name, zone;
  std::int64_t pods = 0, cpu = 0, memory = 0;  // the last two in percent of what it can allocate
};

struct RunOutcome {
  std::map<std::string, double> figures;  // by name
  std::vector<NodeLoad> nodes;            // by name
};

// Whether the pod requests an extended resource with "gpu" in its name.
bool wants_gpus(const scheduler::ResourceAmounts& requests);

// The figures that need no more than this: pending, evictions and wait.
std::map<std::string, double> figures_of_decisions(const std::vector<PodDecision>& pods);
// `snapshot` is the end of the run; `gpu_pods` are the different requests of its pods that want GPUs.
RunOutcome measure_outcome(const std::vector<PodDecision>& pods, const scheduler::Snapshot& snapshot,
                           std::span<const scheduler::ResourceAmounts> gpu_pods);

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
// 400 with what is wrong.
Result<OutcomeLimit> parse_outcome_limit(std::string_view text);

}  // namespace kubeloop::simulator
