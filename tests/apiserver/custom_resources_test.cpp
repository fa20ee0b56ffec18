// Tests what recordings cannot show about custom resources: restarts, watches while a definition changes or goes, and
// names that built-in kinds have too.
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kDefinitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const std::string kBoats = "/apis/example.com/v1/namespaces/default/boats";

Json boat_definition(const std::string& kind = "Boat", const std::string& plural = "boats") {
  Json definition = Json::parse(R"({"spec": {"group": "example.com", "scope": "Namespaced", "versions": [
    {"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "properties": {
      "spec": {"type": "object", "properties": {"host": {"type": "string", "description": "a \"}\\"}}}}}}}]}})");
  definition["metadata"]["name"] = plural + ".example.com";
  definition["spec"]["names"] = {{"kind", kind}, {"plural", plural}};
  return definition;
}

void define_kind(HubFixture& hub, const Json& definition) {
  const auto made = hub.post(kDefinitions, definition);
  REQUIRE_MESSAGE(made.code == 201, made.body);
  hub.run_for(std::chrono::seconds(1));
}

Json boat(const std::string& name, const std::string& kind = "Boat") {
  return {{"apiVersion", "example.com/v1"}, {"kind", kind}, {"metadata", {{"name", name}}}, {"spec", {{"host", name}}}};
}

}  // namespace

TEST_CASE("custom objects are served at once after a restart") {
  HubFixture hub;
  define_kind(hub, boat_definition());
  REQUIRE(hub.post(kBoats, boat("anna")).code == 201);
  hub.stop();
  hub.start();
  CHECK(hub.get(kBoats).json()["items"][0]["spec"]["host"] == "anna");
  CHECK(hub.post(kBoats, boat("berta")).code == 201);
}

TEST_CASE("a watch gets every deletion before it ends with its definition, and other watches continue") {
  HubFixture hub;
  define_kind(hub, boat_definition());
  for (const char* name : {"a", "b", "c"}) REQUIRE(hub.post(kBoats, boat(name)).code == 201);
  auto boats = hub.watch(kBoats + "?watch=true");
  auto maps = hub.watch(kMaps + "?watch=true");
  CHECK(hub.events(boats).size() == 3);
  REQUIRE(hub.remove(kDefinitions + "/boats.example.com").code == 200);
  hub.run_for(std::chrono::seconds(1));
  const auto events = hub.events(boats);
  CHECK(std::ranges::count_if(events, [](const Json& event) { return event["type"] == "DELETED"; }) == 3);
  CHECK(boats.is_over);
  hub.events(maps);
  CHECK(!maps.is_over);
  define_kind(hub, boat_definition());
  CHECK(hub.get(kBoats).json()["items"].empty());
}

TEST_CASE("the deletion of a definition goes on after a restart") {
  HubFixture hub;
  define_kind(hub, boat_definition());
  Json held = boat("held");
  held["metadata"]["finalizers"] = {"example.com/moored"};
  REQUIRE(hub.post(kBoats, held).code == 201);
  REQUIRE(hub.remove(kDefinitions + "/boats.example.com").code == 200);
  hub.stop();
  hub.start();
  hub.run_for(std::chrono::seconds(1));
  CHECK(hub.post(kBoats, boat("late")).code == 403);
  REQUIRE(hub.patch(kBoats + "/held", Json::parse(R"({"metadata":{"finalizers":null}})"), "merge-patch").code == 200);
  hub.run_for(std::chrono::seconds(1));
  CHECK(hub.get(kDefinitions + "/boats.example.com").code == 404);
}

TEST_CASE("objects that are older than a default or a selectable field are read and selected by them") {
  HubFixture hub;
  Json definition = boat_definition();
  define_kind(hub, definition);
  for (int i = 0; i < 30; ++i) REQUIRE(hub.post(kBoats, boat("b" + std::to_string(i))).code == 201);
  auto before = hub.watch(kBoats + "?watch=true");
  Json& version = definition["spec"]["versions"][0];
  version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["masts"] = {{"type", "integer"},
                                                                                       {"default", 2}};
  version["selectableFields"] = Json::parse(R"([{"jsonPath": ".spec.host"}, {"jsonPath": ".spec.masts"}])");
  REQUIRE(hub.patch(kDefinitions + "/boats.example.com", definition, "merge-patch").code == 200);
  hub.events(before);
  CHECK(before.is_over);
  CHECK(hub.get(kBoats + "?fieldSelector=spec.masts=2").json()["items"].size() == 30);
  const Json found = hub.get(kBoats + "?fieldSelector=spec.host=b27").json()["items"];
  REQUIRE(found.size() == 1);
  CHECK(found[0]["spec"]["masts"] == 2);
  CHECK(found[0] == hub.get(kBoats + "/b27").json());
}

TEST_CASE("custom kinds with the names of built-in ones get none of their rules") {
  HubFixture hub;
  for (const auto& [kind, plural] : {std::pair("Pod", "pods"),
                                     {"Event", "events"},
                                     {"ResourceClaim", "resourceclaims"},
                                     {"ComponentStatus", "services"},
                                     {"Namespace", "spaces"}}) {
    CAPTURE(kind);
    define_kind(hub, boat_definition(kind, plural));
    const auto path = std::string("/apis/example.com/v1/namespaces/default/") + plural;
    CHECK(hub.post(path, boat("a", kind)).json()["spec"] == Json{{"host", "a"}});
    CHECK(hub.remove(path + "/a").json()["status"] == "Success");
  }
}

TEST_CASE("a definition cannot add objects to a built-in resource") {
  HubFixture hub;
  Json definition = boat_definition("ClusterRoleBinding", "clusterrolebindings");
  definition["metadata"] = {{"name", "clusterrolebindings.rbac.authorization.k8s.io"},
                            {"annotations", {{"api-approved.kubernetes.io", "unapproved"}}}};
  definition["spec"]["group"] = "rbac.authorization.k8s.io";
  definition["spec"]["versions"][0]["name"] = "v2";
  define_kind(hub, definition);
  CHECK(hub.get("/apis/rbac.authorization.k8s.io/v2/clusterrolebindings").code == 404);
}

}  // namespace kubeloop::apiserver
