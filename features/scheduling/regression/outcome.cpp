// Lists the figures of a run, and parses and judges limits.
#include "features/scheduling/regression/outcome.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <set>

#include "features/scheduling/import/import.hpp"
#include "features/scheduling/regression/recording.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "scheduler/framework/snapshot.hpp"

namespace kubeloop::simulator {
namespace {

constexpr OutcomeFigure kOutcomeFigures[] = {
    {"pending", "Pending pods", ""},
    {"evictions", "evictions", ""},
    {"unfinished-jobs", "jobs that never finish", "", false, true},
    {"partial-groups", "groups placed in part", ""},
    {"partial-gpu-hours", "GPU-hours held idle", ""},
    {"nodes", "nodes in use", ""},
    {"cpu", "CPU requested on them", "%"},
    {"memory", "memory requested on them", "%"},
    {"gpu", "GPU use", "%"},
    {"stranded-gpus", "stranded GPUs", ""},
    {"fragmented-gpus", "free GPUs on nodes in use", ""},
    {"skew", "largest skew over zones", ""},
    {"same-node", "replicas that share a node", ""},
    {"same-zone", "replicas that share a zone", ""},
    {"imbalance", "imbalance among nodes", "%"},
    {"largest-cpu", "largest pod that fits, CPUs", ""},
    {"largest-memory", "largest pod that fits, GiB", ""},
    {"wait", "longest wait for a node", "s"},
    {"wait-average", "average wait", "s"},
    {"pending-peak", "most Pending pods", ""},
    {"nodes-peak", "most nodes in use", ""},
    {"nodes-average", "average nodes in use", ""},
    {"node-hours", "hours of nodes in use", ""},
    {"cpu-peak", "highest share of CPU", "%"},
    {"memory-peak", "highest share of memory", "%"},
    {"job-wait-median", "median wait of a job", "s", true, true},
    {"job-wait-average", "average wait of a job", "s", true, true},
    {"job-wait-max", "worst wait of a job", "s", true, true},
    {"large-job-wait", "average wait of a large job", "s", true},
    {"preempted-jobs", "preempted jobs", "", false, true},
    {"preempted-gpu-hours", "GPU-hours of preempted work", "", false, true},
    {"makespan", "time until all jobs are done", "s", true}};

// From an hour on, without seconds.
std::string job_time_text(double seconds) {
  constexpr double kMinute = 60, kHour = 3600;
  const double step = seconds < kHour ? 1 : kMinute;
  const std::chrono::seconds rounded(std::llround(std::round(seconds / step) * step));
  return rounded.count() == 0 ? "0s" : format_duration(rounded);
}

// The number at the end of a limit, with its unit.
bool read_bound(std::string_view text, OutcomeLimit& limit) {
  const double sign = text.starts_with('-') ? -1 : 1;
  limit.is_change = text.starts_with('+') || text.starts_with('-');
  if (limit.is_change) text.remove_prefix(1);
  const std::string_view unit = limit.figure->unit;
  if (const auto duration = parse_go_duration(text); duration && unit == "s") {
    limit.bound = sign * std::chrono::duration<double>(*duration).count();
    return true;
  }
  if (text.ends_with('%')) {
    text.remove_suffix(1);
    limit.is_share = unit != "%";
  }
  const auto [end, error] = std::from_chars(text.begin(), text.end(), limit.bound);
  const bool is_number = error == std::errc() && end == text.end() && is_digit(text.front());
  limit.bound *= sign;
  return is_number && (limit.is_change || !limit.is_share);
}

}  // namespace

std::span<const OutcomeFigure> outcome_figures() {
  return kOutcomeFigures;
}

const OutcomeFigure& outcome_figure(std::string_view name) {
  const auto* found = std::ranges::find_if(kOutcomeFigures, [name](const auto& figure) { return name == figure.name; });
  must_hold(found != std::end(kOutcomeFigures), "the figure is in the table");
  return *found;
}

std::string figure_key(std::string_view name, std::string_view queue) {
  return queue.empty() ? std::string(name) : fmt::format("{}[{}]", name, queue);
}

std::map<std::string, double> figures_of_decisions(const std::vector<PodDecision>& pods) {
  std::map<std::string, double> figures;
  Duration longest{};
  std::set<std::string_view> victims;
  for (const auto& pod : pods) {
    if (!pod.node.empty()) longest = std::max(longest, pod.waited);
    victims.insert(pod.victims.begin(), pod.victims.end());
  }
  figures["pending"] = static_cast<double>(std::ranges::count(pods, "", &PodDecision::node));
  figures["evictions"] = static_cast<double>(victims.size());
  figures["wait"] = to_tenths(std::chrono::duration<double>(longest).count());
  return figures;
}

std::string figure_text(const OutcomeFigure& figure, double value, bool has_sign) {
  const char* plus = has_sign && value > 0 ? "+" : "";
  if (figure.is_job_time) return (value < 0 ? "-" : plus) + job_time_text(std::abs(value));
  return fmt::format("{}{}{}{}", plus, to_thousandths(value), before_any(" ", figure.unit), figure.unit);
}

std::string range_text(const OutcomeFigure& figure, std::span<const double> values) {
  const auto [least, most] = std::ranges::minmax(values);
  std::string from = figure_text(figure, least);
  const std::string to = figure_text(figure, most);
  return from == to ? from : from.substr(0, from.find(' ')) + ".." + to;
}

double OutcomeLimit::excess(double a, double b) const {
  constexpr double kBelowPrecision = 1e-6;
  const double value = is_change ? to_thousandths(b - a) : b;
  const double allowed = is_share ? a * bound / kWholeInPercent : bound;
  if (value == allowed) return includes_equal ? kBelowPrecision : 0;
  return is_above ? value - allowed : allowed - value;
}

Result<OutcomeLimit> parse_outcome_limit(std::string_view text, std::span<const OutcomeFigure> figures,
                                         std::string_view examples) {
  OutcomeLimit limit{std::string(text)};
  std::erase_if(limit.text, is_space);
  std::string_view rest = limit.text;
  std::string_view name = rest.substr(0, rest.find_first_of("<>=!"));
  rest.remove_prefix(name.size());
  const auto open = name.find('[');
  if (open != std::string_view::npos && name.ends_with(']') && !name.ends_with("[]")) {
    limit.queue = name.substr(open + 1, name.size() - open - 2);
    name = name.substr(0, open);
  }
  std::string known;
  for (const auto& figure : figures) {
    if (name == figure.name) limit.figure = &figure;
    known += concatenated({before_any(", ", known), figure.name});
  }
  limit.is_above = rest.starts_with('>');
  limit.includes_equal = rest.starts_with(">=") || rest.starts_with("<=");
  if (limit.figure == nullptr)
    return failure(400, "BadRequest", fmt::format("unknown metric \"{}\"; use one of: {}", name, known));
  if (!limit.queue.empty() && !limit.figure->is_per_queue)
    return failure(400, "BadRequest", fmt::format("\"{}\": {} is not measured for each queue", text, name));
  if ((!limit.is_above && !rest.starts_with('<')) || !read_bound(rest.substr(limit.includes_equal ? 2 : 1), limit)) {
    return failure(400, "BadRequest",
                   fmt::format("\"{}\" is not a limit like {}; quote it in a shell", text, examples));
  }
  return limit;
}

double to_tenths(double value) {
  constexpr double kTenths = 10;
  return std::round(value * kTenths) / kTenths;
}

double to_thousandths(double value) {
  constexpr double kThousandths = 1000;
  return std::round(value * kThousandths) / kThousandths;
}

}  // namespace kubeloop::simulator
