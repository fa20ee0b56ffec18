// The limits of `whatif --fail-if`, such as "downtime[shop/*]>30s". Pure.
#pragma once
#include <span>
#include <string>
#include <vector>

#include "features/scheduling/regression/outcome.hpp"
#include "features/scheduling/whatif/answer.hpp"

namespace kubeloop::simulator {

struct WhatIfLimit {
  std::string text;
  OutcomeLimit bound;
  std::vector<std::string> patterns;  // none: all workloads and Services

  [[nodiscard]] std::string_view metric() const { return bound.figure->name; }
  [[nodiscard]] bool is_about_nodes() const;
  // Whether it limits the sum over all workloads, and not each of them.
  [[nodiscard]] bool is_sum() const { return metric() == "pending" || metric() == "missing"; }
};

// 400 with what is wrong.
Result<WhatIfLimit> parse_what_if_limit(std::string_view text);
// What a limit can be about.
std::span<const OutcomeFigure> what_if_figures();
// 400 for a pattern that matches none of `subjects`, which are like "Deployment shop/web".
Result<void> check_patterns(std::span<const WhatIfLimit> limits, std::span<const std::string> subjects);
// Whether there are `subjects`, and each pattern matches one.
bool finds_subjects(const WhatIfLimit& limit, std::span<const std::string> subjects);
bool is_under_limit(const WhatIfLimit& limit, const std::string& subject);

// One figure of one object in one simulation.
struct Measurement {
  std::string object;  // a workload, a Service, or kWholeCluster
  double value = 0;    // infinite for a time that does not end
  const Availability* availability = nullptr;
  std::string text;  // "Deployment shop/web is down for 5m48s"
};
inline constexpr const char* kWholeCluster = "cluster";
// Of the workloads first, then of the Services. Leaves out those that lose nothing. They point into `answer`.
std::vector<Measurement> measure(const WhatIfAnswer& answer, std::string_view metric);
bool is_time_metric(std::string_view metric);
std::vector<std::string> what_if_metrics();

}  // namespace kubeloop::simulator
