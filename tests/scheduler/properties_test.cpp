// Tests what must hold for the running scheduler in any cluster. Random pods arrive, nodes and labels change, writes
// fail, the scheduler is restarted, and tasks run in shuffled order. A naive model of the rules judges the outcome.
#include <fmt/core.h>

#include "tests/scheduler/live_cluster.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::scheduler {
namespace {

struct ModelNode {
  std::string zone;
  bool is_tainted = false;
};

struct ModelPod {
  enum Rule { kNone, kZoneA, kHostPort, kAntiAffinity, kAffinity, kSpread };
  Rule rule = kNone;
  std::string app, other_app, key;  // the last three rules are about the pods of other_app in the domains of key
  int cpu = 0, priority = 0;
  std::string node, nominated;
  bool is_terminating = false;
};

json manifest_of(const ModelPod& pod) {
  json manifest = asking(std::to_string(pod.cpu), "");
  manifest["metadata"]["labels"]["app"] = pod.app;
  json& spec = manifest["spec"];
  if (pod.priority > 0) spec["priorityClassName"] = pod.priority == 1 ? "middle" : "high";
  json term = {{"topologyKey", pod.key}, {"labelSelector", {{"matchLabels", {{"app", pod.other_app}}}}}};
  const char* required = "requiredDuringSchedulingIgnoredDuringExecution";
  if (pod.rule == ModelPod::kZoneA) spec["nodeSelector"]["zone"] = "a";
  if (pod.rule == ModelPod::kHostPort) spec["containers"][0]["ports"][0] = {{"containerPort", 80}, {"hostPort", 80}};
  if (pod.rule == ModelPod::kAntiAffinity) spec["affinity"]["podAntiAffinity"][required][0] = term;
  if (pod.rule == ModelPod::kAffinity) spec["affinity"]["podAffinity"][required][0] = term;
  term.update({{"maxSkew", 1}, {"whenUnsatisfiable", "DoNotSchedule"}});
  if (pod.rule == ModelPod::kSpread) spec["topologySpreadConstraints"][0] = term;
  return manifest;
}

struct ClusterModel {
  std::map<std::string, ModelNode> nodes;
  std::map<std::string, ModelPod> pods;

  std::string domain(const std::string& node, const std::string& key) const {
    return key == "host" ? node : nodes.at(node).zone;
  }

  // The rules that hold in whatever order several bindings arrive.
  bool has_room(const ModelPod& pod, const std::string& node) const {
    if (nodes.at(node).is_tainted || (pod.rule == ModelPod::kZoneA && nodes.at(node).zone != "a")) return false;
    int cpu = pod.cpu;
    for (const auto& entry : pods) {
      const ModelPod& other = entry.second;
      if (!nodes.contains(other.node)) continue;
      auto repels = [&](const ModelPod& a, const ModelPod& b) {
        return a.rule == ModelPod::kAntiAffinity && a.other_app == b.app &&
               domain(node, a.key) == domain(other.node, a.key);
      };
      if (repels(pod, other) || repels(other, pod)) return false;
      if (other.node != node) continue;
      if (pod.rule == ModelPod::kHostPort && other.rule == ModelPod::kHostPort) return false;
      cpu += other.cpu;
    }
    return cpu <= 4;
  }

  bool fits(const ModelPod& pod, const std::string& node) const {
    std::map<std::string, int> counts;
    for (const auto& [name, unused] : nodes) counts[domain(name, pod.key)] = 0;
    int total = 0;
    for (const auto& [name, other] : pods) {
      if (!nodes.contains(other.node) || other.app != pod.other_app) continue;
      if (pod.rule == ModelPod::kSpread && other.is_terminating) continue;
      ++counts[domain(other.node, pod.key)];
      ++total;
    }
    const int here = counts[domain(node, pod.key)], self = pod.app == pod.other_app ? 1 : 0;
    if (pod.rule == ModelPod::kAffinity && here == 0 && (total > 0 || self == 0)) return false;
    for (const auto& [name, count] : counts) {
      if (pod.rule == ModelPod::kSpread && here + self - count > 1) return false;
    }
    return has_room(pod, node);
  }

  bool fits_anywhere(const ModelPod& pod) const {
    return std::ranges::any_of(nodes, [&](const auto& node) { return fits(pod, node.first); });
  }
};

// Goes from one quiet state to the next, each time by one random change.
class RandomWalk {
 public:
  int bindings = 0, evictions = 0, wake_ups = 0;

  explicit RandomWalk(std::uint64_t seed) : rng_(seed), cluster_(seed) {
    informer_.add_handler([this](const auto& before, const auto& after, std::uint64_t) {
      if (after) observe(*after);
      if (!after) model_.pods.erase(before->metadata.name);
    });
    cluster_.tasks.spawn("pods", informer_.run());
    for (int i = 0; i < 3; ++i) add_node();
    cluster_.restart_scheduler();
    cluster_.run_for(1s);
  }

  void step() {
    round_ = {.before = model_};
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
    ClusterModel before;
    std::set<std::string> bound, nominees;
    std::map<std::string, ModelPod> victims;
    bool did_all_fit = true;
  };

  std::string letter() { return std::string(1, "abc"[rng_.below(3)]); }
  auto& any_of(auto& map) { return *std::next(map.begin(), rng_.below(map.size())); }
  static json labelled(const char* key, const std::string& value) {
    return {{"metadata", {{"labels", {{key, value}}}}}};
  }

  void add_node() {
    const std::string name = fmt::format("n{}", ++names_);
    cluster_.create("nodes/" + name, labelled("zone", model_.nodes[name].zone = letter()));
  }

  void add_pod() {
    const std::string name = fmt::format("p{}", ++names_);
    model_.pods[name] = {
        ModelPod::Rule(rng_.below(6)), letter(),          letter(), rng_.below(2) == 0 ? "host" : "zone",
        int(1 + rng_.below(3)),        int(rng_.below(3))};
    cluster_.create("pods/" + name, manifest_of(model_.pods[name]));
  }

  void change_something() {
    auto& [node_name, node] = any_of(model_.nodes);
    const std::string object = "nodes/" + node_name;
    switch (model_.pods.empty() ? 0 : rng_.below(12)) {
      case 0:
        for (int i = 0; i < 4; ++i) add_pod();
        return;
      case 1:
        if (model_.nodes.size() < 5) return add_node();
        std::erase_if(model_.nodes, [&](const auto& entry) { return "nodes/" + entry.first == object; });
        return cluster_.remove(object);
      case 2:
        return cluster_.patch(object, labelled("zone", node.zone = letter()));
      case 3:
        node.is_tainted = !node.is_tainted;
        return cluster_.patch(object, spec(node.is_tainted ? R"({"taints": [{"key": "t", "effect": "NoSchedule"}]})"
                                                           : R"({"taints": null})"));
      case 4: {
        auto& [name, pod] = any_of(model_.pods);
        return cluster_.patch("pods/" + name, labelled("app", pod.app = letter()));
      }
      case 5:
      case 6:
      case 7:
        return cluster_.remove("pods/" + any_of(model_.pods).first);
      default:
        return add_pod();
    }
  }

  bool end_one_victim() {
    const auto victim = std::ranges::find_if(model_.pods, [](const auto& pod) { return pod.second.is_terminating; });
    if (victim == model_.pods.end()) return false;
    cluster_.remove("pods/" + victim->first);
    return true;
  }

  // Sees every change of a pod, in the order of the commits.
  void observe(const api::Pod& seen) {
    const std::string& name = seen.metadata.name;
    ModelPod& pod = model_.pods.at(name);
    INFO(name);
    if (pod.node != seen.spec.nodeName) {
      CHECK_MESSAGE(pod.node.empty(), "a pod is bound once");
      CHECK_MESSAGE(model_.has_room(pod, seen.spec.nodeName), "over capacity, or against a hard constraint");
      round_.did_all_fit = round_.did_all_fit && model_.fits(pod, seen.spec.nodeName);
      round_.bound.insert(name);
      pod.node = seen.spec.nodeName;
      ++bindings;
      if (round_.before.pods.contains(name)) ++wake_ups;
    }
    pod.nominated = seen.status.nominatedNodeName;
    if (!pod.nominated.empty()) round_.nominees.insert(name);
    if (pod.is_terminating || seen.metadata.deletionGracePeriodSeconds.value_or(0) == 0) return;
    auto outranks = [&](const std::string& nominee) {
      return model_.pods.contains(nominee) && model_.pods.at(nominee).priority > pod.priority;
    };
    CHECK_MESSAGE(std::ranges::any_of(round_.nominees, outranks), "evicted for no pod of higher priority");
    round_.victims[name] = pod;
    pod.is_terminating = true;
    ++evictions;
  }

  void check_quiet_state() {
    for (const auto& [name, pod] : model_.pods) {
      if (!pod.node.empty()) continue;
      if (model_.fits_anywhere(pod)) FAIL_CHECK(cluster_.get("pods/" + name), " is pending, but fits");
      if (!pod.nominated.empty()) FAIL_CHECK(cluster_.get("pods/" + name), " is still nominated");
    }
    // Affinity and spreading rely on assumed pods, whose bindings may arrive later or fail. So does kube-scheduler.
    if (round_.bound.size() == 1) CHECK_MESSAGE(round_.did_all_fit, "against affinity or spreading");
    if (round_.nominees.size() == 1) check_preemption(*round_.nominees.begin());
  }

  void check_preemption(const std::string& name) {
    const ModelPod& preemptor = model_.pods.at(name);
    INFO(name);
    if (preemptor.node.empty()) {
      // Only a more important pod can take its room; but pods on other nodes can spoil its domain.
      auto interferes = [&](const std::string& bound) {
        const ModelPod& other = model_.pods.contains(bound) ? model_.pods.at(bound) : round_.victims.at(bound);
        return other.priority > preemptor.priority || other.rule == ModelPod::kAntiAffinity ||
               preemptor.rule >= ModelPod::kAntiAffinity;
      };
      CHECK_MESSAGE(std::ranges::any_of(round_.bound, interferes), "a nominated pod did not get its place");
    }
    if (round_.bound != std::set{name}) return;
    for (const auto& victim : round_.victims) {
      ClusterModel spared = model_;
      spared.pods.erase(name);
      spared.pods.insert(victim);
      CHECK_MESSAGE(!spared.fits(preemptor, victim.second.node), victim.first, " was evicted for nothing");
    }
  }

  Rng rng_;
  int names_ = 0;
  ClusterModel model_;
  Round round_;
  LiveCluster cluster_;
  client::Informer<api::Pod> informer_{cluster_.env, cluster_.admin, api::kPods, {}};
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
