// Tests that controllers reach the right state when one of their writes fails, or is carried out without an answer.
#include "tests/controller-manager/workload_world.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;

namespace {

nlohmann::json job_with_one_retry() {
  return nlohmann::json::parse(R"({"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"work"},"spec":{
      "backoffLimit":1,"template":{"spec":{"restartPolicy":"OnFailure","containers":[{"name":"c","image":"app"}]}}}})");
}

}  // namespace

TEST_CASE("the pods of a silent node become not ready, even if the write of its status gets no answer") {
  WorkloadWorld world;
  world.options.controllers = {"*"};
  world.begin();
  world.add_node("node-1");
  world.add_node("node-2");
  world.add_pod("web", "node-1");
  world.run_for(15s);
  bool is_written = false;
  world.life->transport.loses_answer = [&](const http::Request& request) {
    // From the write on, so that reading the node again does not help either.
    if (request.target.contains("/nodes/node-1/status")) is_written = true;
    return is_written;
  };
  world.beating.erase("node-1");
  world.run_until(2min, [&] { return is_written; });
  world.run_for(2s);
  REQUIRE(world.condition(world.node("node-1"), "Ready")["status"] == "Unknown");
  REQUIRE(world.condition(*world.pod("web"), "Ready")["status"] == "True");
  world.life->transport.loses_answer = nullptr;
  world.run_for(10s);
  CHECK(world.condition(*world.pod("web"), "Ready")["status"] == "False");
}

TEST_CASE("a Job that has deleted its pod for too many restarts fails, even if its status is refused at first") {
  WorkloadWorld world;
  world.options.controllers = {"*"};
  world.begin();
  world.create(api::kJobs, job_with_one_retry());
  world.run_for(5s);
  const std::string pod = world.list(api::kPods).at(0)["metadata"]["name"];
  world.life->transport.refuses = [](const http::Request& request) { return request.target.contains("/jobs/"); };
  world.patch(api::kPods, pod, R"({"status":{"phase":"Running","containerStatuses":[{"name":"c","restartCount":1}]}})",
              "status");
  world.run_for(5s);
  world.patch(api::kPods, pod, R"({"status":{"phase":"Failed"}})", "status");
  world.run_for(30s);
  CHECK(world.list(api::kPods).size() == 1);
  world.life->transport.refuses = nullptr;
  world.run_for(2min);
  CHECK(world.condition(world.get(api::kJobs, "work"), "Failed")["reason"] == "BackoffLimitExceeded");
}
