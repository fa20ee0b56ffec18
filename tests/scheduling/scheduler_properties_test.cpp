// Tests what must hold for the running scheduler in any cluster. Random pods arrive, nodes and labels change, writes
// fail, the scheduler is restarted, and tasks run in shuffled order. The rules of `sched check` judge the outcome.
#include <fmt/core.h>

#include "features/scheduling/rules/legal_binding.hpp"
#include "tests/scheduler/live_cluster.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::scheduler {
namespace {

using simulator::BindingStage;
using simulator::HeldObjects;
using simulator::HeldPod;
using simulator::HeldPodPtr;

// The last three are about the pods with another label in the domains of a key.
enum class WalkRule : std::uint8_t { kNone, kZoneA, kHostPort, kAntiAffinity, kAffinity, kSpread };

bool minds_other_pods(const api::Pod& pod) {
  return pod.spec.affinity.has_value() || !pod.spec.topologySpreadConstraints.empty();
}

bool fits_on_held_node(const HeldObjects& held, const HeldPod& pod, const std::string& node) {
  return objections_to(held, pod, node, BindingStage::kDecided).empty();
}

// Goes from one quiet state to the next, each time by one random change.
class RandomWalk {
 public:
  int bindings = 0, evictions = 0, wake_ups = 0;

  explicit RandomWalk(std::uint64_t seed) : rng_(seed), cluster_(seed) {
    cluster_.tasks.spawn("store", follow_store());
    for (int i = 0; i < 3; ++i) add_node();
    cluster_.restart_scheduler();
    cluster_.run_for(1s);
  }

  void step() {
    round_ = {.before = held_.pods()};
    cluster_.has_faults = rng_.below(2) == 0;
    change_something();
    cluster_.run_for(std::chrono::milliseconds(rng_.below(200)));
    if (cluster_.has_faults && rng_.below(5) == 0) cluster_.restart_scheduler();
    cluster_.run_for(3s);
    cluster_.has_faults = false;
    do {
      cluster_.run_for(15s);
    } while (end_one_victim());
    check_quiet_state();
  }

 private:
  struct Round {
    HeldObjects::Pods before, bound, victims;
    std::set<std::string> nominees;
    bool did_all_fit = true;
  };

  std::string letter() { return std::string(1, "abc"[rng_.below(3)]); }
  auto& any_of(auto& map) { return *std::next(map.begin(), rng_.below(map.size())); }
  static json labelled(const char* key, const std::string& value) {
    return {{"metadata", {{"labels", {{key, value}}}}}};
  }

  void add_node() { cluster_.create(fmt::format("nodes/n{}", ++names_), labelled("zone", letter())); }

  void add_pod() {
    const auto rule = static_cast<WalkRule>(rng_.below(6));
    const std::string app = letter(), other_app = letter(), key = rng_.below(2) == 0 ? "host" : "zone";
    json manifest = asking(std::to_string(1 + rng_.below(3)), "");
    manifest["metadata"]["labels"]["app"] = app;
    json& spec = manifest["spec"];
    const auto priority = rng_.below(3);
    if (priority > 0) spec["priorityClassName"] = priority == 1 ? "middle" : "high";
    json term = {{"topologyKey", key}, {"labelSelector", {{"matchLabels", {{"app", other_app}}}}}};
    const char* required = "requiredDuringSchedulingIgnoredDuringExecution";
    if (rule == WalkRule::kZoneA) spec["nodeSelector"]["zone"] = "a";
    if (rule == WalkRule::kHostPort) spec["containers"][0]["ports"][0] = {{"containerPort", 80}, {"hostPort", 80}};
    if (rule == WalkRule::kAntiAffinity) spec["affinity"]["podAntiAffinity"][required][0] = term;
    if (rule == WalkRule::kAffinity) spec["affinity"]["podAffinity"][required][0] = term;
    term.update({{"maxSkew", 1}, {"whenUnsatisfiable", "DoNotSchedule"}});
    if (rule == WalkRule::kSpread) spec["topologySpreadConstraints"][0] = term;
    cluster_.create(fmt::format("pods/p{}", ++names_), manifest);
  }

  void change_something() {
    const auto node = any_of(held_.nodes).second;
    const std::string object = "nodes/" + node->metadata.name;
    switch (held_.pods().empty() ? 0 : rng_.below(12)) {
      case 0:
        for (int i = 0; i < 4; ++i) add_pod();
        return;
      case 1:
        return held_.nodes.size() < 5 ? add_node() : cluster_.remove(object);
      case 2:
        return cluster_.patch(object, labelled("zone", letter()));
      case 3:
        return cluster_.patch(object, spec(node->spec.taints.empty()
                                               ? R"({"taints": [{"key": "t", "effect": "NoSchedule"}]})"
                                               : R"({"taints": null})"));
      case 4: {
        const std::string name = any_of(held_.pods()).second->name();
        return cluster_.patch("pods/" + name, labelled("app", letter()));
      }
      case 5:
      case 6:
      case 7:
        return cluster_.remove("pods/" + any_of(held_.pods()).second->name());
      default:
        return add_pod();
    }
  }

  bool end_one_victim() {
    const auto& pods = held_.pods();
    const auto victim = std::ranges::find_if(pods, [](const auto& pod) { return pod.second->is_terminating(); });
    if (victim == pods.end()) return false;
    cluster_.remove("pods/" + victim->second->name());
    return true;
  }

  awaitable<void> follow_store() {
    for (apiserver::Revision seen = 0;;) {
      const auto changes = co_await cluster_.store.changes_after(seen, 1000);
      if (!changes) co_return;
      for (const auto& change : *changes) {
        seen = change.revision;
        if (change.header->resource == "pods" && change.kind == apiserver::Change::Kind::kPut) {
          observe(*change.object->view<api::Pod>().value());
        }
        held_.note(change);
      }
    }
  }

  // Sees every change of a pod before `held_` has it.
  void observe(const api::Pod& seen) {
    const HeldPodPtr pod = held_.find_pod(simulator::held_key(seen.metadata));
    if (!pod) return;
    INFO(pod->key);
    if (pod->node != seen.spec.nodeName) {
      CHECK_MESSAGE(pod->node.empty(), "a pod is bound once");
      for (const auto& objection : objections_to(held_, *pod, seen.spec.nodeName, BindingStage::kWritten)) {
        CHECK_MESSAGE(depends_on_order(objection), objection.text);
        round_.did_all_fit = false;
      }
      round_.bound[pod->key] = pod;
      ++bindings;
      if (round_.before.contains(pod->key)) ++wake_ups;
    }
    if (!seen.status.nominatedNodeName.empty()) round_.nominees.insert(pod->key);
    if (pod->is_terminating() || seen.metadata.deletionGracePeriodSeconds.value_or(0) == 0) return;
    const auto outranks = [&](const std::string& key) {
      const HeldPodPtr nominee = held_.find_pod(key);
      return nominee && nominee->priority() > pod->priority();
    };
    CHECK_MESSAGE(std::ranges::any_of(round_.nominees, outranks), "evicted for no pod of higher priority");
    round_.victims[pod->key] = pod;
    ++evictions;
  }

  void check_quiet_state() {
    for (const auto& entry : held_.pods()) {
      const HeldPod& pod = *entry.second;
      if (!pod.node.empty()) continue;
      for (const auto& node : held_.nodes) {
        if (fits_on_held_node(held_, pod, node.first)) FAIL_CHECK(pod.key, " is pending, but fits on ", node.first);
      }
      if (!pod.pod->status.nominatedNodeName.empty()) FAIL_CHECK(pod.key, " is still nominated");
    }
    // Affinity and spreading rely on assumed pods, whose bindings may arrive later or fail. So does kube-scheduler.
    if (round_.bound.size() == 1) CHECK_MESSAGE(round_.did_all_fit, "against affinity or spreading");
    if (round_.nominees.size() == 1) check_preemption(*held_.pods().at(*round_.nominees.begin()));
  }

  void check_preemption(const HeldPod& preemptor) {
    INFO(preemptor.key);
    if (preemptor.node.empty()) {
      // Only a more important pod can take its room; but pods on other nodes can spoil its domain.
      const auto interferes = [&](const auto& bound) {
        const HeldPod& other = *bound.second;
        return other.priority() > preemptor.priority() || !simulator::required_anti_affinity(*other.pod).empty() ||
               minds_other_pods(*preemptor.pod);
      };
      CHECK_MESSAGE(std::ranges::any_of(round_.bound, interferes), "a nominated pod did not get its place");
    }
    if (round_.bound.size() != 1 || !round_.bound.contains(preemptor.key)) return;
    for (const auto& victim : round_.victims) {
      HeldObjects spared = held_;
      spared.erase_pod(preemptor.key);
      spared.put_pod(victim.second);
      CHECK_MESSAGE(!fits_on_held_node(spared, preemptor, victim.second->node), victim.first,
                    " was evicted for nothing");
    }
  }

  Rng rng_;
  int names_ = 0;
  HeldObjects held_;
  Round round_;
  LiveCluster cluster_;
};

}  // namespace

TEST_CASE("the scheduler keeps its promises in random clusters with faults") {
  int bindings = 0, evictions = 0, wake_ups = 0;
  for (std::uint64_t seed = 1; seed <= seed_count(10, 300); ++seed) {
    RandomWalk walk(seed);
    for (int step = 1; step <= 50; ++step) {
      INFO("seed ", seed, ", step ", step);
      walk.step();
    }
    bindings += walk.bindings;
    evictions += walk.evictions;
    wake_ups += walk.wake_ups;
  }
  MESSAGE(bindings, " bindings, ", wake_ups, " of them after waiting, ", evictions, " evictions");
  CHECK(std::min({bindings, evictions, wake_ups}) > 0);
}

}  // namespace kubeloop::scheduler
