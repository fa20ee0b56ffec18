// What the recorded conversations (tests/golden/conversations/webhooks) do not show of admission webhooks: Services,
// the limits of what the hub dials, the flow log, restarts and deadlines.
#include <doctest/doctest.h>

#include "apiserver/admission/flow_notes.hpp"
#include "tests/apiserver/hub_fixture.hpp"
#include "tests/apiserver/scripted_hook.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kConfigurationsPath = "/apis/admissionregistration.k8s.io/v1/";
constexpr const char* kHookedMaps = "/api/v1/namespaces/default/configmaps";

struct HookedHub {
  explicit HookedHub(DialerOptions dialing = {}, Duration request_timeout = 60s)
      : hook(std::make_shared<ScriptedHook>(std::move(dialing))), hub(1, options(request_timeout)) {
    hook->env = &hub.env;
  }
  HubOptions options(Duration request_timeout) const {
    HubOptions out = HubFixture::default_options();
    out.webhook_dialer = hook;
    out.request_timeout = request_timeout;
    return out;
  }

  static Json by_url(const std::string& path) {
    return Json{{"url", ScriptedHook::url() + path}, {"caBundle", ScriptedHook::trusting_bundle()}};
  }
  static Json by_service() { return Json::parse(R"({"service":{"namespace":"default","name":"s","path":"/m"}})"); }

  // `type` is "mutating" or "validating".
  void configure(const std::string& type, const Json& client, const std::string& resource = "configmaps") {
    Json webhook = Json::parse(R"({"name":"a.example.com","sideEffects":"None","admissionReviewVersions":["v1"],
        "rules":[{"operations":["*"],"apiGroups":["*"],"apiVersions":["*"]}]})");
    webhook["clientConfig"] = client;
    webhook["rules"][0]["resources"] = Json::array({resource});
    const Json configuration{{"metadata", {{"name", "c"}}}, {"webhooks", Json::array({webhook})}};
    REQUIRE(hub.post(kConfigurationsPath + type + "webhookconfigurations", configuration).code == 201);
  }
  void add_service(const char* spec) {
    const Json service{{"metadata", {{"name", "s"}}}, {"spec", Json::parse(spec)}};
    REQUIRE(hub.post("/api/v1/namespaces/default/services", service).code == 201);
  }
  void add_slice(const std::string& name, const char* endpoint) {
    Json slice = Json::parse(R"({"addressType":"IPv4","ports":[{"port":8443}],
        "metadata":{"labels":{"kubernetes.io/service-name":"s"}}})");
    slice["metadata"]["name"] = name;
    slice["endpoints"] = Json::array({Json::parse(endpoint)});
    REQUIRE(hub.post("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices", slice).code == 201);
  }
  // The message of the refusal; "" if the map can be created.
  std::string refusal() {
    return hub.post(kHookedMaps + std::string("?dryRun=All"), HubFixture::config_map("a")).json().value("message", "");
  }

  std::shared_ptr<ScriptedHook> hook;
  HubFixture hub;
};

TEST_CASE("a webhook's Service is reached only through a ready endpoint that is a pod") {
  HookedHub world(DialerOptions{true, parse_handed_ports("default:app=hook:8443:9443").value()});
  world.configure("mutating", HookedHub::by_service());
  CHECK(world.refusal().ends_with(R"(Post "https://s.default.svc:443/m?timeout=10s": service "s" not found)"));
  world.add_service(R"({"type":"ExternalName","externalName":"localhost"})");
  CHECK(world.refusal().ends_with(R"(unsupported service type "ExternalName")"));
  world.hub.remove("/api/v1/namespaces/default/services/s");
  world.add_service(R"({"ports":[{"port":80}]})");
  CHECK(world.refusal().ends_with(R"(no service port 443 found for service "s")"));
  world.hub.remove("/api/v1/namespaces/default/services/s");
  world.add_service(R"({"ports":[{"port":443}]})");
  world.add_slice("unready", R"({"addresses":["10.128.1.2"],"conditions":{"ready":false}})");
  CHECK(world.refusal().ends_with(R"(no endpoints available for service "s")"));
  world.add_slice("ready", R"({"addresses":["10.128.1.3"],"targetRef":{"kind":"Pod","name":"p"}})");
  CHECK(world.refusal().ends_with("dial tcp 10.128.1.3:8443: connect: connection refused"));
  world.hub.make_default_account();
  REQUIRE(world.hub.post("/api/v1/namespaces/default/pods", HubFixture::pod("p")).code == 201);
  CHECK(world.refusal().ends_with("connection refused"));  // it has no node, and its port is not handed over
  CHECK(world.hook->calls.empty());

  world.hub.patch("/api/v1/namespaces/default/pods/p", Json::parse(R"({"metadata":{"labels":{"app":"hook"}}})"));
  CHECK(world.refusal() == "");
  CHECK(world.hook->calls.size() == 1);
  CHECK(world.hook->server_name == "s.default.svc");
}

TEST_CASE("a hub that calls no url says so, and the configuration can be deleted") {
  HookedHub world(DialerOptions{false, {}});
  world.configure("validating", HookedHub::by_url("/v"), "*/*");
  CHECK(world.refusal().ends_with("this cluster calls no url; it reaches a webhook only by its service"));
  CHECK(world.hook->calls.empty());
  world.hub.stop();
  world.hub.start();
  CHECK(world.refusal().contains("failed calling webhook"));
  CHECK(world.hub.remove(kConfigurationsPath + std::string("validatingwebhookconfigurations/c")).code == 200);
  CHECK(world.refusal() == "");
}

TEST_CASE("a webhook cannot change the address at which the hub reaches a kubelet") {
  HookedHub world;
  world.configure("mutating", HookedHub::by_url("/m"), "nodes");
  world.hook->script = Json::parse(R"({"/m":{"patch":[{"op":"add","path":"/metadata/annotations",
      "value":{"kubeloop.dev/served-at":"127.0.0.1:1","other":"x"}}]}})");
  const auto node = world.hub.post("/api/v1/nodes", Json::parse(R"({"metadata":{"name":"n"}})"));
  CHECK(node.json()["metadata"]["annotations"] == Json{{"other", "x"}});
}

TEST_CASE("the deadline of a request ends the calls of its webhooks") {
  for (const char* type : {"mutating", "validating"}) {
    HookedHub world(DialerOptions(), 2s);
    world.configure(type, HookedHub::by_url("/slow"));
    world.hook->script["/slow"]["delay"] = 8;
    CHECK(world.hub.post(kHookedMaps, HubFixture::config_map("a")).code == 504);
    world.hub.run_for(20s);
    CHECK(world.hub.get(kHookedMaps + std::string("/a")).code == 404);
  }
}

TEST_CASE("webhooks see reviews") {
  HookedHub world;
  world.configure("validating", HookedHub::by_url("/v"), "selfsubjectreviews");
  world.hook->script["/v"]["deny"]["code"] = 403;
  CHECK(world.hub.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", Json::object()).code == 403);
}

TEST_CASE("a small diff names what has changed, and hides values on request") {
  const Json before = Json::parse(R"({"a":{"gone":1,"n":1},"list":[{"name":"app","image":"x"}]})");
  const Json after = Json::parse(
      R"({"a":{"n":2,"new":{"k":"v"}},"list":[{"name":"proxy","image":"envoy"},{"name":"app","image":"x"}]})");
  using Lines = std::vector<std::string>;
  CHECK(small_diff(before, after, true) ==
        Lines{"~ a.n: 1 -> 2", R"(+ a.new.k: "v")", "- a.gone", "+ list[0]: proxy (envoy)"});
  CHECK(small_diff(before, after, false) == Lines{"~ a.n", "+ a.new.k", "- a.gone", "+ list[0]"});
  CHECK(small_diff(Json::object(), Json{{"n", std::vector<int>(20, 1)}}, true).back() == "and 12 more");
}

TEST_CASE("--pod-ports takes only a namespace, a selector and two ports") {
  const auto ports = parse_handed_ports("a:app=x,tier in (b):443:9443;b::80:8080:http");
  REQUIRE(ports);
  CHECK((ports->at(0).is_tls && ports->at(0).local_port == 9443 && !ports->at(1).is_tls));
  for (const char* text : {"a", "a:x:1", "A:x:1:2", "a:x in:1:2", "a:x:0:2", "a:x:1:70000", "a:x:1:example.com:2"}) {
    CHECK_MESSAGE(!parse_handed_ports(text), text);
  }
}

}  // namespace
}  // namespace kubeloop::apiserver
