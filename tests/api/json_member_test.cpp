// Tests reading the members of a JSON document of any form.
#include "libs/api/codec/json_member.hpp"

#include <doctest/doctest.h>

#include "libs/api/codec/nested_member.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/api/rollout_status.hpp"

TEST_CASE("a JSON member that is absent or of another type reads as empty or zero") {
  const nlohmann::json object = {{"text", "7"}, {"integer", -7}, {"fraction", 1.5}};
  CHECK(kubeloop::api::text_at(object, "text") == "7");
  CHECK(kubeloop::api::number_at(object, "integer") == -7);
  for (const char* name : {"integer", "absent", ""}) CHECK(kubeloop::api::text_at(object, name).empty());
  for (const char* name : {"text", "fraction", "absent"}) CHECK(kubeloop::api::number_at(object, name) == 0);
  CHECK(kubeloop::api::text_at(object["text"], "text").empty());
}

TEST_CASE("a path of JSON members leads through objects only") {
  namespace api = kubeloop::api;
  const auto object = nlohmann::json::parse(R"({"a": {"b": 7, "c.d": 8, "none": null, "list": [1]}})");
  CHECK(api::nested(object, {"a", "c.d"}) == 8);
  CHECK(&api::nested(object, {}) == &object);
  CHECK(&api::json_at(object, "a.b") == &object["a"]["b"]);
  for (const char* path : {"", "b", "a.c.d", "a.b.c", "a.none.b", "a.list.0"})
    CHECK_MESSAGE(api::json_at(object, path).is_null(), path);
  CHECK(api::find_nested(object, {"a", "none"}) != nullptr);
  CHECK(api::find_nested(object, {"a", "absent"}) == nullptr);
}

TEST_CASE("the conditions, the controller and the pod template of an object are found, or are null") {
  namespace api = kubeloop::api;
  const auto cron_job = nlohmann::json::parse(R"({
    "metadata": {"ownerReferences": [{"name": "a"}, {"name": "b", "controller": true}]},
    "spec": {"jobTemplate": {"spec": {"template": "of the Job"}}},
    "status": {"conditions": [{"type": "Ready", "status": "False"}, {"type": "Synced", "status": "True"}]}})");
  CHECK(api::condition_of(cron_job, "Ready")["status"] == "False");
  CHECK(api::has_true_condition(cron_job, "Synced"));
  CHECK_FALSE(api::has_true_condition(cron_job, "Ready"));
  CHECK(api::controller_reference_of(cron_job)["name"] == "b");
  CHECK(api::pod_template_of(cron_job) == "of the Job");
  CHECK(api::pod_template_of(cron_job["spec"]["jobTemplate"]) == "of the Job");
  for (const char* text : {"null", "7", R"({"metadata": [], "spec": "x", "status": {"conditions": 1}})"}) {
    const auto malformed = nlohmann::json::parse(text);
    CHECK(api::condition_of(malformed, "Ready").is_null());
    CHECK(api::controller_reference_of(malformed).is_null());
    CHECK(api::pod_template_of(malformed).is_null());
  }
}

TEST_CASE("a rollout is complete when its status has caught up with its spec") {
  auto deployment = nlohmann::json::parse(R"({"metadata": {"name": "web", "generation": 2}, "spec": {"replicas": 1},
    "status": {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1}})");
  CHECK_FALSE(kubeloop::api::rollout_status("Deployment", deployment).value().is_complete);
  deployment["status"]["observedGeneration"] = 2;
  CHECK(kubeloop::api::rollout_status("Deployment", deployment).value().is_complete);
  deployment["status"]["replicas"] = 2;
  CHECK_FALSE(kubeloop::api::rollout_status("Deployment", deployment).value().is_complete);
}
