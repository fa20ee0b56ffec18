// Tests that the hub's OpenAPI documents follow the definitions.
#include <doctest/doctest.h>

#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

TEST_CASE("OpenAPI follows a definition from its creation to its deletion, and the other documents stay") {
  const std::string definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const std::string path = "apis/example.com/v1", name = "com.example.v1.Gadget";
  HubFixture hub;
  auto index = [&hub] {
    hub.run_for(std::chrono::seconds(1));
    return hub.get("/openapi/v3").json()["paths"];
  };
  const Json built_in = index();
  REQUIRE(hub.request("POST", definitions, R"({"metadata":{"name":"gadgets.example.com"},"spec":{
    "group":"example.com","scope":"Cluster","names":{"plural":"gadgets","kind":"Gadget"},"versions":[
    {"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","description":"old"}}}]}})")
              .code == 201);
  const auto first = index()[path].value("serverRelativeURL", "");
  CHECK(hub.get(first).json()["components"]["schemas"][name]["description"] == "old");
  CHECK(hub.get("/openapi/v2").json()["definitions"][name]["description"] == "old");

  const Json change =
      Json::parse(R"([{"op":"replace","path":"/spec/versions/0/schema/openAPIV3Schema/description","value":"new"}])");
  REQUIRE(hub.patch(definitions + "/gadgets.example.com", change, "json-patch").code == 200);
  const auto second = index()[path].value("serverRelativeURL", "");
  CHECK(second != first);
  CHECK(hub.get(second).header("Cache-Control") == "public, immutable");
  CHECK(hub.get(second).json()["components"]["schemas"][name]["description"] == "new");
  CHECK(hub.get("/openapi/v2").json()["definitions"][name]["description"] == "new");

  REQUIRE(hub.remove(definitions + "/gadgets.example.com").code == 200);
  CHECK(index() == built_in);
  CHECK(hub.get(second).code == 404);
  CHECK_FALSE(hub.get("/openapi/v2").json()["definitions"].contains(name));
}

}  // namespace
}  // namespace kubeloop::apiserver
