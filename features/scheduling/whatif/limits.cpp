// Parses the limits, and measures an answer against them.
#include "features/scheduling/whatif/limits.hpp"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::array<OutcomeFigure, 8> kWhatIfFigures = {{{"downtime", "is down", "s"},
                                                          {"below-pdb", "is below its PDB", "s"},
                                                          {"ready", "", ""},
                                                          {"pending", "more pods are Pending", ""},
                                                          {"missing", "more pods are missing", ""},
                                                          {"added-nodes", "nodes that the autoscaler adds", ""},
                                                          {"wait", "the longest wait for a new node", "s"},
                                                          {"cost", "the cost of the new nodes for an hour", ""}}};

// `pattern` is NAME, NAMESPACE/NAME or KIND/NAMESPACE/NAME, with wildcards.
bool matches_subject(const std::string& pattern, const std::string& subject) {
  std::string path = to_lower(subject), whole = to_lower(pattern);
  std::ranges::replace(path, ' ', '/');
  while (std::ranges::count(whole, '/') < 2) whole.insert(0, "*/");
  return fnmatch(whole.c_str(), path.c_str(), FNM_PATHNAME) == 0;
}

const OutcomeFigure& what_if_figure(std::string_view metric) {
  return *std::ranges::find(kWhatIfFigures, metric, &OutcomeFigure::name);
}

bool is_metric_of_nodes(std::string_view metric) {
  return metric == "added-nodes" || metric == "wait" || metric == "cost";
}

Measurement measure_nodes(const WhatIfAnswer& answer, std::string_view metric) {
  for (const auto& [name, one] : answer.workloads) {
    if (metric == "wait" && one.pending > 0)
      return {kWholeCluster, HUGE_VAL, &one, "a pod of " + name + " never gets a node"};
  }
  const double value = metric == "cost"   ? answer.cost()
                       : metric == "wait" ? to_tenths(answer.longest_wait)
                                          : static_cast<double>(answer.scaled.size());
  const OutcomeFigure& figure = what_if_figure(metric);
  const std::string text = fmt::format("{}: {}", figure.title, figure_text(figure, value));
  return {kWholeCluster, to_thousandths(value), nullptr, text};
}

std::optional<Measurement> measure_object(const std::string& name, const Availability& one, std::string_view metric) {
  if (metric == "ready") {
    if (one.lowest >= one.before) return std::nullopt;
    return Measurement{name, static_cast<double>(one.lowest), &one,
                       fmt::format("{} falls from {} Ready to {}", name, one.before, one.lowest)};
  }
  if (is_time_metric(metric)) {
    const Shortage& shortage = metric == "downtime" ? one.down : one.below_budget;
    if (!shortage) return std::nullopt;
    return Measurement{name, shortage.weight(), &one,
                       fmt::format("{} {} {}", name, what_if_figure(metric).title, shortage_text(shortage))};
  }
  const std::int64_t pods = metric == "pending" ? one.pending : one.missing;
  if (pods == 0) return std::nullopt;
  return Measurement{name, static_cast<double>(pods), &one,
                     metric == "pending" ? fmt::format("{} has {} Pending pod{}", name, pods, pods == 1 ? "" : "s")
                                         : fmt::format("{} lacks {} of {} pods", name, pods, one.wanted)};
}

}  // namespace

std::span<const OutcomeFigure> what_if_figures() {
  return kWhatIfFigures;
}

bool WhatIfLimit::is_about_nodes() const {
  return is_metric_of_nodes(metric());
}

Result<WhatIfLimit> parse_what_if_limit(std::string_view text) {
  WhatIfLimit limit{std::string(text)};
  std::erase_if(limit.text, is_space);
  std::string rest = limit.text;
  const auto open = rest.find('['), close = rest.rfind(']');
  if (open < close && close != std::string::npos) {
    for (const auto pattern : split(std::string_view(rest).substr(open + 1, close - open - 1), ','))
      limit.patterns.emplace_back(pattern);
    rest.erase(open, close - open + 1);
  }
  auto bound = parse_outcome_limit(rest, kWhatIfFigures, "'downtime>30s', 'below-pdb[shop/db]>0' or 'ready<2'");
  if (!bound) return failure(bound.error());
  limit.bound = std::move(*bound);
  const auto refuse = [&text](const std::string& why) {
    return failure(400, "BadRequest", fmt::format("\"{}\": {}", text, why));
  };
  const bool is_ready = limit.metric() == "ready";
  if (limit.bound.is_share) return refuse("the bound is a plain number, or a duration like 30s");
  if (limit.bound.is_change && std::signbit(limit.bound.bound) != is_ready)
    return refuse(fmt::format("to compare with the cluster before the change, write {}{}", limit.metric(),
                              is_ready ? "<-0" : ">+0"));
  if (limit.bound.is_above == is_ready) return refuse(fmt::format("{} takes {}", limit.metric(), is_ready ? "<" : ">"));
  if (limit.is_about_nodes() && !limit.patterns.empty())
    return refuse(fmt::format("{} is of the whole cluster, and takes no workloads", limit.metric()));
  return limit;
}

Result<void> check_patterns(std::span<const WhatIfLimit> limits, std::span<const std::string> subjects) {
  for (const auto& limit : limits) {
    const bool needs_workload = limit.is_sum();
    for (const auto& pattern : limit.patterns) {
      const auto matches = [&](const std::string& subject) {
        return matches_subject(pattern, subject) && !(needs_workload && subject.starts_with("Service "));
      };
      const auto is_measured = [&](const std::string& subject) {
        const bool is_exempt = (subject.starts_with("CronJob ") && !needs_workload) ||
                               (subject.starts_with("Job ") && limit.metric() == "downtime");
        return !is_exempt && matches(subject);
      };
      if (std::ranges::any_of(subjects, is_measured)) continue;
      if (std::ranges::any_of(subjects, matches)) {
        return failure(400, "BadRequest",
                       fmt::format("--fail-if {0}: \"{1}\" names only Jobs or CronJobs; use 'missing[{1}]>0'",
                                   limit.text, pattern));
      }
      return failure(400, "BadRequest",
                     fmt::format("--fail-if {}: no workload{} is named like \"{}\"; write NAME, NAMESPACE/NAME or "
                                 "KIND/NAMESPACE/NAME",
                                 limit.text, needs_workload ? "" : " or Service", pattern));
    }
  }
  return {};
}

bool finds_subjects(const WhatIfLimit& limit, std::span<const std::string> subjects) {
  return !subjects.empty() && std::ranges::all_of(limit.patterns, [&](const std::string& pattern) {
    return std::ranges::any_of(subjects, [&](const std::string& subject) { return matches_subject(pattern, subject); });
  });
}

bool is_under_limit(const WhatIfLimit& limit, const std::string& subject) {
  const auto matches = [&subject](const std::string& pattern) { return matches_subject(pattern, subject); };
  return limit.patterns.empty() || std::ranges::any_of(limit.patterns, matches);
}

std::vector<Measurement> measure(const WhatIfAnswer& answer, std::string_view metric) {
  if (is_metric_of_nodes(metric)) return {measure_nodes(answer, metric)};
  std::vector<Measurement> found;
  for (const auto* all : {&answer.workloads, &answer.services}) {
    for (const auto& [name, one] : *all) {
      if (auto measured = measure_object(name, one, metric)) found.push_back(std::move(*measured));
    }
  }
  return found;
}

bool is_time_metric(std::string_view metric) {
  return metric == "downtime" || metric == "below-pdb" || metric == "wait";
}

std::vector<std::string> what_if_metrics() {
  std::vector<std::string> names;
  names.reserve(kWhatIfFigures.size());
  for (const auto& figure : kWhatIfFigures) names.emplace_back(figure.name);
  return names;
}

}  // namespace kubeloop::simulator
