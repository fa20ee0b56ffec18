// Tests the chain of causes of a change: which earlier write led to which later one.
#include "scenario-runner/views/story/story.hpp"

#include <doctest/doctest.h>

#include "tests/scenario-runner/samples.hpp"

namespace kubeloop::simulator {
namespace {

using Lines = std::vector<std::string>;

FlowEvent caused_commit(std::uint64_t revision, const std::string& actor, const std::string& object,
                        const std::string& cause, Duration at) {
  return make_event({revision, actor, "patch", object, cause, at});
}

const std::vector<FlowEvent> kEvents = {
    caused_commit(3, "kubeloop", "deployments/default/web", "", 1s),
    caused_commit(5, "controller-manager/deployment", "replicasets/default/web-1", "3", 1200ms),
    caused_commit(6, "kubelet-sim/node-1", "leases/kube-node-lease/node-1", "timer", 1300ms),
    caused_commit(9, "controller-manager/replicaset", "pods/default/web-1-a", "5", 1500ms),
    caused_commit(12, "scheduler", "pods/default/web-1-a", "timer", 2s),
    caused_commit(14, "kubelet-sim/node-1", "pods/default/web-1-a/status", "12", 3201ms)};

TEST_CASE("each line names a commit, and the next line the commit that caused it") {
  CHECK(causes_of(kEvents, 9, WallTime{}) ==
        Lines{"1.500s controller-manager/replicaset patch pods/default/web-1-a -> rev 9",
              "1.200s controller-manager/deployment patch replicasets/default/web-1 -> rev 5",
              "1.000s kubeloop patch deployments/default/web -> rev 3"});
  CHECK(causes_of(kEvents, 14, WallTime{} + 1s) ==
        Lines{"2.201s kubelet-sim/node-1 patch pods/default/web-1-a/status -> rev 14",
              "1.000s scheduler patch pods/default/web-1-a -> rev 12 (because of a timer)"});
}

TEST_CASE("the number of lines is limited, and an unknown revision has no causes") {
  CHECK(causes_of(kEvents, 9, WallTime{}, 2).size() == 2);
  CHECK(causes_of(kEvents, 9, WallTime{}, 0).empty());
  CHECK(causes_of(kEvents, 4, WallTime{}).empty());
  CHECK(causes_of(kEvents, 0, WallTime{}).empty());
  CHECK(causes_of({}, 3, WallTime{}).empty());
}

TEST_CASE("a cause that is not an earlier commit ends the chain") {
  std::vector<FlowEvent> odd = {caused_commit(3, "a", "pods/default/x", "5", 1s),
                                caused_commit(5, "b", "pods/default/x", "5", 2s),
                                caused_commit(7, "c", "pods/default/x", "3", 3s)};
  CHECK(causes_of(odd, 5, WallTime{}).size() == 1);
  CHECK(causes_of(odd, 7, WallTime{}).size() == 2);
}

TEST_CASE("last_revision returns the last commit before a time, without heartbeats") {
  CHECK(last_revision(kEvents, WallTime{} + 1300ms) == 5);
  CHECK(last_revision(kEvents, WallTime{} + 1500ms) == 9);
  CHECK(last_revision(kEvents, WallTime{} + 1h) == 14);
  CHECK(last_revision(kEvents, WallTime{} + 999ms) == 0);
  CHECK(last_revision({}, WallTime{} + 1h) == 0);
}

}  // namespace
}  // namespace kubeloop::simulator
