// Keeps the sums over all nodes up to date, and their peaks and integrals.
#include "features/scheduling/regression/outcome_meter.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>

#include "libs/api/node_rules.hpp"
#include "scheduler/devices/extended_resources.hpp"
#include "scheduler/trial_cluster.hpp"

namespace kubeloop::simulator {
namespace {

using scheduler::NodeInfo;
using scheduler::ResourceAmounts;

constexpr std::size_t kMaxGpuPodSizes = 1000;
constexpr double kSeriesPoints = 200;

double percent_of_amount(std::int64_t part, std::int64_t whole) {
  return whole == 0 ? 0 : to_tenths(kWholeInPercent * static_cast<double>(part) / static_cast<double>(whole));
}

std::string zone_of_node(const NodeInfo& node) {
  const auto zone = node.labels().find("topology.kubernetes.io/zone");
  return zone == node.labels().end() ? "" : zone->second;
}

ResourceAmounts unused_amounts_of(const NodeInfo& node) {
  ResourceAmounts unused = node.allocatable;
  unused.subtract(node.requested);
  return unused;
}

// The free GPUs of a node, of the sorts that some pod wants but for which none of those pods has room there.
std::int64_t stranded_among(const ResourceAmounts& unused, std::span<const ResourceAmounts> gpu_pods) {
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

// The same for all GPUs that DRA devices provide. They change with claims and slices, so no node keeps their count.
std::int64_t stranded_device_gpus(const scheduler::Cache& cache, std::span<const ResourceAmounts> gpu_pods) {
  std::set<std::string> resources;
  for (const auto& pod : gpu_pods) {
    for (const auto& [name, amount] : pod.scalars) {
      if (is_gpu_resource(name) && cache.objects().devices.class_of_resource(name) != nullptr) resources.insert(name);
    }
  }
  if (resources.empty()) return 0;
  std::int64_t stranded = 0;
  for (const auto& [name, node] : cache.nodes()) {
    if (!node->node) continue;
    ResourceAmounts unused = unused_amounts_of(*node), by_devices;
    for (const auto& resource : resources) {
      if (node->allocatable.scalar(resource) > 0) continue;
      const auto usage = scheduler::device_usage(resource, *node->node, cache.objects());
      // The requests are subtracted already, and the devices that they hold are among the used ones.
      by_devices.scalars.emplace_back(resource, usage.capacity - usage.used + node->requested.scalar(resource));
    }
    stranded -= stranded_among(unused, gpu_pods);  // those of device plugins
    unused.add(by_devices);
    stranded += stranded_among(unused, gpu_pods);
  }
  return stranded;
}

bool wants_gpus(const ResourceAmounts& requests) {
  return std::ranges::any_of(requests.scalars, [](const auto& one) { return is_gpu_resource(one.first); });
}

// Of the present placement: the replicas that are not alone, and what the nodes that take any pod have left.
std::map<std::string, double> figures_of_placement(const scheduler::Cache& cache) {
  constexpr double kMilli = 1000, kGibi = 1 << 30;
  std::map<std::string, double> figures = {
      {"same-node", 0}, {"same-zone", 0}, {"largest-cpu", 0}, {"largest-memory", 0}};
  std::map<std::string, std::unordered_map<std::string_view, int>> zones;  // their pods, by the uid of the owner
  const auto count_shared = [&figures](const char* figure, const auto& by_owner) {
    for (const auto& [owner, pods] : by_owner) figures[figure] += pods > 1 ? pods : 0;
  };
  double open = 0, sum = 0, squares = 0;
  for (const auto& [name, node] : cache.nodes()) {
    if (!node->node) continue;
    std::unordered_map<std::string_view, int> here;
    for (const auto& pod : node->pods) {
      const auto* owner = api::controller_of(pod->pod->metadata);
      if (owner != nullptr && !scheduler::is_tied_to_node(*pod->pod)) ++here[owner->uid];
    }
    count_shared("same-node", here);
    if (const std::string zone = zone_of_node(*node); !zone.empty()) {
      for (const auto& [owner, pods] : here) zones[zone][owner] += pods;
    }
    if (node->is_cordoned || api::find_untolerated(node->node->spec.taints, {}) != nullptr) continue;
    const double share = std::max(percent_of_amount(node->requested.milli_cpu, node->allocatable.milli_cpu),
                                  percent_of_amount(node->requested.memory, node->allocatable.memory));
    open += 1;
    sum += share;
    squares += share * share;
    if (std::ssize(node->pods) >= node->allocatable.pods) continue;
    const ResourceAmounts unused = unused_amounts_of(*node);
    figures["largest-cpu"] = std::max(figures["largest-cpu"], static_cast<double>(unused.milli_cpu) / kMilli);
    figures["largest-memory"] =
        std::max(figures["largest-memory"], to_thousandths(static_cast<double>(unused.memory) / kGibi));
  }
  for (const auto& [zone, by_owner] : zones) count_shared("same-zone", by_owner);
  figures["imbalance"] =
      open == 0 ? 0 : to_tenths(std::sqrt(std::max((squares / open) - std::pow(sum / open, 2), 0.0)));
  return figures;
}

// Points that lie close together become their peak, followed by the last of them.
std::vector<RunOutcome::Point> thinned_series(const std::vector<RunOutcome::Point>& all) {
  std::vector<RunOutcome::Point> kept;
  for (auto next = all.begin(); next != all.end();) {
    RunOutcome::Point peak = *next;
    for (; next != all.end() && next->front() <= peak.front() + (all.back().front() / kSeriesPoints); ++next) {
      for (std::size_t i = 1; i < peak.size(); ++i) peak.at(i) = std::max(peak.at(i), next->at(i));
    }
    kept.push_back(peak);
    if (peak != *(next - 1)) kept.push_back(*(next - 1));
  }
  for (auto& point : kept) point.front() = to_tenths(point.front());
  return kept;
}

}  // namespace

double fullness_for(const scheduler::PodInfo& pod, const NodeInfo& node) {
  if (gpus_in(pod.requests.real) > 0) return percent_of_amount(gpus_in(node.requested), gpus_in(node.allocatable));
  return std::max(percent_of_amount(node.requested.milli_cpu, node.allocatable.milli_cpu),
                  percent_of_amount(node.requested.memory, node.allocatable.memory));
}

void OutcomeMeter::note_attempt(const scheduler::PodInfo& pod, bool is_placed, Instant now) {
  groups_.note_waiting(pod);
  is_placed ? end_wait(pod.uid(), now) : void(waiting_.emplace(pod.uid(), now));
  const auto& annotations = pod.pod->metadata.annotations;
  is_period = is_period || annotations.contains(kArrivesAnnotation) || annotations.contains(kLeavesAnnotation);
  if (const auto* owner = api::controller_of(pod.pod->metadata); owner != nullptr && !has_tried_replicas_)
    has_tried_replicas_ = first_tried_.emplace(owner->uid, pod.uid()).first->second != pod.uid();
  const auto& requests = pod.requests.real;
  if (!wants_gpus(requests) || gpu_pods_.size() == kMaxGpuPodSizes || std::ranges::count(gpu_pods_, requests) > 0)
    return;
  gpu_pods_.push_back(requests);
  has_new_gpu_pod_ = true;
}

void OutcomeMeter::end_wait(const std::string& uid, Instant now) {
  groups_.end_wait(uid);
  const auto since = waiting_.extract(uid);
  if (!since) return;
  const double seconds = std::chrono::duration<double>(now - since.mapped()).count();
  raise("wait", seconds);
  sums_["wait"] += seconds;
}

void OutcomeMeter::count(const SeenNode& node, int sign) {
  for (const auto part : {&Use::nodes, &Use::stranded, &Use::cpu, &Use::all_cpu, &Use::memory, &Use::all_memory,
                          &Use::gpus, &Use::all_gpus})
    use_.*part += sign * node.use.*part;
  for (const auto& pod : node.pods) groups_.count_placed(*pod, sign);
  if (node.zone.empty()) return;
  zones_[node.zone] += sign;
  if (zones_[node.zone] == 0) zones_.erase(node.zone);
  for (const auto& pod : node.pods) {
    const auto* owner = api::controller_of(pod->pod->metadata);
    if (owner == nullptr || scheduler::is_tied_to_node(*pod->pod)) continue;
    ByZone& pods = by_owner_[owner->uid];
    pods[node.zone] += sign;
    changed_owners_.insert(&pods);
  }
}

void OutcomeMeter::look_at(const NodeInfo& node, SeenNode& seen) {
  if (seen.node == node.node && seen.pods == node.pods && !has_new_gpu_pod_) return;
  count(seen, -1);
  seen = {node.node, node.pods};
  if (!node.node) return count(seen, 1);
  seen.zone = zone_of_node(node);
  if (!std::ranges::all_of(node.pods, [](const auto& pod) { return scheduler::is_tied_to_node(*pod->pod); }))
    seen.use = {
        1, 0, node.requested.milli_cpu, node.allocatable.milli_cpu, node.requested.memory, node.allocatable.memory};
  seen.use.all_gpus = gpus_in(node.allocatable);
  seen.use.gpus = std::min(gpus_in(node.requested), seen.use.all_gpus);  // the rest are DRA devices
  seen.use.stranded = stranded_among(unused_amounts_of(node), gpu_pods_);
  count(seen, 1);
}

// Between the fullest and the emptiest zone.
double OutcomeMeter::skew_of(const ByZone& pods) const {
  std::int64_t most = 0, fewest = INT64_MAX;
  for (const auto& [zone, nodes] : zones_) {
    const std::int64_t here = pods.contains(zone) ? pods.at(zone) : 0;
    most = std::max(most, here);
    fewest = std::min(fewest, here);
  }
  return static_cast<double>(std::max<std::int64_t>(most - fewest, 0));
}

void OutcomeMeter::sample(const scheduler::Cache& cache, Instant now) {
  const double second = std::chrono::duration<double>(now - Instant()).count();
  const double lasted = series_.empty() ? 0 : second - series_.back().front();
  for (const auto& [name, amount] : {std::pair("nodes", use_.nodes),
                                     {"cpu", use_.cpu},
                                     {"all cpu", use_.all_cpu},
                                     {"memory", use_.memory},
                                     {"all memory", use_.all_memory},
                                     {"gpus", std::max<std::int64_t>(use_.gpus - partial_.gpus, 0)},
                                     {"all gpus", use_.all_gpus}})
    sums_[name] += lasted * static_cast<double>(amount);
  const ByZone zones = zones_;
  auto seen = nodes_.begin();
  for (auto node = cache.nodes().begin(); node != cache.nodes().end() || seen != nodes_.end();) {
    if (node == cache.nodes().end() || (seen != nodes_.end() && seen->first < node->first)) {
      count(seen->second, -1);
      seen = nodes_.erase(seen);
      continue;
    }
    seen = nodes_.try_emplace(seen, node->first);
    look_at(*(node++)->second, (seen++)->second);
  }
  has_new_gpu_pod_ = false;
  if (!std::ranges::equal(std::views::keys(zones), std::views::keys(zones_))) {
    for (const auto& [owner, pods] : by_owner_) changed_owners_.insert(&pods);
  }
  for (const auto* pods : std::exchange(changed_owners_, {})) raise("skew", skew_of(*pods));
  series_.push_back({second, static_cast<double>(use_.nodes), static_cast<double>(waiting_.size()),
                     percent_of_amount(use_.cpu, use_.all_cpu)});
  raise("nodes-peak", series_.back()[1]);
  raise("pending-peak", series_.back()[2]);
  raise("cpu-peak", series_.back()[3]);
  raise("memory-peak", percent_of_amount(use_.memory, use_.all_memory));
  partial_ = groups_.partial();
  ever_partial_.insert(partial_.groups.begin(), partial_.groups.end());
  stranded_ = use_.stranded + stranded_device_gpus(cache, gpu_pods_) + partial_.gpus;
  raise("stranded-gpus", static_cast<double>(stranded_));
}

void OutcomeMeter::add_gpu_and_group_figures(double length, RunOutcome& outcome) {
  auto& figures = outcome.figures;
  if (length > 0 && sums_["all gpus"] > 0) {
    figures["gpu"] = to_tenths(kWholeInPercent * sums_["gpus"] / sums_["all gpus"]);
  } else if (use_.all_gpus > 0) {
    figures["gpu"] = percent_of_amount(std::max<std::int64_t>(use_.gpus - partial_.gpus, 0), use_.all_gpus);
  }
  if (groups_.is_empty()) return;
  figures["partial-groups"] = static_cast<double>(length > 0 ? ever_partial_.size() : partial_.groups.size());
}

// A figure that no scheduler could change on this input must not pass a limit.
void OutcomeMeter::drop_idle_figures(const scheduler::Cache& cache, RunOutcome& outcome) const {
  const auto has_tried_sibling = [this](const scheduler::PodInfoPtr& pod) {
    const auto* owner = api::controller_of(pod->pod->metadata);
    const auto tried = owner == nullptr ? first_tried_.end() : first_tried_.find(owner->uid);
    return tried != first_tried_.end() && tried->second != pod->uid();
  };
  const bool has_replicas = has_tried_replicas_ || std::ranges::any_of(cache.nodes(), [&](const auto& node) {
                              return std::ranges::any_of(node.second->pods, has_tried_sibling);
                            });
  if (!has_replicas) outcome.figures.erase("same-node");
  if (!has_replicas || zones_.size() < 2) {
    for (const char* name : {"skew", "same-zone"}) outcome.figures.erase(name);
  }
  if (gpu_pods_.empty() && groups_.is_empty()) outcome.figures.erase("stranded-gpus");
  if (outcome.series.empty()) outcome.figures.erase("wait");
}

RunOutcome OutcomeMeter::finish(const scheduler::Cache& cache, Instant now, const std::vector<PodDecision>& pods) {
  sample(cache, now);
  while (!waiting_.empty()) end_wait(std::string(waiting_.begin()->first), now);
  RunOutcome outcome{.figures = figures_of_decisions(pods), .is_period = is_period};
  for (const auto& [name, node] : cache.nodes()) {
    if (!node->node) continue;
    outcome.nodes.push_back({name, zone_of_node(*node), std::ssize(node->pods),
                             std::llround(percent_of_amount(node->requested.milli_cpu, node->allocatable.milli_cpu)),
                             std::llround(percent_of_amount(node->requested.memory, node->allocatable.memory))});
  }
  auto& figures = outcome.figures;
  figures.insert({{"nodes", use_.nodes},
                  {"cpu", percent_of_amount(use_.cpu, use_.all_cpu)},
                  {"memory", percent_of_amount(use_.memory, use_.all_memory)},
                  {"stranded-gpus", stranded_},
                  {"skew", 0}});
  for (const auto& [owner, its] : by_owner_) figures["skew"] = std::max(figures["skew"], skew_of(its));
  const double length = series_.back().front();
  add_gpu_and_group_figures(outcome.is_period ? length : 0, outcome);
  if (length == 0) {
    figures.merge(figures_of_placement(cache));
    drop_idle_figures(cache, outcome);
    return outcome;
  }
  outcome.series = thinned_series(series_);
  figures["wait"] = peaks_["wait"];
  if (outcome.is_period) {
    for (const auto& [name, peak] : peaks_) figures[name] = peak;
    figures["nodes"] = peaks_["nodes-peak"];
    for (const std::string name : {"cpu", "memory"}) {
      if (sums_["all " + name] > 0) figures[name] = kWholeInPercent * sums_[name] / sums_["all " + name];
    }
  }
  figures.insert(peaks_.begin(), peaks_.end());
  figures["wait-average"] = sums_["wait"] / std::max(static_cast<double>(pods.size()), 1.0);
  for (auto& [name, value] : figures) value = to_tenths(value);
  figures.merge(figures_of_placement(cache));
  figures["nodes-average"] = to_thousandths(sums_["nodes"] / length);
  figures["node-hours"] = to_thousandths(std::chrono::duration<double>(sums_["nodes"]) / 1h);
  drop_idle_figures(cache, outcome);
  return outcome;
}

}  // namespace kubeloop::simulator
