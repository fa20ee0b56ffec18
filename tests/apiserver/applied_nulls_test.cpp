// Tests server-side apply of values that are null or of the wrong type. The expected values are those of
// kube-apiserver, from tests/differential/run.
#include "tests/apiserver/hub_fixture.hpp"
#include "tests/apiserver/scripted_hook.hpp"

namespace kubeloop::apiserver {
namespace {

TEST_CASE("the last applied configuration has an empty text for an annotation that is null") {
  const std::string last = "kubectl.kubernetes.io/last-applied-configuration";
  HubFixture hub;
  Json map = Json::parse(R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}})");
  const auto recorded = [&](const Json& annotations) {
    map["metadata"]["annotations"] = annotations;
    const auto answer = hub.request("PATCH", "/api/v1/namespaces/default/configmaps/a?fieldManager=kubectl", map.dump(),
                                    {{"Content-Type", "application/apply-patch+yaml"}});
    REQUIRE_MESSAGE(answer.code == 200, answer.body);
    return Json::parse(answer.json()["metadata"]["annotations"][last].get<std::string>())["metadata"];
  };
  map["metadata"]["annotations"][last] = "{}";
  REQUIRE(hub.post("/api/v1/namespaces/default/configmaps", map).code == 201);
  CHECK(recorded(Json::parse(R"({"x":null})")) == Json::parse(R"({"name":"a","annotations":{"x":""}})"));
}

TEST_CASE("bytes that are no string are refused before conflicts are looked for") {
  HubFixture hub;
  Json secret = Json::parse(R"({"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"},"data":{"x":"YQ=="}})");
  REQUIRE(hub.post("/api/v1/namespaces/default/secrets", secret).code == 201);
  secret["data"]["x"] = true;
  const auto answer = hub.request("PATCH", "/api/v1/namespaces/default/secrets/a?fieldManager=two", secret.dump(),
                                  {{"Content-Type", "application/apply-patch+yaml"}});
  CHECK(answer.code == 500);
  CHECK(answer.body.contains(".data.x: expected string, got"));
}

TEST_CASE("a conversion webhook gets a label that is null, and must not return it so") {
  HubOptions options = HubFixture::default_options();
  const auto hook = std::make_shared<ScriptedHook>();
  options.webhook_dialer = hook;
  HubFixture hub(KubernetesRelease(), std::move(options));
  hook->env = &hub.env;
  Json definition = Json::parse(R"({"metadata":{"name":"gadgets.example.com"},"spec":{"group":"example.com",
    "names":{"kind":"Gadget","plural":"gadgets"},"scope":"Cluster","versions":[
      {"name":"v1","served":true,"storage":false,"schema":{"openAPIV3Schema":{"type":"object"}}},
      {"name":"v2","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}],
    "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"]}}}})");
  definition["spec"]["conversion"]["webhook"]["clientConfig"] = {{"url", ScriptedHook::url() + "/convert"},
                                                                 {"caBundle", ScriptedHook::trusting_bundle()}};
  REQUIRE(hub.post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition).code == 201);
  hub.run_for(std::chrono::seconds(5));
  const auto apply_in = [&](const std::string& version) {
    Json gadget = Json::parse(R"({"kind":"Gadget","metadata":{"name":"a","labels":{"x":null}}})");
    gadget["apiVersion"] = "example.com/" + version;
    return hub.request("PATCH", "/apis/example.com/" + version + "/gadgets/a?fieldManager=one", gadget.dump(),
                       {{"Content-Type", "application/apply-patch+yaml"}});
  };
  CHECK(message_of(apply_in("v1")) ==
        "conversion webhook for example.com/v1, Kind=Gadget returned invalid metadata: metadata.labels[x] must be a "
        "string, but is <nil> in converted object");
  CHECK(apply_in("v2").json()["metadata"]["labels"] == Json::parse(R"({"x":""})"));
}

}  // namespace
}  // namespace kubeloop::apiserver
