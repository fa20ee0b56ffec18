// Tests each kind of check on the state of a cluster: when it holds, and the exact message when it does not.
#include "tests/scenario-runner/check_world.hpp"

namespace kubeloop::simulator {
namespace {

const std::string kRunningAndReady = "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}";

std::string pod_on_node(const std::string& name, const std::string& labels, const std::string& node,
                        const std::string& status) {
  return "{kind: Pod, metadata: {name: " + name + ", labels: {" + labels + "}}, spec: {" +
         (node.empty() ? "" : "nodeName: " + node) + "}, " + status + "}";
}

TEST_CASE("a check of one object: it exists, its fields match, it is absent") {
  CheckWorld world;
  CHECK(world.says("object: pod/default/a") == "pod/default/a does not exist");
  CHECK(world.says("object: pod/default/a, absent: true") == "");
  world.put(pod_on_node("a", "app: web", "node-1", kRunningAndReady));
  CHECK(world.says("object: pod/default/a, condition: Ready") == "");
  CHECK(world.says("object: pod/default/a, condition: Ready=False") ==
        "pod/default/a: condition Ready is True, expected False");
  CHECK(world.says("object: pod/default/a, matches: {spec: {nodeName: {$in: [node-2, node-3]}}}") ==
        "pod/default/a: spec.nodeName is \"node-1\", expected one of \"node-2\", \"node-3\"");
  CHECK(world.says("object: pod/default/a, absent: true") == "pod/default/a is still there");
  CHECK(world.says("object: unicorn/a") == "the server has no kind \"unicorn\"");
  world.put("{kind: Namespace, metadata: {name: team, deletionTimestamp: x, finalizers: [example.com/holds]}}");
  CHECK(world.says("object: namespace/team, absent: true") ==
        "namespace/team is still there (it is being deleted, and held by the finalizers example.com/holds)");
}

TEST_CASE("a check of what kubectl get shows") {
  CheckWorld world;
  world.put(
      pod_on_node("a", "app: web", "node-1",
                  "status: {phase: Running, containerStatuses: [{name: app, restartCount: 2, state: {waiting: {reason: "
                  "CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, finishedAt: '2026-01-01T00:00:00Z'}}}]}"));
  CHECK(world.says("object: pod/default/a, shows: {STATUS: CrashLoopBackOff, RESTARTS: 2, NODE: node-1}") == "");
  CHECK(world.says("object: pod/default/a, shows: {RESTARTS: {$gte: 2}}") == "");
  CHECK(world.says("objects: pods, shows: {STATUS: {$in: [Error, CrashLoopBackOff]}}, count: 1") == "");
  CHECK(world.says("object: pod/default/a, shows: {STATUS: Running}")
            .starts_with("pod/default/a: STATUS is \"CrashLoopBackOff\", expected \"Running\""));
  CHECK(check_error("object: pod/default/a, shows: {STATE: Running}").find("there is no column \"STATE\"") !=
        std::string::npos);
}

TEST_CASE("the message adds the most useful reason: a condition or the state of a container") {
  CheckWorld world;
  world.put(
      pod_on_node("pending", "a: b", "",
                  "status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, "
                  "message: '0/3 nodes are available: 3 Insufficient cpu.'}]}"));
  CHECK(world.says("object: pod/default/pending, condition: Ready") ==
        "pod/default/pending: has no condition Ready yet (phase Pending) (Unschedulable: 0/3 nodes are available: 3 "
        "Insufficient cpu.)");
  world.put(pod_on_node(
      "image", "a: b", "node-1",
      "status: {phase: Pending, conditions: [{type: Ready, status: 'False', message: 'containers with unready "
      "status: [app]'}], containerStatuses: [{name: app, state: {waiting: {reason: ImagePullBackOff, message: "
      "'Back-off pulling image \"nosuch:1\"'}}}]}"));
  CHECK(
      world.says("object: pod/default/image, matches: {status: {phase: Running}}") ==
      "pod/default/image: status.phase is \"Pending\", expected \"Running\" (container app: ImagePullBackOff: Back-off "
      "pulling image \"nosuch:1\")");
  world.put(pod_on_node(
      "crash", "a: b", "node-1",
      "status: {phase: Running, containerStatuses: [{name: app, state: {waiting: {reason: CrashLoopBackOff, "
      "message: back-off 10s}}, lastState: {terminated: {exitCode: 3}}}]}"));
  CHECK(world.says("object: pod/default/crash, matches: {status: {phase: Succeeded}}") ==
        "pod/default/crash: status.phase is \"Running\", expected \"Succeeded\" (container app: CrashLoopBackOff: "
        "back-off "
        "10s (it exited with code 3))");
  world.put(
      "{kind: Deployment, metadata: {name: web}, status: {availableReplicas: 1, conditions: [{type: Progressing, "
      "status: 'False', reason: ProgressDeadlineExceeded, message: 'ReplicaSet \"web-1\" has timed out "
      "progressing.'}]}}");
  CHECK(world.says("object: deployment/default/web, matches: {status: {availableReplicas: 3}}") ==
        "deployment/default/web: status.availableReplicas is 1, expected 3 (ProgressDeadlineExceeded: ReplicaSet "
        "\"web-1\" has timed out progressing.)");
  // A difference in the metadata is reported without the state of the pod.
  CHECK(world.says("object: pod/default/crash, matches: {metadata: {labels: {a: c}}}") ==
        "pod/default/crash: metadata.labels.a is \"b\", expected \"c\"");
}

TEST_CASE("the message begins with the author's text from `say`") {
  Check check = parse_one_check("object: pod/default/a, say: 'Make a pod named a'");
  CHECK(with_say(check, evaluate(ClusterView(), check)) == "Make a pod named a: pod/default/a does not exist");
  CHECK(with_say(check, "") == "");
}

TEST_CASE("messages do not show the values of Secrets") {
  CheckWorld world;
  world.put("{kind: Secret, metadata: {name: s}, data: {password: aHVudGVyMg==}}");
  CHECK(world.says("object: secret/default/s, matches: {data: {password: {$regex: '^x'}}}") ==
        "secret/default/s: data.password is not as expected (the values of Secrets are not shown)");
}

TEST_CASE("a check of the number of objects") {
  CheckWorld world;
  world.put(pod_on_node("a", "app: web", "node-1", kRunningAndReady));
  world.put(pod_on_node("b", "app: web", "", "status: {phase: Pending}"));
  world.put("{kind: Pod, metadata: {name: c, namespace: team, labels: {app: web}}, spec: {nodeName: node-2}, " +
            kRunningAndReady + "}");
  CHECK(world.says("objects: pods, selector: app=web, count: 2") == "");
  CHECK(world.says("objects: pods, namespace: '*', selector: app=web, count: 3") == "");
  CHECK(world.says("objects: pods, selector: app=web, count: {$gte: 1}, condition: Ready") == "");
  CHECK(world.says("objects: pods, selector: app=web, count: {$gte: 2}, condition: Ready") ==
        "1 of 2 pods match, expected at least 2; b: has no condition Ready yet (phase Pending) (no node has been "
        "chosen for it yet)");
  CHECK(world.says("objects: pods, namespace: '*', count: 2, condition: Ready") == "");
  CHECK(world.says("objects: pods, namespace: none, count: 1") == "0 of 0 pods match, expected 1");
}

TEST_CASE("a tracker updates its count with each change") {
  CheckWorld world;
  auto& tracker = world.follow("objects: pods, selector: app=web, count: 1, condition: Ready");
  CHECK(tracker.problem(world.view) == "0 of 0 pods match, expected 1");
  world.put(pod_on_node("a", "app: web", "node-1", kRunningAndReady));
  CHECK(tracker.problem(world.view) == "");
  world.put(pod_on_node("a", "app: other", "node-1", kRunningAndReady));
  CHECK(tracker.problem(world.view) == "0 of 0 pods match, expected 1");
  world.put(pod_on_node("a", "app: web", "node-1", kRunningAndReady));
  world.remove("pod", "default/a");
  CHECK(tracker.problem(world.view) == "0 of 0 pods match, expected 1");
}

TEST_CASE("checks of the events about one object, and of all events") {
  CheckWorld world;
  world.put(pod_on_node("a", "app: web", "", "status: {phase: Pending}"));
  world.put(
      "{kind: Event, metadata: {name: a.1}, reason: FailedScheduling, message: '0/3 nodes are available', "
      "involvedObject: {kind: Pod, name: a, namespace: default}}");
  CHECK(world.says("object: pod/default/a, event: {reason: FailedScheduling, message: 0/3}") == "");
  CHECK(world.says("object: pod/default/a, event: {reason: FailedScheduling, count: {$gte: 2}}") ==
        "pod/default/a has 1 events FailedScheduling \"\", expected at least 2 (others: none)");
  CHECK(world.says("object: pod/default/a, event: {reason: Started}") ==
        "pod/default/a has 0 events Started \"\", expected at least one (others: FailedScheduling: 0/3 nodes are "
        "available)");
  CHECK(world.says("events: {reason: FailedScheduling}") == "");
  CHECK(world.says("events: {reason: FailedScheduling, regarding: pod/default/a, count: 1}") == "");
  CHECK(world.says("events: {reason: FailedScheduling, count: 0}") ==
        "there are 1 events FailedScheduling, expected 0; one says: 0/3 nodes are available");
  CHECK(world.says("events: {message: nodes, regarding: pod/default/b}") ==
        "there are 0 events with \"nodes\" about pod/default/b, expected at least 1");
}

TEST_CASE("noDowntime, for a Service and for the pods of a selector") {
  CheckWorld world;
  std::string check = "noDowntime: {service: default/web, minReady: 2}";
  CHECK(world.says(check) == "Service default/web has 0 ready endpoints, expected at least 2");
  world.put(
      "{kind: EndpointSlice, metadata: {name: web-1, labels: {kubernetes.io/service-name: web}}, endpoints: "
      "[{conditions: {ready: true}}, {conditions: {ready: false}}]}");
  CHECK(world.says(check) == "Service default/web has 1 ready endpoint, expected at least 2");
  auto& tracker = world.follow(check);
  world.put(
      "{kind: EndpointSlice, metadata: {name: web-2, labels: {kubernetes.io/service-name: web}}, endpoints: [{}]}");
  CHECK(tracker.problem(world.view) == "");
  world.remove("endpointslice", "default/web-1");
  CHECK(tracker.problem(world.view) == "Service default/web has 1 ready endpoint, expected at least 2");
  world.put(
      "{kind: EndpointSlice, metadata: {name: web-2, labels: {kubernetes.io/service-name: web, "
      "endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io}}, endpoints: [{}]}");
  CHECK(tracker.problem(world.view) == "Service default/web has 0 ready endpoints, expected at least 2");

  std::string pods = "noDowntime: {selector: app=web}";
  CHECK(world.says(pods) == "0 of 0 pods with app=web are ready, expected at least 1");
  world.put(pod_on_node("a", "app: web", "node-1", kRunningAndReady));
  CHECK(world.says(pods) == "");
  world.put("{kind: Pod, metadata: {name: a, labels: {app: web}, deletionTimestamp: x}, spec: {nodeName: node-1}, " +
            kRunningAndReady + "}");
  CHECK(world.says(pods) == "0 of 1 pods with app=web are ready, expected at least 1; default/a: it is being deleted");
}

}  // namespace
}  // namespace kubeloop::simulator
