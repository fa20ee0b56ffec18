// Tests HorizontalPodAutoscalers: one stored object is served as autoscaling/v1 and as autoscaling/v2.
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kOldAutoscalers = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
const std::string kNewAutoscalers = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";

Json autoscaler(const char* more) {
  auto out = Json::parse(R"({"metadata":{"name":"web"},"spec":{"maxReplicas":5,
    "scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"web"}}})");
  out["spec"].update(Json::parse(more));
  return out;
}

TEST_CASE("the CPU target of autoscaling/v1 is a metric in autoscaling/v2") {
  HubFixture hub;
  REQUIRE(hub.post(kOldAutoscalers, autoscaler(R"({"targetCPUUtilizationPercentage":60})")).code == 201);
  const auto spec = hub.get(kNewAutoscalers + "/web").json()["spec"];
  CHECK(spec["minReplicas"] == 1);
  CHECK(spec["metrics"] == Json::parse(R"([{"type":"Resource","resource":{"name":"cpu",
    "target":{"type":"Utilization","averageUtilization":60}}}])"));
  CHECK_FALSE(spec.contains("targetCPUUtilizationPercentage"));
}

TEST_CASE("a change through autoscaling/v1 keeps what only autoscaling/v2 can express") {
  HubFixture hub;
  REQUIRE(
      hub.post(kNewAutoscalers, autoscaler(R"({"behavior":{"scaleDown":{"stabilizationWindowSeconds":60}},"metrics":[
    {"type":"Pods","pods":{"metric":{"name":"rps"},"target":{"type":"AverageValue","averageValue":"100"}}},
    {"type":"Object","object":{"metric":{"name":"hits","selector":{"matchLabels":{"a":"b"}}},
      "describedObject":{"kind":"Service","name":"s"},"target":{"type":"Value","value":"7"}}}]})"))
          .code == 201);
  auto before = hub.get(kNewAutoscalers + "/web").json()["spec"];
  auto old = hub.get(kOldAutoscalers + "/web").json();
  CHECK(old["metadata"]["annotations"].size() == 2);
  CHECK_FALSE(old["spec"].contains("metrics"));
  old["spec"]["maxReplicas"] = 9;
  REQUIRE(hub.request("PUT", kOldAutoscalers + "/web", old.dump()).code == 200);
  auto after = hub.get(kNewAutoscalers + "/web").json();
  CHECK_FALSE(after["metadata"].contains("annotations"));
  before["maxReplicas"] = 9;
  CHECK(after["spec"] == before);
}

TEST_CASE("a metric without a type is not the CPU target of autoscaling/v1") {
  HubFixture hub;
  REQUIRE(hub.post(kNewAutoscalers, autoscaler("{}")).code == 201);
  auto object = hub.get(kNewAutoscalers + "/web").json();
  object["status"]["currentMetrics"] =
      Json::parse(R"([{"resource":{"name":"cpu","current":{"averageUtilization":1}}}])");
  REQUIRE(hub.put(kNewAutoscalers + "/web/status", object).code == 200);
  CHECK_FALSE(hub.get(kOldAutoscalers + "/web").json()["status"].contains("currentCPUUtilizationPercentage"));
}

TEST_CASE("the annotation with the current metrics overrides the CPU field of autoscaling/v1") {
  HubFixture hub;
  auto object = hub.post(kOldAutoscalers, autoscaler("{}")).json();
  object["metadata"]["annotations"]["autoscaling.alpha.kubernetes.io/current-metrics"] = R"([{"type":"Resource"}])";
  object["status"]["currentCPUUtilizationPercentage"] = 1;
  REQUIRE(hub.put(kOldAutoscalers + "/web/status", object).code == 200);
  CHECK(hub.get(kNewAutoscalers + "/web").json()["status"]["currentMetrics"] == R"([{"type":"Resource"}])"_json);
}

TEST_CASE("an annotation of autoscaling/v1 that is not JSON is dropped") {
  HubFixture hub;
  auto object = autoscaler("{}");
  for (const char* name : {"metrics", "behavior", "conditions", "current-metrics"}) {
    object["metadata"]["annotations"][std::string("autoscaling.alpha.kubernetes.io/") + name] = "{[";
  }
  CHECK(hub.post(kOldAutoscalers, object).code == 201);
  for (const char* text : {"7", "[7]", "[[]]", "{\"a\":7}", "[{\"type\":7,\"pods\":7,\"resource\":{\"name\":7}}]"}) {
    object["metadata"]["name"] = "web" + std::to_string(std::string_view(text).size());
    for (auto& annotation : object["metadata"]["annotations"]) annotation = text;
    CHECK(hub.post(kOldAutoscalers, object).code < 500);
  }
}

}  // namespace
}  // namespace kubeloop::apiserver
