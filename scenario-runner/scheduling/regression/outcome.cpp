// Computes the figures of a run, and parses and judges limits.
#include "scenario-runner/scheduling/regression/outcome.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <set>

#include "clusters/import/import.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/scheduling/regression/recording.hpp"
#include "scheduler/framework/snapshot.hpp"

namespace kubeloop::simulator {
namespace {

using scheduler::NodeInfo;
using scheduler::ResourceAmounts;

constexpr std::array<OutcomeFigure, 8> kOutcomeFigures = {{{"pending", "Pending pods", ""},
                                                           {"evictions", "evictions", ""},
                                                           {"nodes", "nodes in use", ""},
                                                           {"cpu", "CPU requested on them", "%"},
                                                           {"memory", "memory requested on them", "%"},
                                                           {"stranded-gpus", "stranded GPUs", ""},
                                                           {"skew", "largest skew over zones", ""},
                                                           {"wait", "longest wait for a node", "s"}}};
constexpr double kWholeInPercent = 100;

double to_tenths(double value) {
  constexpr double kTenths = 10;
  return std::round(value * kTenths) / kTenths;
}

double percent_of_amount(std::int64_t part, std::int64_t whole) {
  return whole == 0 ? 0 : to_tenths(kWholeInPercent * static_cast<double>(part) / static_cast<double>(whole));
}

bool is_gpu_resource(const std::string& name) {
  return to_lower(name).contains("gpu");
}

bool is_tied_to_node(const scheduler::PodInfoPtr& pod) {
  const auto* owner = api::controller_of(pod->pod->metadata);
  return pod->pod->metadata.annotations.contains(kPinnedAnnotation) ||
         (owner != nullptr && (owner->kind == "DaemonSet" || owner->kind == "Node"));
}

std::string zone_of_node(const NodeInfo& node) {
  const auto zone = node.labels().find("topology.kubernetes.io/zone");
  return zone == node.labels().end() ? "" : zone->second;
}

// Its free GPUs, of the sorts that some pod wants but for which none of those pods has room here.
std::int64_t stranded_on(const NodeInfo& node, std::span<const ResourceAmounts> gpu_pods) {
  ResourceAmounts unused = node.allocatable;
  unused.subtract(node.requested);
  const auto fits = [&unused](const ResourceAmounts& pod) {
    return pod.milli_cpu <= unused.milli_cpu && pod.memory <= unused.memory &&
           std::ranges::all_of(pod.scalars, [&](const auto& one) { return one.second <= unused.scalar(one.first); });
  };
  std::int64_t stranded = 0;
  for (const auto& resource : unused.scalars) {
    const auto wants_it = [&resource](const ResourceAmounts& pod) { return pod.scalar(resource.first) > 0; };
    if (resource.second <= 0 || !is_gpu_resource(resource.first) || std::ranges::none_of(gpu_pods, wants_it)) continue;
    if (std::ranges::none_of(gpu_pods, [&](const auto& pod) { return wants_it(pod) && fits(pod); })) {
      stranded += resource.second;
    }
  }
  return stranded;
}

// Between the fullest and the emptiest zone, of the pods of any one controller.
std::int64_t largest_skew(const scheduler::Snapshot& snapshot) {
  std::map<std::string, std::size_t> zones;
  for (const auto* node : snapshot.nodes) zones.emplace(zone_of_node(*node), zones.size());
  const auto none = zones.find("");
  std::unordered_map<std::string_view, std::vector<std::int64_t>> by_owner;
  for (const auto* node : snapshot.nodes) {
    const std::size_t zone = zones.at(zone_of_node(*node));
    for (const auto& pod : node->pods) {
      const auto* owner = api::controller_of(pod->pod->metadata);
      if (owner != nullptr && !is_tied_to_node(pod))
        ++by_owner.try_emplace(owner->uid, zones.size()).first->second[zone];
    }
  }
  std::int64_t largest = 0;
  for (auto& [owner, counts] : by_owner) {
    if (none != zones.end()) counts.erase(counts.begin() + static_cast<std::ptrdiff_t>(none->second));
    if (!counts.empty()) largest = std::max(largest, std::ranges::max(counts) - std::ranges::min(counts));
  }
  return largest;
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

bool wants_gpus(const ResourceAmounts& requests) {
  return std::ranges::any_of(requests.scalars, [](const auto& one) { return is_gpu_resource(one.first); });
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

RunOutcome measure_outcome(const std::vector<PodDecision>& pods, const scheduler::Snapshot& snapshot,
                           std::span<const ResourceAmounts> gpu_pods) {
  RunOutcome outcome{figures_of_decisions(pods)};
  auto& figures = outcome.figures;
  for (const auto& figure : kOutcomeFigures) figures.emplace(figure.name, 0);
  ResourceAmounts requested, allocatable;
  for (const auto& [name, node] : snapshot.by_name) {
    const auto share = [node](std::int64_t ResourceAmounts::* amount) {
      return std::llround(percent_of_amount(node->requested.*amount, node->allocatable.*amount));
    };
    outcome.nodes.push_back({node->name, zone_of_node(*node), std::ssize(node->pods),
                             share(&ResourceAmounts::milli_cpu), share(&ResourceAmounts::memory)});
    figures["stranded-gpus"] += static_cast<double>(stranded_on(*node, gpu_pods));
    if (std::ranges::all_of(node->pods, is_tied_to_node)) continue;
    ++figures["nodes"];
    requested.add(node->requested);
    allocatable.add(node->allocatable);
  }
  figures["cpu"] = percent_of_amount(requested.milli_cpu, allocatable.milli_cpu);
  figures["memory"] = percent_of_amount(requested.memory, allocatable.memory);
  figures["skew"] = static_cast<double>(largest_skew(snapshot));
  return outcome;
}

std::string figure_text(const OutcomeFigure& figure, double value, bool has_sign) {
  return fmt::format("{}{}{}{}", has_sign && value > 0 ? "+" : "", to_tenths(value), before_any(" ", figure.unit),
                     figure.unit);
}

bool OutcomeLimit::is_broken(double a, double b) const {
  const double value = is_change ? to_tenths(b - a) : b;
  const double allowed = is_share ? a * bound / kWholeInPercent : bound;
  if (value == allowed) return includes_equal;
  return is_above == (value > allowed);
}

Result<OutcomeLimit> parse_outcome_limit(std::string_view text) {
  OutcomeLimit limit{std::string(text)};
  std::erase_if(limit.text, is_space);
  std::string_view rest = limit.text;
  const std::string_view name = rest.substr(0, rest.find_first_of("<>=!"));
  rest.remove_prefix(name.size());
  std::string known;
  for (const auto& figure : kOutcomeFigures) {
    if (name == figure.name) limit.figure = &figure;
    known += concatenated({before_any(", ", known), figure.name});
  }
  limit.is_above = rest.starts_with('>');
  limit.includes_equal = rest.starts_with(">=") || rest.starts_with("<=");
  if (limit.figure == nullptr) return failure(400, "BadRequest", fmt::format("\"{}\" is none of {}", name, known));
  if ((!limit.is_above && !rest.starts_with('<')) || !read_bound(rest.substr(limit.includes_equal ? 2 : 1), limit)) {
    return failure(
        400, "BadRequest",
        fmt::format("\"{}\" is not a limit like 'pending>+0', 'nodes>+10%' or 'cpu<60'; quote it in a shell", text));
  }
  return limit;
}

}  // namespace kubeloop::simulator
