// The loop of the autoscaler, and its writes: Nodes, taints, evictions and Events.
#include "scheduler/autoscaling/autoscaler.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/base/ticks.hpp"
#include "scheduler/autoscaling/karpenter.hpp"
#include "scheduler/autoscaling/node_registration.hpp"

namespace kubeloop::scheduler {
namespace {

// The defaults of Cluster Autoscaler.
constexpr Duration kScanInterval = 10s;
constexpr Duration kNewPodDelay = 2s;  // more pods are likely to follow
constexpr Duration kMaxProvisionTime = 15min;
constexpr Duration kUnneededTime = 10min, kDelayAfterAdd = 10min;
constexpr Duration kMaxEvictionTime = 2min, kMaxTerminationTime = 10min;
constexpr std::size_t kMaxLeavingNodes = 10;
constexpr std::int64_t kHarmlessUnreadyNodes = 3, kMaxUnreadyPercent = 45;

bool wants_new_node(const api::Pod& pod) {
  const auto* tried = api::find_condition(pod.status.conditions, "PodScheduled");
  return pod.spec.nodeName.empty() && tried != nullptr && tried->reason == "Unschedulable" &&
         pod.metadata.deletionTimestamp.empty() && pod.spec.priority.value_or(0) >= kExpendableBelow &&
         !is_tied_to_node(pod);
}

bool has_startup_taint(const api::Node& node) {
  return std::ranges::any_of(node.spec.taints, is_startup_taint, &api::Taint::key);
}

// What the scale-up assumes about the real autoscaler; "" if nothing.
std::string guess_of(const ScaleUp& up) {
  const std::string& pool = up.group->pool->name;
  if (up.group->is_imagined)
    return fmt::format("it needs a machine type or a zone that Karpenter's pool {} does not show in the dump", pool);
  if (up.lucky.empty()) return "";
  return fmt::format("it needs a node in a certain zone, but the cloud picks the zone for {}; use one pool per zone",
                     pool);
}

// The name of a pool in a dump may be any label value.
std::string node_name_in(const std::string& pool, Rng& rng) {
  constexpr std::size_t kLongestPrefix = 57, kSuffix = 5;
  std::string prefix = to_lower(pool.substr(0, kLongestPrefix));
  std::ranges::replace_if(prefix, [](char c) { return c == '_' || c == '.'; }, '-');
  return prefix + "-" + rng.word(kSuffix, "bcdfghjklmnpqrstvwxz2456789");
}

api::Reason reason_of_scale_up(const std::vector<ScaleUp>& options) {
  const ScaleUp& best = options.front();
  const ScalingPool& pool = *best.group->pool;
  std::set<std::string> lower, looser;
  for (const auto& other : options) {
    const ScalingPool& rival = *other.group->pool;
    if (rival.priority < pool.priority) lower.insert(rival.name);
    if (rival.priority == pool.priority && other.waste > best.waste && &rival != &pool) looser.insert(rival.name);
  }
  return api::Reason("pods-need-nodes")
      .with("pods", std::ssize(best.pods))
      .with("nodes", best.nodes)
      .with("pool", pool.name)
      .with("boot", format_duration(pool.boot_time))
      .with("lower", fmt::format("{}", fmt::join(lower, ", ")))
      .with("looser", fmt::format("{}", fmt::join(looser, ", ")));
}

}  // namespace

Autoscaler::Autoscaler(const Env& env, const client::ApiClient& client, TaskGroup& tasks, const Cache& cache,
                       const std::vector<Profile>& profiles, client::Informer<api::Pod>& pods,
                       client::Informer<api::Node>& nodes, std::vector<ScalingPool> pools)
    : env_(env.child("cluster-autoscaler")),
      client_(client.as({.actor = "scheduler/cluster-autoscaler"})),
      tasks_(tasks),
      cache_(cache),
      profiles_(profiles),
      pools_(std::move(pools)),
      daemon_sets_(env_, client_, api::kDaemonSets, client::ListOptions()),
      events_(env_.child("events"), tasks, client_, "cluster-autoscaler", "") {
  daemon_sets_.add_handler([this](const auto&, const auto&, std::uint64_t) { note_change(); });
  nodes.add_handler(
      [this](const auto& before, const auto& after, std::uint64_t) { inputs_.note_node(before.get(), after.get()); });
  pods.add_handler([this](const auto& before, const auto& after, std::uint64_t) {
    inputs_.note_pod(after.get());
    const std::string key = client::key_of(after ? *after : *before);
    if (after && wants_new_node(*after)) {
      pending_[key] = after;
    } else if (pending_.erase(key) > 0) {
      refusals_.erase(key);
    }
  });
}

awaitable<void> Autoscaler::run() {
  tasks_.spawn("daemon sets", daemon_sets_.run());
  co_await daemon_sets_.wait_until_synced();
  const auto until = [this] {
    const WallTime* deadline = inputs_.next_deadline();
    return deadline != nullptr ? env_.clock.now() + (*deadline - env_.clock.wall()) : Instant::max();
  };
  IdleTicks ticks(env_.clock, kScanInterval, [this] { return coming_.empty() && unneeded_.empty() && !needs_scan(); },
                  {.until = until});
  for (;;) {
    co_await ticks.sleep();
    const auto no_longer_awaited = std::erase_if(coming_, [this](const auto& one) {
      const auto found = cache_.nodes().find(one.first);
      const bool has_come = found != cache_.nodes().end() && found->second->node && is_node_ready(*found->second->node);
      return (has_come && !has_startup_taint(*found->second->node)) ||
             env_.clock.now() - one.second.asked_at > kMaxProvisionTime;
    });
    if (no_longer_awaited > 0 || needs_scan()) scan();
    scale_down();
  }
}

std::vector<bool> Autoscaler::switches() const {
  std::vector<bool> all;
  if (pending_.empty()) return all;
  all.push_back(avoids_luck);
  for (const auto& pool : pools_) all.push_back(runs(pool));
  return all;
}

bool Autoscaler::needs_scan() const {
  return inputs_.have_changed(cache_, env_.clock.wall()) || switches() != scanned_switches_;
}

void Autoscaler::scan() {
  inputs_.note_scan(cache_, env_.clock.wall());
  scanned_switches_ = switches();
  end_startups();
  if (!pending_.empty() && is_cluster_healthy()) scale_up();
  end_failed_drains();
  unneeded_ = find_unneeded_nodes(cache_, profiles_, pools_, env_.clock.wall());
}

bool Autoscaler::is_cluster_healthy() const {
  const auto unready = std::ranges::count_if(cache_.nodes(), [this](const auto& one) {
    return one.second->node && !is_node_ready(*one.second->node) && !coming_.contains(one.first);
  });
  return unready <= kHarmlessUnreadyNodes || unready * 100 <= kMaxUnreadyPercent * std::ssize(cache_.nodes());
}

// Stands in for the agent, such as a network plugin, that removes these taints once it runs on the node.
void Autoscaler::end_startups() {
  for (const auto& [name, info] : cache_.nodes()) {
    if (!info->node || !has_startup_taint(*info->node) || !is_node_ready(*info->node)) continue;
    const auto has_it = [&node = *info->node](const ScalingPool& pool) { return pool.has(node); };
    if (std::ranges::any_of(pools_, has_it)) tasks_.spawn("startup", remove_startup_taints(name));
  }
}

awaitable<void> Autoscaler::remove_startup_taints(std::string name) {
  note_change();  // if this fails, the next scan tries again
  const auto text = co_await client_.get(api::kNodes, "", name, client::Cause());
  if (!text) co_return;
  nlohmann::json node = nlohmann::json::parse(*text);
  nlohmann::json taints = nlohmann::json::array();
  for (const auto& taint : node["spec"]["taints"]) {
    if (!is_startup_taint(taint.value("key", ""))) taints.push_back(taint);
  }
  node["spec"]["taints"] = std::move(taints);
  std::ignore = co_await client_.update(api::kNodes, "", name, node.dump(), client::Cause());
}

Autoscaler::PoolUsage Autoscaler::usage_of(const ScalingPool& pool) const {
  PoolUsage usage;
  const auto count = [&](const api::Node& node) {
    if (!pool.has(node)) return;
    ++usage.size;
    ++usage.by_zone[zone_label_of(node)];
    if (!pool.karpenter) return;
    for (const auto& [resource, amount] : counted_capacity(node)) usage.capacity[resource] += amount;
  };
  for (const auto& [name, node] : cache_.nodes()) {
    if (node->node && !coming_.contains(name)) count(*node->node);
  }
  for (const auto& [name, one] : coming_) count(one.group.node);
  return usage;
}

NodeGroup Autoscaler::group_of(const nlohmann::json& node_template) const {
  NodeGroup group;
  group.manifest = node_template;
  group.node = api::view_of<api::Node>(node_template);
  std::erase_if(group.node.spec.taints, [](const api::Taint& taint) { return is_startup_taint(taint.key); });
  for (const auto& [key, set] : daemon_sets_.objects()) {
    if (auto pod = daemon_pod_on(*set, group.node)) group.daemons.push_back(std::move(pod));
  }
  return group;
}

void Autoscaler::add_group(std::vector<NodeGroup>& groups, const ScalingPool& pool, const PoolUsage& usage,
                           NodeGroup group) const {
  const std::string zone = zone_label_of(group.node);
  if (closed_zones_.contains(zone)) return;
  group.pool = &pool;
  group.room = pool.max - usage.size;
  group.in_zone = usage.by_zone.contains(zone) ? usage.by_zone.at(zone) : 0;
  if (pool.karpenter && group.room > 0) {
    group.room = room_within_limits(*pool.karpenter, usage.capacity, group.node, group.room);
    group.is_at_limit = group.room == 0;
  }
  groups.push_back(std::move(group));
}

std::vector<NodeGroup> Autoscaler::node_groups() const {
  std::vector<NodeGroup> groups;
  for (const auto& pool : pools_) {
    if (!runs(pool)) continue;
    const PoolUsage usage = usage_of(pool);
    for (const auto& manifest : pool.templates) add_group(groups, pool, usage, group_of(manifest));
  }
  return groups;
}

// Karpenter chooses from all machine types of its cloud. So for each refused pod, assume one that is just right.
std::vector<NodeGroup> Autoscaler::imagined_groups(const ScaleUpPlan& failed) const {
  std::vector<NodeGroup> groups;
  for (const auto& pool : pools_) {
    if (!pool.karpenter || !runs(pool)) continue;
    const PoolUsage usage = usage_of(pool);
    std::set<nlohmann::json> seen;
    for (const auto& [pod, why] : failed.refused) {
      for (const auto& blank : pool.karpenter->blanks) {
        auto node = with_wanted_labels(*pool.karpenter, blank, *pod->pod);
        if (!node) continue;
        std::vector<PodInfoPtr> pods = group_of(*node).daemons;
        pods.push_back(pod);
        fit_size_to(*node, pods);
        if (seen.insert(*node).second) add_group(groups, pool, usage, group_of(*node));
      }
    }
  }
  for (NodeGroup& group : groups) group.is_imagined = true;
  return groups;
}

ScaleUpPlan Autoscaler::plan(TrialCluster& trial, std::vector<PodInfoPtr> pods, std::vector<NodeGroup>& groups) const {
  groups = node_groups();
  ScaleUpPlan known = plan_scale_up(trial, groups, std::move(pods));
  if (avoids_luck) std::erase_if(known.options, [](const ScaleUp& up) { return !up.lucky.empty(); });
  if (!known.options.empty()) return known;
  groups = imagined_groups(known);
  if (groups.empty()) return known;
  std::vector<PodInfoPtr> refused;
  refused.reserve(known.refused.size());
  for (const auto& [pod, why] : known.refused) refused.push_back(pod);
  return plan_scale_up(trial, groups, std::move(refused));
}

std::pair<const ScalingPool*, std::string> Autoscaler::pool_for(const PodInfoPtr& pod) const {
  if (pod->priority < kExpendableBelow || !is_cluster_healthy()) return {};
  const auto copy = copy_for_scaling(cache_);
  TrialCluster trial(*copy, profiles_);
  std::vector<NodeGroup> groups;
  const auto options = plan(trial, {pod}, groups).options;
  if (options.empty()) return {};
  return {options.front().group->pool, guess_of(options.front())};
}

void Autoscaler::expect_node(const std::string& name, const nlohmann::json& node_template) {
  coming_[name] = {group_of(node_template), env_.clock.now()};
  note_change();
}

void Autoscaler::scale_up() {
  const auto is_new = [now = env_.clock.wall()](const auto& one) {
    return now - api::parse_time(one.second->metadata.creationTimestamp).value_or(WallTime()) < kNewPodDelay;
  };
  if (std::ranges::all_of(pending_, is_new)) return note_change();  // they are older at the next scan
  const auto copy = copy_for_scaling(cache_);
  TrialCluster trial(*copy, profiles_);
  for (const auto& [name, one] : coming_) {
    if (copy->nodes().contains(name)) remove_trial_node(*copy, name);
    add_trial_node(*copy, one.group.node, name, one.group.daemons);
  }
  std::vector<PodInfoPtr> pods;
  for (const auto& [key, pod] : pending_) {
    if (copy->find_pod(pod->metadata.uid)) continue;  // it is being bound
    const std::string& nominated = pod->status.nominatedNodeName;
    nominated.empty() ? pods.push_back(make_pod_info(pod)) : trial.place(PodInfo(pod), nominated);
  }
  std::vector<NodeGroup> groups;
  const ScaleUpPlan best = plan(trial, std::move(pods), groups);
  const bool is_down = !std::ranges::all_of(pools_, [this](const ScalingPool& pool) { return runs(pool); });
  for (auto [pod, why] : best.refused) {
    if (is_down) why.insert(0, why.empty() ? "the autoscaler has no Ready pod" : "an autoscaler has no Ready pod, ");
    if (std::exchange(refusals_[pod->key], why) != why)
      record(pod->pod->metadata, "NotTriggerScaleUp", "pod didn't trigger scale-up: " + why);
  }
  if (!best.options.empty()) begin_scale_up(best.options);
}

void Autoscaler::begin_scale_up(const std::vector<ScaleUp>& options) {
  const ScaleUp& best = options.front();
  const ScalingPool& pool = *best.group->pool;
  const int size = usage_of(pool).size;
  const std::string message =
      fmt::format("pod triggered scale-up: [{{{} {}->{} (max: {})}}]", pool.name, size, size + best.nodes, pool.max);
  for (const auto& pod : best.pods) record(pod->pod->metadata, "TriggeredScaleUp", message);
  for (const auto& pod : best.group->is_imagined ? best.pods : best.lucky) guesses_[pod->uid()] = guess_of(best);
  scaled_up_at_ = env_.clock.now();
  note_change();
  for (int i = 0; i < best.nodes; ++i) {
    const std::string name = node_name_in(pool.name, env_.rng);
    coming_[name] = {*best.group, env_.clock.now()};
    tasks_.spawn("boot", boot(name, reason_of_scale_up(options)));
  }
}

awaitable<void> Autoscaler::boot(std::string name, api::Reason reason) {
  const NodeGroup group = coming_.at(name).group;
  co_await sleep_for(env_, group.pool->boot_time);
  nlohmann::json node = group.manifest;
  node["metadata"]["annotations"][kAddedToAnnotation] = group.pool->name;
  const auto created = co_await register_node(env_, client_.because(std::move(reason)), std::move(node), name);
  if (created) co_return;
  env_.log.warning("the node {} was not added: {}", name, created.error().message());
  coming_.erase(name);
  note_change();
}

void Autoscaler::end_failed_drains() {
  for (const auto& [name, node] : cache_.nodes()) {
    if (!node->node || !is_to_be_deleted(*node->node) || leaving_.contains(name)) continue;
    // Its drain has failed, or was an earlier process's.
    const auto shrinks = [&node](const ScalingPool& pool) { return pool.min < pool.max && pool.has(*node->node); };
    if (std::ranges::any_of(pools_, shrinks)) tasks_.spawn("untaint", untaint(name));
  }
}

void Autoscaler::scale_down() {
  const Instant now = env_.clock.now();
  const auto before = std::exchange(unneeded_since_, {});
  for (const auto& one : unneeded_) {
    const std::string& name = one.node->metadata.name;
    if (leaving_.contains(name)) continue;
    const Instant since = unneeded_since_[name] = before.contains(name) ? before.at(name) : now;
    const bool is_due = now - since >= kUnneededTime && (!scaled_up_at_ || now - *scaled_up_at_ >= kDelayAfterAdd);
    const bool is_draining = std::ranges::any_of(std::views::values(leaving_), std::identity());
    if (!is_due || leaving_.size() >= kMaxLeavingNodes || (is_draining && !one.pods.empty())) continue;
    leaving_[name] = !one.pods.empty();
    tasks_.spawn("scale down", remove(one));
  }
}

awaitable<void> Autoscaler::untaint(std::string name) {
  note_change();  // if this fails, the next scan tries again
  std::ignore = co_await set_taint(client_, std::move(name), false);
}

awaitable<void> Autoscaler::remove(UnneededNode unneeded) {
  const api::ObjectMeta& node = unneeded.node->metadata;
  client::ApiClient client = client_.because(api::Reason("node-unneeded").with("percent", unneeded.percent));
  const auto tainted = co_await set_taint(client, node.name, true);
  bool goes = tainted.has_value();
  for (const auto& pod : unneeded.pods) {
    if (goes) goes = co_await evict(client_.because(api::Reason("node-leaves").with("node", node.name)), pod);
  }
  const auto has_pods = [&] {
    const auto found = cache_.nodes().find(node.name);
    const auto must_go = [](const PodInfoPtr& pod) {
      return !is_tied_to_node(*pod->pod) && pod->priority >= kExpendableBelow;
    };
    return found != cache_.nodes().end() && std::ranges::any_of(found->second->pods, must_go);
  };
  const Instant deadline = env_.clock.now() + kMaxTerminationTime;
  while (goes && has_pods() && env_.clock.now() < deadline) co_await sleep_for(env_, 1s);
  if (goes && !has_pods()) {
    std::ignore = co_await client.remove(api::kNodes, "", node.name, client::DeleteOptions(node.uid).json(), 0);
    co_await sleep_for(env_, 1s);  // until the cache knows
  }
  leaving_.erase(node.name);
  note_change();
}

awaitable<bool> Autoscaler::evict(client::ApiClient client, PodInfoPtr pod) {
  const api::ObjectMeta& metadata = pod->pod->metadata;
  nlohmann::json eviction = {{"apiVersion", "policy/v1"}, {"kind", "Eviction"}};
  eviction["metadata"]["name"] = metadata.name;
  eviction["deleteOptions"]["preconditions"]["uid"] = metadata.uid;
  record(metadata, "ScaleDown", "deleting pod for node scale down");
  for (const Instant deadline = env_.clock.now() + kMaxEvictionTime; env_.clock.now() < deadline;) {
    const auto done = co_await client.create(api::kPods, metadata.namespace_, eviction.dump(), client::Cause(),
                                             metadata.name, "eviction");
    if (done || client::is_gone(done.error())) co_return true;
    co_await sleep_for(env_, kScanInterval);
  }
  co_return false;
}

awaitable<Result<std::string>> Autoscaler::set_taint(client::ApiClient client, std::string name, bool is_wanted) {
  const auto text = co_await client.get(api::kNodes, "", name, client::Cause());
  if (!text) co_return text;
  nlohmann::json node = nlohmann::json::parse(*text), taints = nlohmann::json::array();
  for (const auto& taint : node["spec"]["taints"]) {
    if (taint["key"] != kToBeDeletedTaint) taints.push_back(taint);
  }
  if (is_wanted) taints.push_back({{"key", kToBeDeletedTaint}, {"effect", "NoSchedule"}});
  node["spec"]["taints"] = std::move(taints);
  co_return co_await client.update(api::kNodes, "", name, node.dump(), client::Cause());
}

void Autoscaler::record(const api::ObjectMeta& about, const char* reason, const std::string& message) {
  events_.event({"Pod", about.namespace_, about.name, about.uid, "v1"}, "Normal", reason, message, client::Cause());
}

}  // namespace kubeloop::scheduler
