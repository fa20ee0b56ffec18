// APIServices of other servers: their condition, discovery, and what is passed on to them.
#include <doctest/doctest.h>

#include "apiserver/admission/webhooks/dialer.hpp"
#include "libs/api/schema/discovery.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kRemoteApiService = "/apis/apiregistration.k8s.io/v1/apiservices/v1.shop.io";
constexpr const char* kRemoteCarts = "/apis/shop.io/v1/namespaces/default/carts";

// The program behind a handed port.
class RemoteServer final : public WebhookDialer {
 public:
  using Opened = Result<std::shared_ptr<http::Transport>>;
  RemoteServer() : WebhookDialer(DialerOptions{true, parse_handed_ports("default:app=shop:8443:9443").value()}) {}

  Opened open_url(const http::AbsoluteUrl&, const http::ClientTls&) override { return failure(400, "", "no url"); }
  Opened open_local(const HandedPort&, const http::ClientTls& tls) override {
    return std::make_shared<Connection>(*this, tls.trusts_any_server);
  }

  const Env* env = nullptr;
  bool hangs = false, redirects = false;
  http::Request last;

 private:
  struct Connection final : http::Transport {
    Connection(RemoteServer& s, bool t) : server(s), is_trusted(t) {}
    awaitable<Result<http::Response>> send(http::Request request) override {
      if (!is_trusted) co_return failure(503, "ServiceUnavailable", "certificate verify failed");
      if (server.hangs) co_await sleep_for(*server.env, 1h);
      co_return server.answer(std::move(request));
    }
    RemoteServer& server;
    bool is_trusted;
  };

  http::Response answer(http::Request request) {
    last = std::move(request);
    http::Response response(200, "application/json", R"({"kind":"CartList"})");
    if (last.target == "/openapi/v3") {
      response.body = R"({"paths":{"apis/shop.io/v1":{"serverRelativeURL":"/openapi/v3/apis/shop.io/v1?hash=AB"}}})";
    } else if (last.target.ends_with("/v1")) {
      response.body = R"({"resources":[{"name":"carts/status","kind":"Cart","verbs":["get"]},7,{"name":"/"},
          {"name":"carts","singularName":"cart","namespaced":true,"kind":"Cart","verbs":["list",1]}]})";
    } else if (redirects) {
      response.code = 302;
      response.headers.add("Location", "https://elsewhere.example.com");
    }
    return response;
  }
};

struct AggregatingHub {
  AggregatingHub() : server(std::make_shared<RemoteServer>()), hub(1, options()) { server->env = &hub.env; }
  HubOptions options() const {
    HubOptions out = HubFixture::default_options();
    out.webhook_dialer = server;
    return out;
  }

  void create(const std::string& path, const char* object) { REQUIRE(hub.post(path, Json::parse(object)).code == 201); }
  void add_api_service(const std::string& group = "shop.io", const std::string& version = "v1") {
    Json object = Json::parse(R"({"spec":{"service":{"namespace":"default","name":"s"},"insecureSkipTLSVerify":true,
        "groupPriorityMinimum":17850,"versionPriority":10}})");
    object["metadata"]["name"] = version + "." + group;
    object["spec"].update({{"group", group}, {"version", version}});
    const std::string all = "/apis/apiregistration.k8s.io/v1/apiservices";
    hub.remove(all + "/" + version + "." + group);
    REQUIRE(hub.post(all, object).code == 201);
  }
  void add_service() {
    create("/api/v1/namespaces/default/services", R"({"metadata":{"name":"s"},"spec":{"ports":[{"port":443}]}})");
  }
  void add_slice() {
    create("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
           R"({"metadata":{"name":"s","labels":{"kubernetes.io/service-name":"s"}},"addressType":"IPv4",
           "ports":[{"port":8443}],"endpoints":[{"addresses":["10.128.1.3"],"targetRef":{"kind":"Pod","name":"p"}}]})");
  }
  void add_pod() {
    hub.make_default_account();
    create("/api/v1/namespaces/default/pods",
           R"({"metadata":{"name":"p","labels":{"app":"shop"}},"spec":{"containers":[{"name":"c","image":"i"}]}})");
  }
  void add_all() {
    add_pod();
    add_service();
    add_slice();
    add_api_service();
    REQUIRE(reason_after(2s) == "Passed");
  }
  std::string reason_after(Duration duration) {
    hub.run_for(duration);
    return hub.get(kRemoteApiService).json()["status"]["conditions"][0]["reason"];
  }
  // The entry of shop.io/v1; null if there is none.
  Json discovered() {
    const Json groups = hub.get("/apis", {{"Accept", std::string(api::kAggregatedDiscovery)}}).json()["items"];
    for (const Json& group : groups) {
      if (group["metadata"]["name"] == "shop.io") return group["versions"][0];
    }
    return nullptr;
  }

  std::shared_ptr<RemoteServer> server;
  HubFixture hub;
};

TEST_CASE("an APIService is Available once its Service has an endpoint that answers") {
  AggregatingHub world;
  world.add_api_service();
  CHECK(world.reason_after(2s) == "ServiceNotFound");
  CHECK(world.hub.get(kRemoteCarts).body == "service unavailable\n");
  CHECK(world.discovered() == Json{{"version", "v1"}, {"freshness", "Stale"}});
  world.add_service();
  CHECK(world.reason_after(2s) == "EndpointsNotFound");
  world.add_slice();
  CHECK(world.reason_after(2s) == "FailedDiscoveryCheck");
  world.add_pod();
  CHECK(world.reason_after(31s) == "Passed");
  CHECK(world.hub.get(kRemoteCarts).json()["kind"] == "CartList");

  world.hub.stop();
  world.hub.start();
  CHECK(world.hub.get(kRemoteCarts).code == 200);
  world.hub.patch("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/s", Json{{"endpoints", nullptr}});
  CHECK(world.reason_after(2s) == "MissingEndpoints");
  world.hub.patch(kRemoteApiService, Json::parse(R"({"spec":{"service":{"port":1}}})"));
  CHECK(world.reason_after(2s) == "ServicePortError");
  world.hub.remove(kRemoteApiService);
  CHECK(world.hub.get(kRemoteCarts).code == 404);
  CHECK(world.discovered().is_null());
}

TEST_CASE("discovery and OpenAPI list what the other server serves, by its priority") {
  AggregatingHub world;
  world.add_all();
  const Json carts = world.discovered()["resources"];
  REQUIRE(carts.size() == 1);
  CHECK(carts[0]["scope"] == "Namespaced");
  CHECK(carts[0]["verbs"] == Json::array({"list"}));
  CHECK(carts[0]["subresources"][0]["subresource"] == "status");
  world.add_api_service("shop.io", "v2");
  const Json groups = world.hub.get("/apis").json()["groups"];
  CHECK(groups[1]["name"] == "shop.io");
  CHECK(groups[2]["name"] == "apps");
  CHECK(world.hub.get("/apis/shop.io").json()["preferredVersion"]["version"] == "v2");
  const Json link = world.hub.get("/openapi/v3").json()["paths"]["apis/shop.io/v1"]["serverRelativeURL"];
  CHECK(world.hub.get(link).code == 200);
  CHECK(world.server->last.target == "/openapi/v3/apis/shop.io/v1?hash=AB");
}

TEST_CASE("the other server learns who the user is, and nothing that the user claims") {
  AggregatingHub world;
  world.add_all();
  const auto answer = world.hub.request("POST", kRemoteCarts + std::string("?a=b"), "body",
                                        {{"Impersonate-User", "ann"},
                                         {"Impersonate-Group", "system:masters"},
                                         {"Impersonate-Extra-a%2Fb", "c"},
                                         {"X-Remote-Group", "forged"},
                                         {"Accept", "application/yaml"}});
  CHECK(answer.body == R"({"kind":"CartList"})");
  const http::Request& seen = world.server->last;
  CHECK(seen.target == kRemoteCarts + std::string("?a=b"));
  CHECK(seen.body == "body");
  CHECK(seen.headers.get("X-Remote-User") == "ann");
  CHECK(seen.headers.all("X-Remote-Group") == std::vector<std::string_view>{"system:masters", "system:authenticated"});
  CHECK(seen.headers.get("X-Remote-Extra-a%2Fb") == "c");
  CHECK_FALSE(seen.headers.has("Impersonate-User"));

  world.hub.peer = HubFixture::make_peer("ann\r\nX-Remote-Group: a", {"system:masters"});
  CHECK(world.hub.get(kRemoteCarts).code == 503);
  world.hub.peer = HubFixture::make_peer("bob", {});
  CHECK(world.hub.get(kRemoteCarts).code == 403);
}

TEST_CASE("another server that redirects, hangs or has a wrong certificate gives an error") {
  AggregatingHub world;
  world.add_all();
  world.server->redirects = true;
  CHECK(world.hub.get(kRemoteCarts).code == 502);
  world.server->hangs = true;
  CHECK(world.hub.get(kRemoteCarts + std::string("?timeout=1s")).code == 504);
  CHECK(world.reason_after(45s) == "FailedDiscoveryCheck");
  world.server->hangs = false;
  world.hub.patch(kRemoteApiService, Json::parse(R"({"spec":{"insecureSkipTLSVerify":false}})"));
  CHECK(world.reason_after(15s) == "Passed");
  CHECK(world.hub.get(kRemoteCarts).body.contains("certificate signed by unknown authority"));
  CHECK(world.discovered()["freshness"] == "Stale");
}

TEST_CASE("an APIService cannot take a built-in version away, and only a real program replaces the metrics API") {
  AggregatingHub world;
  world.add_api_service("apps");
  world.add_api_service("metrics.k8s.io", "v1beta1");
  CHECK(world.hub.get("/apis/metrics.k8s.io/v1beta1/nodes").json()["kind"] == "NodeMetricsList");
  world.add_all();
  CHECK(world.hub.get("/apis/apps/v1/deployments").json()["kind"] == "DeploymentList");
  CHECK(world.hub.get("/apis/metrics.k8s.io/v1beta1/nodes").json()["kind"] == "CartList");
}

}  // namespace
}  // namespace kubeloop::apiserver
