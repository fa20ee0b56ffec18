// Tests what an update of a CustomResourceDefinition may change. tests/golden has the rules for new ones.
#include <doctest/doctest.h>

#include "apiserver/kinds/custom/definition/strategy.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kAllDefinitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const std::string kGadgetDefinition = kAllDefinitions + "/gadgets.example.com";

Json gadget_definition() {
  return Json::parse(R"({"metadata":{"name":"gadgets.example.com"},"spec":{
    "group":"example.com","scope":"Namespaced","names":{"plural":"gadgets","kind":"Gadget"},
    "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",
      "properties":{"a":{"type":"string","format":"colour"}}}}}]}})");
}

TEST_CASE("a definition remembers every version that was its storage version") {
  HubFixture hub;
  REQUIRE(hub.post(kAllDefinitions, gadget_definition()).code == 201);
  hub.run_for(std::chrono::seconds(1));
  Json definition = hub.get(kGadgetDefinition).json();
  Json& versions = definition["spec"]["versions"];
  versions.push_back(Json(versions[0]));
  versions[0]["storage"] = false;
  versions[1]["name"] = "v2";
  Json changed = hub.request("PUT", kGadgetDefinition, definition.dump()).json();
  CHECK(changed["status"]["storedVersions"] == Json::array({"v1", "v2"}));
  CHECK(changed["metadata"]["generation"] == 2);

  hub.run_for(std::chrono::seconds(1));
  changed = hub.get(kGadgetDefinition).json();
  changed["spec"]["versions"].erase(0);
  Json refusal = hub.request("PUT", kGadgetDefinition, changed.dump()).json();
  CHECK(refusal["details"]["causes"][0]["field"] == "status.storedVersions[0]");
}

TEST_CASE("an update of a definition is warned only of the unknown formats that it adds") {
  HubFixture hub;
  CHECK(hub.post(kAllDefinitions, gadget_definition()).header("Warning").contains("colour"));
  hub.run_for(std::chrono::seconds(1));
  Json definition = hub.get(kGadgetDefinition).json();
  definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["b"] = {{"type", "string"},
                                                                                       {"format", "smell"}};
  const auto answer = hub.request("PUT", kGadgetDefinition, definition.dump());
  CHECK(answer.headers.all("Warning").size() == 1);
  CHECK(answer.header("Warning").contains("smell"));
}

TEST_CASE("scope, kind and a working CA bundle of a definition are fixed once it is established") {
  Json old = gadget_definition();
  definition_strategy().set_defaults(old);
  Json changed = old;
  changed["spec"]["scope"] = "Cluster";
  changed["spec"]["names"]["kind"] = "Gizmo";
  changed["spec"]["conversion"] = Json::parse(R"({"strategy":"Webhook","webhook":{
    "conversionReviewVersions":["v1"],"clientConfig":{"url":"https://example.com","caBundle":"Cg=="}}})");
  auto refused_fields = [&] {
    FieldErrors errors;
    definition_strategy().validate_update(changed, old, errors);
    Json fields = Json::array();
    for (const auto& error : errors) fields.push_back(error.field);
    return fields;
  };
  CHECK(refused_fields() == Json::array());
  old["status"]["conditions"] = Json::parse(R"([{"type":"Established","status":"True"}])");
  CHECK(refused_fields() ==
        Json::array({"spec.conversion.webhookClientConfig.caBundle", "spec.scope", "spec.names.kind"}));
}

}  // namespace
}  // namespace kubeloop::apiserver
