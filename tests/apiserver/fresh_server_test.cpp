// What a fresh API server holds, and the conditions that it maintains itself.
#include <doctest/doctest.h>

#include <set>

#include "apiserver/hub/feature_gates.hpp"
#include "tests/apiserver/hub_fixture.hpp"

using namespace kubeloop;
using namespace kubeloop::apiserver;

namespace {

const std::string kFlowControl = "/apis/flowcontrol.apiserver.k8s.io/v1/";
const std::string kApiServices = "/apis/apiregistration.k8s.io/v1/apiservices";

void settle(HubFixture& hub) {
  hub.loop.run_until(hub.loop.now() + std::chrono::seconds(1), [] { return false; });
}

}  // namespace

TEST_CASE("the objects of a fresh server are valid, and a restart changes none of them") {
  HubFixture hub;
  std::vector<std::pair<std::string, std::size_t>> kinds{{kFlowControl + "flowschemas", 11},
                                                         {kFlowControl + "prioritylevelconfigurations", 8},
                                                         {"/apis/networking.k8s.io/v1/servicecidrs", 1},
                                                         {kApiServices, 21}};
  settle(hub);
  for (const auto& [path, count] : kinds) {
    CAPTURE(path);
    const Json list = hub.get(path).json();
    CHECK(list["items"].size() == count);
    for (Json object : list["items"]) {
      CAPTURE(object["metadata"]["name"].get<std::string>());
      object["apiVersion"] = list["apiVersion"];
      object["kind"] = std::string(list["kind"]).substr(0, std::string(list["kind"]).size() - 4);
      const auto same = hub.put(path + "/" + object["metadata"]["name"].get<std::string>(), object);
      CHECK(same.code == 200);
      CHECK(same.json() == object);  // complete: no default was missing, and nothing was written
    }
  }
  const auto before = hub.get(kApiServices).json();
  hub.stop();
  hub.start();
  settle(hub);
  CHECK(hub.get(kApiServices).json()["items"] == before["items"]);
}

TEST_CASE("there is an APIService for each group and version that discovery shows") {
  HubFixture hub;
  std::set<std::string> served{"v1."}, registered;
  const Json groups = hub.get("/apis").json()["groups"];
  for (const auto& group : groups) {
    for (const auto& version : group["versions"]) {
      served.insert(version["version"].get<std::string>() + "." + group["name"].get<std::string>());
    }
  }
  served.erase("v1.apiregistration.k8s.io");
  served.erase("v1.apiextensions.k8s.io");  // it has only an empty list
  const Json services = hub.get(kApiServices).json()["items"];
  for (const auto& one : services) registered.insert(one["metadata"]["name"]);
  CHECK(registered == served);
}

TEST_CASE("the built-in APIService of the metrics gives way to that of metrics-server") {
  HubFixture hub;
  const std::string path = kApiServices + "/v1beta1.metrics.k8s.io";
  const HeaderList helm{{"User-Agent", "Helm/3.19.0"}};
  CHECK(hub.get(path).json()["status"]["conditions"][0]["status"] == "True");
  CHECK(hub.get(path, helm).code == 404);
  CHECK(hub.get(path).code == 200);
  const Json own = Json::parse(R"({"metadata":{"name":"v1beta1.metrics.k8s.io"},"spec":{"group":"metrics.k8s.io",
      "version":"v1beta1","groupPriorityMinimum":100,"versionPriority":100,"insecureSkipTLSVerify":true,
      "service":{"namespace":"kube-system","name":"metrics-server"}}})");
  CHECK(hub.post(kApiServices, own).code == 201);
  CHECK(hub.post(kApiServices, own).code == 409);
  CHECK(hub.get(path, helm).json()["spec"].contains("service"));
}

TEST_CASE("the metrics have each feature gate with its stage and its value") {
  HubFixture hub;
  hub.hub->set_schema(schema_with_gates("MaxUnavailableStatefulSet=true").value());
  const std::string page = hub.get("/metrics").body;
  for (const char* series : {R"({name="SidecarContainers",stage=""} 1)", R"({name="GangScheduling",stage="ALPHA"} 0)",
                             R"({name="MaxUnavailableStatefulSet",stage="BETA"} 1)"}) {
    CHECK_MESSAGE(page.contains(std::string("\nkubernetes_feature_enabled") + series + "\n"), series);
  }
}

TEST_CASE("a FlowSchema says whether its priority level exists") {
  HubFixture hub;
  Json schema{{"metadata", Json{{"name", "mine"}}}};
  schema["spec"]["priorityLevelConfiguration"]["name"] = "own";
  REQUIRE(hub.post(kFlowControl + "flowschemas", schema).code == 201);
  auto dangling = [&] {
    settle(hub);
    return hub.get(kFlowControl + "flowschemas/mine").json()["status"]["conditions"][0]["status"];
  };
  CHECK(dangling() == "True");
  Json level = hub.get(kFlowControl + "prioritylevelconfigurations/system").json();
  level["metadata"] = Json{{"name", "own"}};
  REQUIRE(hub.post(kFlowControl + "prioritylevelconfigurations", level).code == 201);
  CHECK(dangling() == "False");
}

TEST_CASE("the built-in objects of flow control come back, unless their annotation forbids it") {
  HubFixture hub;
  const std::string levels = kFlowControl + "prioritylevelconfigurations/", schemas = kFlowControl + "flowschemas";
  const auto edit = [&](const std::string& name, const char* patch) {
    REQUIRE(hub.patch(levels + name, Json::parse(patch), "merge-patch").code == 200);
  };
  const auto shares = [&](const std::string& name) {
    return hub.get(levels + name).json()["spec"]["limited"]["nominalConcurrencyShares"];
  };
  const auto annotation = [&](const std::string& name) {
    return hub.get(levels + name).json()["metadata"]["annotations"]["apf.kubernetes.io/autoupdate-spec"];
  };
  for (const char* name : {"global-default", "system", "node-high"}) {
    edit(name, R"({"spec":{"limited":{"nominalConcurrencyShares":7}}})");
  }
  for (const char* name : {"system", "catch-all"}) {
    edit(name, R"({"metadata":{"annotations":{"apf.kubernetes.io/autoupdate-spec":"false"}}})");
  }
  edit("node-high", R"({"metadata":{"annotations":null}})");
  edit("exempt", R"({"spec":{"exempt":{"nominalConcurrencyShares":3}}})");
  Json copy = hub.get(schemas + "/probes").json();
  copy["metadata"] = Json{{"name", "copy"}, {"annotations", copy["metadata"]["annotations"]}};
  REQUIRE(hub.post(schemas, copy).code == 201);
  copy["metadata"] = Json{{"name", "own"}};
  REQUIRE(hub.post(schemas, copy).code == 201);
  REQUIRE(hub.remove(schemas + "/probes").code == 200);

  hub.loop.run_until(hub.loop.now() + std::chrono::seconds(61), [] { return false; });
  CHECK(hub.get(schemas + "/probes").code == 200);
  CHECK(hub.get(schemas + "/own").code == 200);
  CHECK(hub.get(schemas + "/copy").code == 404);
  CHECK(shares("global-default") == 20);
  CHECK(hub.get(levels + "global-default").json()["metadata"]["generation"] == 3);
  CHECK(shares("system") == 7);
  CHECK(shares("node-high") == 7);
  CHECK(annotation("node-high") == "false");
  CHECK(annotation("catch-all") == "true");
  CHECK(hub.get(levels + "exempt").json()["spec"]["exempt"]["nominalConcurrencyShares"] == 3);
}

TEST_CASE("component statuses follow the leases of the components") {
  HubFixture hub;
  auto health = [&](const std::string& name) {
    return hub.get("/api/v1/componentstatuses/" + name).json()["conditions"][0]["status"];
  };
  CHECK(health("etcd-0") == "True");
  CHECK(health("scheduler") == "False");
  Json lease{{"metadata", Json{{"name", "kube-scheduler"}}}};
  lease["spec"] =
      Json{{"holderIdentity", "a"}, {"leaseDurationSeconds", 15}, {"renewTime", "2026-01-01T00:00:05.000000Z"}};
  REQUIRE(hub.post("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases", lease).code == 201);
  CHECK(health("scheduler") == "True");
  hub.loop.run_until(hub.loop.now() + std::chrono::minutes(1), [] { return false; });
  CHECK(health("scheduler") == "False");
  CHECK(hub.get("/api/v1/componentstatuses/other").code == 404);
}
