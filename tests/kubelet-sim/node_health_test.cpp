// Tests which pod is evicted first, who makes room for a critical pod, and which pods a node in trouble refuses.
#include <doctest/doctest.h>

#include "kubelet-sim/kubelet/node/node_health.hpp"
#include "kubelet-sim/kubelet/node/node_pods.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"

namespace kubeloop::kubelet_sim {
namespace {

api::Pod pod_requesting_memory(const std::string& name, const std::string& memory, std::int64_t priority = 0) {
  api::Pod pod;
  pod.metadata.name = name;
  pod.spec.priority = priority;
  pod.status.qosClass = memory.empty() ? "BestEffort" : "Burstable";
  api::Container container;
  container.name = "c";
  if (!memory.empty()) container.resources.requests["memory"] = memory;
  pod.spec.containers.push_back(std::move(container));
  return pod;
}

Candidate using_memory(const api::Pod& pod, std::int64_t mebibytes) {
  Candidate one;
  one.pod = &pod;
  one.usage["c"] = mebibytes << 20;
  return one;
}

const api::StringMap kCapacity = {{"cpu", "4"}, {"memory", "8Gi"}, {"pods", "110"}, {"ephemeral-storage", "100Gi"}};

}  // namespace

TEST_CASE("memory runs out: the pod above its request goes first, then the one of low priority, then the biggest") {
  MachineState machine;
  machine.memory_available = "50Mi";
  auto shortage = find_shortage(machine, kCapacity);
  REQUIRE(shortage);
  auto modest = pod_requesting_memory("modest", "500Mi"), important = pod_requesting_memory("important", "", 100);
  auto small = pod_requesting_memory("small", ""), big = pod_requesting_memory("big", ""),
       vital = pod_requesting_memory("vital", "", 2'000'000'000);
  std::vector<Candidate> all = {using_memory(modest, 400), using_memory(important, 900), using_memory(small, 100),
                                using_memory(big, 300), using_memory(vital, 4000)};
  std::vector<std::string> order;
  while (const auto* victim = next_victim(all, *shortage)) {
    order.push_back(victim->pod->metadata.name);
    all.erase(all.begin() + (victim - all.data()));
  }
  CHECK(order == std::vector<std::string>{"big", "small", "important", "modest"});
  CHECK(
      eviction_for(using_memory(big, 300), *shortage).message ==
      "The node was low on resource: memory. Threshold quantity: 100Mi, available: 50Mi. Container c was using 300Mi, "
      "request is 0, has larger consumption of memory. ");
}

TEST_CASE("a critical pod displaces as few pods as possible") {
  auto critical = pod_requesting_memory("critical", "4Gi", 2'000'000'000);
  auto small = pod_requesting_memory("small", "1Gi"), big = pod_requesting_memory("big", "4Gi"),
       last = pod_requesting_memory("last", "3Gi");
  last.status.qosClass = "Guaranteed";
  PodList all = {&small, &big, &last};
  CHECK(pods_to_preempt(critical, all, kCapacity) == PodList{&big});
  CHECK(pods_to_preempt(critical, {&small}, kCapacity).empty());  // it fits
  auto too_big = pod_requesting_memory("too-big", "9Gi", 2'000'000'000);
  CHECK(pods_to_preempt(too_big, all, kCapacity).empty());  // it will never fit
}

TEST_CASE("a node refuses pods while it is in trouble, but not the critical ones") {
  api::Node node;
  NodeHealth health;
  health.has_memory_pressure = true;
  auto refusal = [&](const api::Pod& pod) {
    auto refused = check_admission(pod, {}, node, kCapacity, health);
    return refused ? refused->reason + ": " + refused->message : "";
  };
  CHECK(refusal(pod_requesting_memory("any", "")) == "Evicted: The node had condition: [MemoryPressure]. ");
  CHECK(refusal(pod_requesting_memory("asks", "10Mi")).empty());
  CHECK(refusal(pod_requesting_memory("vital", "", 2'000'000'000)).empty());
  health.has_disk_pressure = true;
  CHECK(refusal(pod_requesting_memory("asks", "10Mi")) == "Evicted: The node had condition: [DiskPressure]. ");
  health.is_shutting_down = true;
  CHECK(refusal(pod_requesting_memory("vital", "", 2'000'000'000)) ==
        "NodeShutdown: Pod was rejected as the node is shutting down.");
}

}  // namespace kubeloop::kubelet_sim
