// Tests priority and fairness: sorting, seats, queues, lending, rejections, and the turns in the event loop. Source of
// the figures: kube-apiserver v1.35 with default flags.
#include "apiserver/fairness/flow_control.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kFairness = "/apis/flowcontrol.apiserver.k8s.io/v1/";
// Keeps its seat for three seconds, while the hub waits for this revision.
const std::string kSlowList = kMaps + "?resourceVersion=99999";

struct CrowdedHub : HubFixture {
  explicit CrowdedHub(FairnessOptions fairness = {}) : HubFixture(1, with(fairness)) {
    post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", Json::parse(R"({"metadata":{"name":"all"},
      "roleRef":{"kind":"ClusterRole","name":"cluster-admin"},"subjects":[{"kind":"Group","name":"staff"}]})"));
  }
  ~CrowdedHub() {
    clients.stop();
    loop.run_ready();
  }
  static HubOptions with(FairnessOptions fairness) {
    auto options = default_options();
    options.fairness = std::make_shared<FairnessOptions>(fairness);
    return options;
  }

  // Sends GETs without waiting. Returns the last one's answer.
  std::optional<http::Response>& start_gets(const std::string& user, const std::string& target, int count = 1) {
    for (int i = 0; i < count; ++i) {
      auto request = make_request("GET", target, "", HeaderList());
      request.peer = make_peer(user, {"staff"});
      clients.spawn("get", keep(hub->handle(std::move(request)), answers.emplace_back()));
    }
    loop.run_ready();
    return answers.back();
  }
  // A level without shares, for the user of the same name.
  void add_small_level(const std::string& response) {
    auto level = Json::parse(R"({"metadata":{"name":"small"},"spec":{"type":"Limited",
      "limited":{"nominalConcurrencyShares":0,"borrowingLimitPercent":0}}})");
    level["spec"]["limited"]["limitResponse"] = Json::parse(response);
    REQUIRE(post(kFairness + "prioritylevelconfigurations", level).code == 201);
    REQUIRE(post(kFairness + "flowschemas", Json::parse(R"({"metadata":{"name":"small"},"spec":{
      "priorityLevelConfiguration":{"name":"small"},"rules":[{"subjects":[{"kind":"User","user":{"name":"small"}}],
      "resourceRules":[{"verbs":["list"],"apiGroups":[""],"resources":["*"],"namespaces":["default"]}]}]}})"))
                .code == 201);
  }
  double metric(const std::string& series) {
    const std::string text = get("/metrics").body;
    const auto at = text.find("\napiserver_flowcontrol_" + series + " ");
    REQUIRE_MESSAGE(at != std::string::npos, series);
    return std::stod(text.substr(text.find(' ', at), 30));
  }
  double of_everybody(const std::string& name) {
    return metric(name + R"({flow_schema="global-default",priority_level="global-default"})");
  }
  std::string uid(const std::string& path) { return get(kFairness + path).json()["metadata"]["uid"]; }

  std::deque<std::optional<http::Response>> answers;
  TaskGroup clients{env};
};

TEST_CASE("a request is sorted by the first FlowSchema that matches, and the answer has both uids") {
  CrowdedHub hub;
  const std::string lease = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/a";
  const std::vector<std::array<std::string, 5>> cases{
      {"root", "system:masters", kMaps, "exempt", "exempt"},
      {"ann", "staff", "/healthz", "probes", "exempt"},
      {"ann", "staff", "/readyz/ping", "probes", "exempt"},
      {"ann", "staff", "/healthzz", "global-default", "global-default"},
      {"ann", "without rights", kMaps, "global-default", "global-default"},
      {"system:kube-scheduler", "a", lease, "system-leader-election", "leader-election"},
      {"system:kube-scheduler", "a", kMaps, "kube-scheduler", "workload-high"},
      {"system:node:n", "system:nodes", "/api/v1/nodes/n/status", "system-node-high", "node-high"},
      {"system:node:n", "system:nodes", kPods, "system-nodes", "system"},
      {"system:serviceaccount:kube-system:a", "a", kPods, "kube-system-service-accounts", "workload-high"},
      {"system:serviceaccount:kube-systems:a", "system:serviceaccounts", kPods, "service-accounts", "workload-low"}};
  for (const auto& row : cases) {
    hub.peer = HubFixture::make_peer(row[0], {row[1]});
    const Answer answer = hub.get(row[2]);
    hub.peer = HubFixture::make_peer("admin", {"system:masters"});
    CHECK_MESSAGE(answer.header("X-Kubernetes-Pf-Flowschema-Uid") == hub.uid("flowschemas/" + row[3]), row[3]);
    CHECK(answer.header("X-Kubernetes-Pf-Prioritylevel-Uid") == hub.uid("prioritylevelconfigurations/" + row[4]));
  }
  CHECK(hub.metric(R"(nominal_limit_seats{priority_level="catch-all"})") == 13);
  CHECK(hub.metric(R"(nominal_limit_seats{priority_level="workload-low"})") == 245);
}

TEST_CASE("a level without seats that rejects serves one request at a time; a dangling schema is passed over") {
  CrowdedHub hub;
  hub.add_small_level(R"({"type":"Reject"})");
  CHECK_FALSE(hub.start_gets("small", kSlowList).has_value());
  const auto& refused = hub.start_gets("small", kMaps).value();
  CHECK(refused.code == 429);
  CHECK(refused.headers.get("Retry-After") == "1");
  CHECK(refused.headers.get("X-Kubernetes-Pf-Flowschema-Uid") == hub.uid("flowschemas/small"));
  hub.remove(kFairness + "prioritylevelconfigurations/small");
  CHECK(hub.start_gets("small", kMaps).value().code == 200);
}

TEST_CASE("a request waits in its queue for a quarter of its time limit, and a full queue rejects at once") {
  CrowdedHub hub;
  hub.add_small_level(R"({"type":"Queue","queuing":{"queues":1,"handSize":1,"queueLengthLimit":1}})");
  const auto& waiting = hub.start_gets("small", kMaps);
  CHECK(hub.start_gets("small", kMaps).value().code == 429);
  const std::string pages = "/debug/api_priority_and_fairness/";
  CHECK(hub.get(pages + "dump_requests?includeRequestDetails=1").body.contains(kMaps + ","));
  CHECK(hub.get(pages + "dump_queues").body.contains("\nsmall,             0,      1,"));
  hub.run_for(14s);
  CHECK_FALSE(waiting.has_value());
  hub.run_for(2s);
  CHECK(waiting.value().code == 429);
  std::string levels = hub.get(pages + "dump_priority_levels").body;
  std::erase(levels, ' ');
  CHECK(levels.contains("\nsmall,0,true,false,0,0,0,2,1,0\n"));
}

TEST_CASE("a greedy user fills only his own queues, and his level borrows seats") {
  CrowdedHub hub;
  const std::string limit = R"(current_limit_seats{priority_level="global-default"})";
  CHECK(hub.start_gets("greedy", kSlowList, 500).value().code == 429);
  CHECK(hub.of_everybody("current_inqueue_requests") == 6 * 50);
  CHECK(hub.metric(limit) == 56);  // its part of the seats while all levels are idle
  CHECK(hub.start_gets("modest", kMaps).value().code == 200);
  // This user's second request must wait, but not behind the 300 others.
  hub.start_gets("modest", kSlowList);
  const auto& second = hub.start_gets("modest", kMaps);
  hub.run_for(4s);
  CHECK(second.value().code == 200);
  hub.run_for(7s);
  CHECK(hub.metric(limit) > 200);
  hub.start_gets("greedy", kSlowList, 300);
  hub.clients.stop();
  hub.loop.run_ready();
  CHECK(hub.of_everybody("current_inqueue_requests") == 0);
  CHECK(hub.of_everybody("current_executing_seats") == 0);
}

TEST_CASE("Retry-After doubles while rejections keep coming, and then sinks by ones") {
  RetryAfter retry;
  int seconds = 0;
  for (int i = 0; i < 400; ++i) seconds = retry.note_rejection(Instant(i * 100ms));
  CHECK(seconds == 32);
  CHECK(retry.note_rejection(Instant(100s)) == 31);
}

TEST_CASE("in real time a large list keeps its seats until its body is dropped, and a user has four at a time") {
  CrowdedHub hub({.takes_turns = true});
  Json map = HubFixture::config_map("large");
  map["data"]["a"] = std::string(250'000, 'x');
  REQUIRE(hub.post(kMaps, map).code == 201);
  hub.run_for(2s);
  const auto& fifth = hub.start_gets("greedy", kMaps, 5);
  CHECK(hub.of_everybody("current_executing_seats") == 5 * 3);
  CHECK_FALSE(fifth.has_value());
  CHECK(hub.start_gets("modest", kMaps).value().text() == hub.get(kMaps).body);
  CHECK(Json::parse(hub.start_gets("modest", kMaps + "?pretty=true").value().text())["items"][0]["data"] ==
        map["data"]);
  hub.answers.front().reset();
  hub.loop.run_ready();
  CHECK(fifth.value().code == 200);
  hub.answers.clear();
  CHECK(hub.of_everybody("current_executing_seats") == 0);
}

TEST_CASE("without priority and fairness, reads beyond --max-requests-inflight are refused") {
  CrowdedHub hub({.is_enabled = false, .max_requests_inflight = 3});
  CHECK_FALSE(hub.start_gets("ann", kSlowList, 3).has_value());
  CHECK(hub.start_gets("ann", kMaps).value().code == 429);
  CHECK_FALSE(hub.get(kMaps).headers.has("X-Kubernetes-Pf-Flowschema-Uid"));
}

}  // namespace
}  // namespace kubeloop::apiserver
