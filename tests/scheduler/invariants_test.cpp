// Tests that the cache and the queue notice when they are misused, and that no order of watch events misuses them.
#include "scheduler/object_changes.hpp"
#include "tests/scheduler/cluster_builder.hpp"
#include "tests/support/aborts.hpp"

namespace kubeloop::scheduler {
namespace {

struct CacheAndQueue {
  Profile profile = make_default_profile();
  Cache cache;
  SchedulingQueue queue{std::span(&profile, 1), QueueOptions(), Instant()};
  ObjectChanges changes{cache, queue};
};

TEST_CASE_FIXTURE(CacheAndQueue, "a pod that is assumed twice breaks an invariant") {
  cache.assume(make_pod("web"), "a").commit();
  CHECK(tests::abort_message([&] { cache.assume(make_pod("web"), "b").commit(); }).contains("counts a pod only once"));
}

TEST_CASE_FIXTURE(CacheAndQueue, "a pod that is changed while it waits in the queue breaks an invariant") {
  queue.add(make_pod("web"), Instant(), 1);
  const auto pod = queue.pop();
  pod->unschedulable_plugins = {"NodeName"};
  queue.put_back(pod, Instant());
  pod->unschedulable_plugins.clear();
  CHECK(tests::abort_message([&] { queue.remove("web"); }).contains("only unschedulable pods count as rejected"));
}

TEST_CASE_FIXTURE(CacheAndQueue, "after any change, even one that takes a binding back, a pod is in one place") {
  std::map<std::string, std::shared_ptr<const api::Pod>> pods;
  std::map<std::string, std::shared_ptr<const api::Node>> nodes;
  Rng rng(1);
  for (std::uint64_t revision = 1; revision <= 1000; ++revision) {
    const std::string name = rng.word(1, "pqr"), node = rng.word(1, "abc");
    if (rng.below(3) == 0) {
      const auto before = std::exchange(nodes[node], nodes[node] ? nullptr : make_node(node));
      changes.on_node(before, nodes[node], Instant(), revision);
    }
    const bool exists = !pods[name] || rng.below(4) > 0;
    const std::string place = exists && rng.below(2) == 0 ? node : "";
    const auto after = exists ? make_pod(name, {{"spec", {{"nodeName", place}}}})->pod : nullptr;
    changes.on_pod(std::exchange(pods[name], after), after, Instant(), revision);

    REQUIRE(cache.node_of(name) == place);
    REQUIRE(queue.contains(name) == (exists && place.empty()));
    const auto living = std::ranges::count_if(nodes, [](const auto& one) { return one.second != nullptr; });
    REQUIRE(std::ssize(cache.snapshot().nodes) == living);
  }
}

}  // namespace
}  // namespace kubeloop::scheduler
