// Keeps the nodes that are ordered and the repairs that are due, and carries them out through the API server.
#include "features/scheduling/whatif/provider.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "features/scheduling/whatif/other_schedulers.hpp"
#include "features/scheduling/whatif/play.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scheduler/autoscaling/autoscaler.hpp"
#include "scheduler/autoscaling/node_registration.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

// GKE and AKS repair a node that has been NotReady for about this long.
constexpr Duration kRepairDelay = 10min;
constexpr Duration kFargateBootTime = 1min;
constexpr Duration kLongestRegistration = 15min;
constexpr std::int64_t kFargateMilliCpu = 16'000, kFargateMemory = std::int64_t{120} << 30U;  // of its largest pod

// Larger than a real one, so that a DaemonSet that tolerates every taint cannot keep the pod out.
json fargate_node(const std::string& zone) {
  json node = json::parse(R"({"apiVersion": "v1", "kind": "Node",
    "metadata": {"labels": {"eks.amazonaws.com/compute-type": "fargate", "kubernetes.io/os": "linux"}},
    "spec": {"taints": [{"key": "eks.amazonaws.com/compute-type", "value": "fargate", "effect": "NoSchedule"}]},
    "status": {"allocatable": {"cpu": "64", "memory": "256Gi", "ephemeral-storage": "256Gi", "pods": "110"}}})");
  node["status"]["capacity"] = node["status"]["allocatable"];
  move_to_zone(node, zone);
  let_everything_run(node);
  return node;
}

}  // namespace

void Provider::begin(const Env& env, scheduler::Autoscaler* autoscaler) {
  env_ = &env;
  autoscaler_ = autoscaler;
  if (autoscaler != nullptr) autoscaler->is_running = std::bind_front(&Provider::has_running_autoscaler, this);
}

bool Provider::has_running_autoscaler(const scheduler::ScalingPool& pool) const {
  const auto found = programs_.find(pool.karpenter ? ScalingProgram::kKarpenter : ScalingProgram::kClusterAutoscaler);
  return found == programs_.end() ||
         std::ranges::any_of(found->second, [](const Census::Workload* one) { return one->ready > 0; });
}

const scheduler::ScalingPool* Provider::pool_of(const std::string& node) const {
  const auto& nodes = census_.objects("nodes");
  if (!nodes.contains("/" + node)) return nullptr;
  const auto view = nodes.at("/" + node)->view<api::Node>().value();
  const auto pool = std::ranges::find_if(pools_, [&view](const scheduler::ScalingPool& one) { return one.has(*view); });
  return pool == pools_.end() ? nullptr : &*pool;
}

std::string Provider::free_name(const std::string& prefix) {
  for (;;) {
    std::string name = fmt::format("{}-{}", prefix, ++numbers_[prefix]);
    if (!census_.objects("nodes").contains("/" + name) && !census_.is_dead(name)) return name;
  }
}

Provider::Successor Provider::successor_of(const std::string& node, const std::string& prefix) {
  const json model = census_.objects("nodes").at("/" + node)->document();
  const auto own_pool = pool_label_of(model);
  std::vector<const json*> peers;
  for (const auto& [key, other] : census_.objects("nodes")) {
    if (!own_pool.second.empty() && pool_label_of(other->document()) == own_pool) peers.push_back(&other->document());
  }
  std::vector<const json*> registered;
  for (const char* plural : {"csinodes", "resourceslices"}) {
    for (const auto& [key, object] : census_.objects(plural)) registered.push_back(&object->document());
  }
  Successor successor{free_name(prefix), node, cluster_.templates.like(model, peers, registered, {})};
  const auto* pool = pool_of(node);
  successor.boot_time = pool != nullptr ? pool->boot_time : PoolScaling().boot_time;
  for (const Part& label : Part(model)["metadata"]["labels"].items()) {
    if (successor.node_template["metadata"]["labels"].contains(label.key())) continue;
    const std::string note = fmt::format(
        "whether new nodes of {} get the label {}: only some have it, so here they do not", own_pool.second,
        label.key());
    if (std::ranges::count(answer_.notes, note) == 0) answer_.notes.push_back(note);
  }
  return successor;
}

void Provider::boot(Successor successor) {
  if (autoscaler_ != nullptr) autoscaler_->expect_node(successor.name, successor.node_template);
  answer_.added.push_back(successor.name);
  answer_.models[successor.name] = successor.model;
  const Instant due = env_->clock.now() + successor.boot_time;
  orders_.push_back({std::move(successor), due});
}

void Provider::note_failure(const std::string& node) {
  if (pool_of(node) != nullptr) repairs_.emplace(node, env_->clock.now() + kRepairDelay);
}

void Provider::close_zone(const std::string& zone) {
  closed_zones_.insert(zone);
  if (autoscaler_ != nullptr) autoscaler_->close_zone(zone);
}

awaitable<void> Provider::serve(client::ApiClient& client) {
  for (; seen_pods_ < census_.pods().size(); ++seen_pods_) {
    const Census::Pod& pod = census_.pods()[seen_pods_];
    if (pod.workload == nullptr) break;  // the imported pods are not counted yet
    if (const auto program = scaling_program_of(*pod.view)) programs_[*program].insert(pod.workload);
    if (pod.is_unbound && pod.view->spec.schedulerName.str() == kFargateScheduler)
      co_await order_for_fargate(pod, client);
  }
  const auto zones = repairs_.empty() || closed_zones_.empty() ? api::StringMap() : zones_of_present_nodes(census_);
  std::erase_if(repairs_, [&](const auto& one) {
    return zones.contains(one.first) && closed_zones_.contains(zones.at(one.first));
  });
  for (const auto& [node, due] : std::map(repairs_)) {
    if (due <= env_->clock.now()) co_await repair(node, client);
  }
  for (Order& order : std::exchange(orders_, {})) {
    const bool is_finished = co_await advance(order, client);
    if (!is_finished) orders_.push_back(std::move(order));
  }
  if (autoscaler_ != nullptr) autoscaler_->avoids_luck = is_upgrading_ || awaits_repairs();
}

awaitable<void> Provider::repair(std::string node, client::ApiClient& client) {
  repairs_.erase(node);
  const auto* pool = pool_of(node);
  if (pool == nullptr || (pool->karpenter && !has_running_autoscaler(*pool))) co_return;  // it has no node group
  Successor successor = successor_of(node, "replacement");
  const auto gone = co_await client.raw("DELETE", api::kNodes.path("", node), "", "", client::Cause());
  if (!gone) co_return;
  census_.note_removal(std::set{node}, env_->clock.now(), true);
  boot(std::move(successor));
  const std::string note =
      fmt::format("how soon your provider replaces a failed node: here after {}", format_duration(kRepairDelay));
  if (std::ranges::count(answer_.notes, note) == 0) answer_.notes.push_back(note);
}

awaitable<void> Provider::order_for_fargate(const Census::Pod& pod, client::ApiClient& client) {
  const auto requests = scheduler::compute_pod_requests(*pod.view).real;
  if (requests.milli_cpu > kFargateMilliCpu || requests.memory > kFargateMemory || !requests.scalars.empty()) {
    const std::string path = api::kPods.path(pod.view->metadata.namespace_, pod.view->metadata.name, "status");
    const std::string refusal = R"({"status": {"conditions": [{"type": "PodScheduled", "status": "False",
        "message": "Fargate offers at most 16 CPUs and 120Gi of memory, and no GPU"}]}})";
    std::ignore = co_await client.raw("PATCH", path, "application/merge-patch+json", refusal, client::Cause());
    co_return;
  }
  std::set<std::string> zones;
  for (const auto& [node, zone] : zones_of_present_nodes(census_)) {
    if (!closed_zones_.contains(zone)) zones.insert(zone);
  }
  if (zones.empty()) co_return;
  const std::string name = free_name("fargate");
  const std::string& zone = *std::next(zones.begin(), numbers_["fargate"] % std::ssize(zones));
  orders_.push_back({{name, "", fargate_node(zone)}, env_->clock.now() + kFargateBootTime, &pod});
}

awaitable<bool> Provider::advance(Order& order, client::ApiClient& client) {
  if (env_->clock.now() < order.due) co_return false;
  const std::string& name = order.node.name;
  if (!std::exchange(order.is_registered, true)) {
    const auto made = co_await scheduler::register_node(*env_, client, order.node.node_template, name);
    if (!made) answer_.unknowns.push_back("a new node could not be simulated: " + made.error().message());
    co_return !made.has_value();
  }
  const auto& nodes = census_.objects("nodes");
  if (!nodes.contains("/" + name) || !scheduler::is_node_ready(*nodes.at("/" + name)->view<api::Node>().value()))
    co_return env_->clock.now() > order.due + kLongestRegistration;
  if (order.pod == nullptr || !order.pod->is_unbound) co_return true;
  const api::ObjectMeta& pod = order.pod->view->metadata;
  json binding = {{"apiVersion", "v1"}, {"kind", "Binding"}};
  binding["metadata"]["name"] = pod.name;
  binding["target"] = {{"kind", "Node"}, {"name", name}};
  std::ignore =
      co_await client.create(api::kPods, pod.namespace_, binding.dump(), client::Cause(), pod.name, "binding");
  co_return true;
}

}  // namespace kubeloop::simulator
