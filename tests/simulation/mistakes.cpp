// The table of planted mistakes, each with the scenario and the options that reveal it.
#include "tests/simulation/mistakes.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace kubeloop::simulator {
namespace {

// Mistakes in the store, the hub and the client library.
std::vector<Mistake> core_mistakes() {
  return {
      {"store-answers-before-durable", "a write is answered before it is on the disk",
       "tests/simulation/scenarios/hub-restart.yaml", "acknowledged-writes"},
      {"store-ignores-compare", "the store accepts a write that expects an outdated revision",
       "tests/simulation/scenarios/rollout.yaml", "revisions-grow"},
      {"revisions-start-too-low", "after a restart the store assigns its last revision again",
       "tests/simulation/scenarios/hub-restart.yaml", "revisions-grow"},
      {"hub-forgets-addresses", "after a restart the hub does not know the addresses of its services",
       "tests/simulation/scenarios/hub-restart.yaml", "unique-addresses"},
      {"hub-takes-its-map-for-latest", "one of several hubs answers from its map without asking etcd",
       "tests/simulation/scenarios/several-hubs.yaml", "reads-are-fresh", 10},
      {"hubs-claim-no-addresses", "several hubs reserve addresses and ports only in their own memory",
       "tests/simulation/scenarios/several-hubs.yaml", "unique-addresses", 10},
      {"hub-binds-assigned-pod", "the hub binds a pod that already has a node",
       "tests/simulation/scenarios/late-binding-events.yaml", "bound-once", 20},
      {"update-ignores-revision", "an update with an outdated resourceVersion overwrites newer changes",
       "tests/simulation/scenarios/concurrent-budget-writes.yaml", "step"},
      {"names-outlive-the-hub", "all hubs of a process generate names from the same random numbers",
       "tests/simulation/scenarios/rollout.yaml", "twice"},
      {"generation-stands-still", "a change of the spec does not raise the generation",
       "tests/simulation/scenarios/rollout.yaml", "identity-kept"},
      {"hub-allows-two-controllers", "an object may have two controlling owners",
       "tests/simulation/scenarios/two-sets-one-orphan.yaml", "one-controller"},
      {"hub-removes-despite-finalizers", "DELETE removes an object that has finalizers",
       "scenarios/namespace-goes-away.yaml", "finalizers"},
      {"deletion-can-be-postponed", "a second DELETE can extend the grace period of the first",
       "tests/simulation/scenarios/second-delete.yaml", "identity-kept"},
      {"eviction-ignores-budgets", "an eviction ignores the disruption budget", "scenarios/drain-with-budget.yaml",
       "step"},
      {"watch-resumes-too-late", "a watch from a revision lacks the first event after it",
       "tests/simulation/scenarios/cut-watches.yaml", "watch-guarantees"},
      {"watch-resumes-too-early", "a watch from a revision repeats the event of that revision",
       "tests/simulation/scenarios/cut-watches.yaml", "watch-guarantees"},
      {"watch-forgets-who-left-selector", "a watch gets no event when an object no longer matches its selector",
       "tests/simulation/scenarios/job-with-refused-writes.yaml", "watch-guarantees"},
      {"watch-drops-after-compaction", "a watch lacks the oldest event that a compaction has kept",
       "tests/simulation/scenarios/compaction.yaml", "watch-guarantees"},
      {"watch-loses-rest-of-chunk", "a watch drops the events that do not fit into one chunk",
       "tests/simulation/scenarios/many-missed-events.yaml", "watch-guarantees"},
      {"bookmark-runs-ahead", "a bookmark has a revision that does not exist yet", "scenarios/pod-creation.yaml",
       "watch-guarantees"},
      {"informer-misses-relist", "an informer that lists again keeps deleted objects",
       "tests/simulation/scenarios/broken-watches.yaml", "step"},
      {"informer-resumes-from-now", "after a break an informer skips the events in between",
       "tests/simulation/scenarios/broken-watches.yaml", "step"},
      {"client-repeats-lost-create", "a create request is sent again when its response is lost",
       "tests/simulation/scenarios/lost-answers.yaml", "step"},
      {"work-queue-loses-busy-key", "a key that is added to the work queue while it is processed is lost",
       "tests/simulation/scenarios/slow-writes.yaml", "workload-status"},
      {"lease-taken-too-early", "a lease is taken over after half of its duration",
       "tests/simulation/scenarios/restarted-leader.yaml", "lease-takeover"},
  };
}

// Mistakes in the scheduler, the controllers and the kubelets.
std::vector<Mistake> component_mistakes() {
  return {
      {"scheduler-keeps-room-of-failed-binding", "the resources of a pod whose binding failed stay reserved",
       "tests/simulation/scenarios/failed-bindings.yaml", "step"},
      {"scheduler-forgets-assumed-pods", "the scheduler does not count pods whose binding is in progress",
       "tests/simulation/scenarios/full-node.yaml", "node-capacity"},
      {"scheduler-ignores-freed-room", "waiting pods are not scheduled when another pod is deleted",
       "tests/simulation/scenarios/full-node.yaml", "step"},
      {"replica-set-without-expectations", "a ReplicaSet creates pods again before it has seen those that it created",
       "tests/simulation/scenarios/late-pod-events.yaml", "step"},
      {"rollout-counts-unready-pods", "a rollout stops old pods before the ones that replace them are available",
       "tests/simulation/scenarios/rollout.yaml", "step"},
      {"collector-trusts-names", "the garbage collector identifies owners by name instead of uid",
       "tests/simulation/scenarios/recreated-owner.yaml", "step"},
      {"job-counts-pod-twice", "a finished pod is counted again as long as it has its finalizer",
       "tests/simulation/scenarios/job-with-refused-writes.yaml", "step"},
      {"namespace-finalized-too-early", "a namespace is removed before it is empty",
       "scenarios/namespace-goes-away.yaml", "step"},
      {"endpoint-slices-ignore-removal", "a deleted pod stays in the EndpointSlices of its services",
       "tests/simulation/scenarios/deleted-endpoint.yaml", "service-endpoints"},
      {"quota-never-given-back", "the used quota does not shrink when an object is deleted",
       "tests/simulation/scenarios/released-quota.yaml", "step"},
      {"node-unreachable-too-early", "a node is marked as unreachable after a quarter of the grace period",
       "tests/simulation/scenarios/late-heartbeats.yaml", "step"},
      {"taint-never-removed", "a node that has returned keeps the taint unreachable",
       "tests/simulation/scenarios/returning-node.yaml", "step"},
      {"kubelet-forgets-deletion", "a restarted kubelet ignores pods that are being deleted",
       "tests/simulation/scenarios/kubelet-restart.yaml", "step"},
      {"kubelet-forgets-containers", "a restarted kubelet starts the containers of running pods again",
       "tests/simulation/scenarios/kubelet-restart.yaml", "step"},
      {"kubelet-gives-up-on-status", "a pod status that the hub refused is not written again",
       "tests/simulation/scenarios/refused-status.yaml", "step"},
  };
}

}  // namespace

const std::vector<Mistake>& mistakes() {
  static const std::vector<Mistake> kMistakes = [] {
    auto all = core_mistakes();
    for (auto& mistake : component_mistakes()) all.push_back(std::move(mistake));
    return all;
  }();
  return kMistakes;
}

const Mistake* find_mistake(std::string_view name) {
  auto it = std::ranges::find(mistakes(), name, &Mistake::name);
  return it == mistakes().end() ? nullptr : &*it;
}

std::string command_for(const Mistake& mistake, std::uint64_t seed) {
  auto options = options_of(mistake);
  return fmt::format("KUBELOOP_MISTAKE={} build/bin/kubeloop-with-mistakes run {} --time virtual --seed {}{}{}",
                     mistake.name, mistake.scenario, seed, options.shuffles ? fmt::format(" --shuffle {}", seed) : "",
                     options.is_twice ? " --twice" : "");
}

SweepOptions options_of(const Mistake& mistake) {
  SweepOptions options;
  options.seeds = mistake.seeds;
  options.shuffles = mistake.shuffles;
  options.is_twice = mistake.found_by == "twice";
  return options;
}

}  // namespace kubeloop::simulator
