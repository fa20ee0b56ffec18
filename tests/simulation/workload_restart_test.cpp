// Tests that the ReplicaSet and Deployment controllers can be killed at any write: after the restart the cluster
// reaches the same state.
#include <fmt/ranges.h>

#include "tests/controller-manager/workload_world.hpp"
#include "tests/support/effort.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using nlohmann::json;

namespace {

// Creates a Deployment, rolls out two new images (which deletes the oldest ReplicaSet), rolls back and scales. The
// controller manager is killed at its write `last_write` (< 0: never). Returns how many writes it made before its
// death. `changed_after` gets the numbers of writes that it had made when the test itself changed something.
int run_rollouts(int last_write, bool dies_before, std::string* outcome, std::set<int>* changed_after = nullptr) {
  WorkloadWorld world;
  world.round = 250ms;
  world.begin();
  auto& first = world.life->transport;
  first.last_write = last_write < 0 ? -1 : first.writes + last_write;
  first.dies_before = dies_before;
  int start = first.writes, writes = 0;
  auto step = [&](Duration duration) {
    world.play(duration);
    if (!world.life->transport.is_dead) return;
    writes = world.life->transport.writes - start;
    world.stop_manager();
    world.run_for(1s);
    world.start_manager();
    world.play(duration + 1s);
  };
  auto body = WorkloadWorld::workload("Deployment", "web", 1, "one");
  body["spec"]["revisionHistoryLimit"] = 1;
  world.create(api::kDeployments, body);
  step(1s);
  world.set_image("web", "two");
  step(1500ms);
  world.set_image("web", "three");
  step(1500ms);
  world.set_image("web", "two");
  world.scale(api::kDeployments, "web", 2);
  step(2s);
  if (writes == 0) writes = world.life->transport.writes - start;
  if (changed_after) {
    for (int made : world.changed_after) changed_after->insert(made - start);
  }
  auto deployment = world.get(api::kDeployments, "web");
  auto status = deployment["status"];
  status.erase("conditions");
  *outcome =
      fmt::format("{} revision {} pods {}\n{}\n{}", world.sizes(), WorkloadWorld::annotation(deployment, "revision"),
                  world.live_pods().size(), status.dump(), fmt::join(world.conditions(deployment), ", "));
  return writes;
}

// Rolls out a new image. Returns all objects in the hub (`is_whole`), or only the result of the rollout.
std::string history_of_rollout(std::optional<std::uint64_t> shuffle, bool is_whole) {
  WorkloadWorld world(1, shuffle);
  world.round = 250ms;
  world.begin();
  world.create(api::kDeployments, WorkloadWorld::workload("Deployment", "web", 4, "one"));
  world.play(3s);
  world.set_image("web", "two");
  world.play(8s);
  if (!is_whole) {
    return world.sizes() + " " + fmt::format("{}", world.ready_pods()) + " " +
           fmt::format("{}", fmt::join(world.conditions(world.get(api::kDeployments, "web")), ", "));
  }
  std::string text;
  for (const auto& resource : {api::kDeployments, api::kReplicaSets, api::kPods, api::kEvents}) {
    text += world.run(world.admin.list(resource, client::ListOptions())).dump();
  }
  return text;
}

const std::string kRolledOutText = "Available True MinimumReplicasAvailable, Progressing True NewReplicaSetAvailable";

}  // namespace

TEST_CASE("workloads: a restart between any two writes ends in the same state") {
  std::string expected;
  std::set<int> changed_after;
  int writes = run_rollouts(-1, true, &expected, &changed_after);
  CHECK(expected ==
        "three=0 two=2 revision 4 pods 2\n"
        R"({"availableReplicas":2,"observedGeneration":5,"readyReplicas":2,"replicas":2,"terminatingReplicas":0,)"
        R"("updatedReplicas":2})"
        "\n" +
            kRolledOutText);
  CHECK(writes >= 40);
  for (int last : some_or_all(writes, 5)) {
    for (bool dies_before : {true, false}) {
      // Losing a write has the same result as losing the answer to the write before, unless the test changed something
      // in between.
      if (dies_before && !changed_after.contains(last - 1)) continue;
      CAPTURE(last);
      CAPTURE(dies_before);
      std::string outcome;
      run_rollouts(last, dies_before, &outcome);
      CHECK(outcome == expected);
    }
  }
}

TEST_CASE("workloads: the same seed gives the same history, and every order of the ready tasks the same outcome") {
  std::string first = history_of_rollout(std::nullopt, true);
  CHECK(first.size() > 5000);
  CHECK(first == history_of_rollout(std::nullopt, true));
  CHECK(history_of_rollout(7, true) == history_of_rollout(7, true));
  for (std::uint64_t shuffle = 1; shuffle <= effort(2u, 20u); ++shuffle) {
    CAPTURE(shuffle);
    CHECK(history_of_rollout(shuffle, false) == "one=0 two=4 4 " + kRolledOutText);
  }
}
