// Tests the runner: where its updates start from, how it waits for its own writes, and how it retries.
#include "controller-manager/framework/expectations.hpp"
#include "tests/controller-manager/workload_world.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;

namespace {

// Passes a watch on, but nothing while `is_stalled`.
class StalledWatch final : public http::BodyReader {
 public:
  StalledWatch(const Env& env, std::unique_ptr<http::BodyReader> inner, const bool& is_stalled)
      : env_(env), inner_(std::move(inner)), is_stalled_(is_stalled) {}

  awaitable<Result<http::Body>> next() override {
    auto chunk = co_await inner_->next();
    while (is_stalled_) co_await sleep_for(env_, 10ms);
    co_return chunk;
  }

 private:
  const Env& env_;
  std::unique_ptr<http::BodyReader> inner_;
  const bool& is_stalled_;
};

struct RunnerWorld : WorkloadWorld {
  std::vector<std::string> requests;  // "METHOD TARGET"
  bool is_stalled = false;

  explicit RunnerWorld(const std::string& stalled_kind = "nothing") {
    options.controllers = {"*"};
    start_manager();
    life->transport.wraps_watch = [this, stalled_kind](const std::string& target,
                                                       auto watch) -> std::unique_ptr<http::BodyReader> {
      if (!target.contains("/" + stalled_kind + "?")) return watch;
      return std::make_unique<StalledWatch>(env, std::move(watch), is_stalled);
    };
    life->transport.intercepts = [this](const http::Request& request) {
      requests.push_back(request.method + " " + request.target);
      return std::optional<http::Response>();
    };
    run_for(2s);
  }

  auto sent(const std::string& request) const { return std::ranges::count(requests, request); }
};

constexpr const char* kCreatePod = "POST /api/v1/namespaces/default/pods";

}  // namespace

TEST_CASE("an update starts from the informer's copy, and keeps the fields that the view lacks") {
  RunnerWorld world;
  world.patch(api::kConfigMaps, "kube-root-ca.crt", R"({"data":{"more":"x"},"binaryData":{"own":"eA=="}})");
  world.run_for(1s);
  const auto map = world.get(api::kConfigMaps, "kube-root-ca.crt");
  CHECK_FALSE(map["data"].contains("more"));
  CHECK(map["binaryData"]["own"] == "eA==");
  CHECK(world.sent("PUT /api/v1/namespaces/default/configmaps/kube-root-ca.crt") == 1);
  CHECK(world.sent("GET /api/v1/namespaces/default/configmaps/kube-root-ca.crt") == 0);
}

TEST_CASE("an update for any revision is repeated on the live object if the informer is late") {
  RunnerWorld world("replicasets");
  world.create(api::kReplicaSets, WorkloadWorld::workload("ReplicaSet", "web", 1, "app:1"));
  world.run_for(1s);
  const std::string read = "GET /apis/apps/v1/namespaces/default/replicasets/web";
  CHECK(world.sent(read) == 0);
  world.is_stalled = true;
  world.patch(api::kReplicaSets, "web", R"({"metadata":{"annotations":{"a":"b"}}})");
  const std::string pod = world.list(api::kPods).at(0)["metadata"]["name"];
  world.patch(api::kPods, pod, R"({"status":{"conditions":[{"type":"Ready","status":"True"}]}})", "status");
  world.run_for(1s);
  CHECK(world.sent(read) == 1);
  CHECK(world.get(api::kReplicaSets, "web")["status"]["readyReplicas"] == 1);
  CHECK(world.get(api::kReplicaSets, "web")["metadata"]["annotations"]["a"] == "b");
}

TEST_CASE("a key is not planned again before the informers show its writes") {
  RunnerWorld world("pods");
  world.is_stalled = true;
  world.create(api::kReplicaSets, WorkloadWorld::workload("ReplicaSet", "web", 3, "app:1"));
  world.run_for(1min);
  CHECK(world.sent(kCreatePod) == 3);
  world.is_stalled = false;
  world.run_for(100ms);
  CHECK(world.get(api::kReplicaSets, "web")["status"]["replicas"] == 3);
}

TEST_CASE("a pod is not counted again while the informer still shows its removed finalizer") {
  RunnerWorld world("pods");
  world.create(api::kJobs, nlohmann::json::parse(R"({"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"work"},
      "spec":{"completions":2,
      "template":{"spec":{"restartPolicy":"Never","containers":[{"name":"c","image":"a"}]}}}})"));
  world.run_for(5s);
  world.patch(api::kPods, world.list(api::kPods).at(0)["metadata"]["name"], R"({"status":{"phase":"Succeeded"}})",
              "status");
  world.run_for(100ms);
  world.is_stalled = true;
  world.run_for(30s);
  CHECK(world.get(api::kJobs, "work")["status"]["succeeded"] == 1);
  world.is_stalled = false;
  world.run_for(5s);
  CHECK(world.get(api::kJobs, "work")["status"]["succeeded"] == 1);
  CHECK(world.sent(kCreatePod) == 2);
}

TEST_CASE("a refused creation ends the slow start, and is retried after 5 ms, 10 ms, 20 ms and so on") {
  RunnerWorld world;
  world.life->transport.refuses = [](const http::Request& request) { return request.target.ends_with("/pods"); };
  world.create(api::kReplicaSets, WorkloadWorld::workload("ReplicaSet", "web", 100, "app:1"));
  world.run_for(30s);
  // 5 ms * 2^12 is 20 s, and the write of the status has queued the set once more.
  CHECK(world.sent(kCreatePod) >= 12);
  CHECK(world.sent(kCreatePod) <= 15);
}

TEST_CASE("expectations hold until all events have arrived, or until they cannot be expected any more") {
  using Keys = std::vector<std::string>;
  Expectations expectations;
  const Instant start{};
  expectations.expect("a", {"web", "pods", 7, start});
  expectations.expect("b", {"web", "pods", Expectations::kGone, start});
  CHECK_FALSE(expectations.is_waiting("other"));
  CHECK(expectations.observe("a", 6).empty());
  CHECK(expectations.observe("a", 7).empty());
  CHECK(expectations.observe("a", 8).empty());
  CHECK(expectations.observe("b", 9).empty());
  CHECK(expectations.is_waiting("web"));
  CHECK(expectations.observe("b", Expectations::kGone) == Keys{"web"});
  CHECK_FALSE(expectations.is_waiting("web"));

  const auto at_nine = [](const std::string&, const Expectations::Expected& write) { return write.revision <= 9; };
  expectations.expect("c", {"passed", "pods", 9, start});
  expectations.expect("d", {"ahead", "pods", 10, start});
  CHECK(expectations.expire(start + 999ms, at_nine).empty());
  CHECK(expectations.expire(start + 299s, at_nine) == Keys{"passed"});
  CHECK(expectations.expire(start + 300s, at_nine) == Keys{"ahead"});
  CHECK(expectations.is_empty());
}
