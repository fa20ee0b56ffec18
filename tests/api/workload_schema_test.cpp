// Tests the schema tables of the workload kinds (such as Deployment and Job) against facts copied by hand from the
// API's documentation, and the defaults that decoding fills in.
#include <doctest/doctest.h>

#include <algorithm>

#include "libs/api/codec/json.hpp"
#include "libs/api/schema/discovery.hpp"
#include "libs/api/schema/schema.hpp"
#include "tests/api/schema_field.hpp"

using namespace kubeloop;
using namespace kubeloop::api;
using nlohmann::json;

namespace {

json decode_with_defaults(std::string_view group, std::string_view version, std::string_view kind,
                          std::string_view text) {
  const KindInfo* info = Schema::builtin().find_kind(group, version, kind);
  REQUIRE(info != nullptr);
  auto decoded = decode_object(Schema::builtin(), *info, text);
  REQUIRE_MESSAGE(decoded.has_value(), decoded.error().message());
  CHECK(decoded->warnings.empty());
  apply_defaults(*info->type, decoded->object);
  return decoded->object;
}

}  // namespace

TEST_CASE("field numbers, merge rules and other facts of the workload types") {
  CHECK(schema_field("apps/v1.DeploymentSpec", "progressDeadlineSeconds").number == 9);
  CHECK(schema_field("apps/v1.DeploymentSpec", "strategy").merge_strategy == MergeStrategy::kRetainKeys);
  CHECK(schema_field("apps/v1.DeploymentSpec", "selector").is_required);
  CHECK(schema_field("apps/v1.DeploymentStatus", "readyReplicas").number == 7);
  CHECK(schema_field("apps/v1.DeploymentStatus", "conditions").merge_key == "type");
  CHECK(schema_field("apps/v1.DeploymentCondition", "lastUpdateTime").number == 6);
  CHECK(schema_field("apps/v1.RollingUpdateDeployment", "maxSurge").scalar == Scalar::kIntOrString);
  CHECK(schema_field("apps/v1.ReplicaSetSpec", "minReadySeconds").number == 4);
  CHECK(schema_field("apps/v1.ReplicaSetStatus", "terminatingReplicas").is_pointer);
  CHECK(schema_field("core/v1.PodTemplateSpec", "spec").type == Schema::builtin().find_type("core/v1.PodSpec"));
  CHECK(schema_field("batch/v1.JobSpec", "managedBy").number == 15);
  CHECK(schema_field("batch/v1.JobSpec", "successPolicy").number == 16);
  CHECK(schema_field("batch/v1.JobStatus", "conditions").list_type == "atomic");
  CHECK(schema_field("batch/v1.JobStatus", "conditions").merge_key == "type");
  CHECK(schema_field("batch/v1.JobStatus", "ready").number == 9);
  CHECK(schema_field("batch/v1.UncountedTerminatedPods", "failed").list_type == "set");
  CHECK(schema_field("autoscaling/v1.ScaleStatus", "selector").number == 2);
}

TEST_CASE("the workload kinds") {
  const Schema& schema = Schema::builtin();
  const KindInfo* deployments = schema.find_resource("apps", "v1", "deployments");
  REQUIRE(deployments != nullptr);
  CHECK(deployments->short_names == std::vector<std::string>{"deploy"});
  CHECK(schema.find_resource("apps", "v1", "replicasets")->short_names == std::vector<std::string>{"rs"});
  CHECK(schema.find_resource("batch", "v1", "jobs")->short_names.empty());
  CHECK(schema.find_resource("batch", "v1", "jobs")->categories == std::vector<std::string>{"all"});
  CHECK_FALSE(schema.find_kind("autoscaling", "v1", "Scale")->is_served);
  const json resources = json::parse(discovery_resource_list(schema, "apps", "v1").value())["resources"];
  const json scale = json::parse(R"({"name":"deployments/scale","singularName":"","namespaced":true,
    "group":"autoscaling","version":"v1","kind":"Scale","verbs":["get","patch","update"]})");
  CHECK(std::find(resources.begin(), resources.end(), scale) != resources.end());
  // The same order as in a real Kubernetes cluster.
  const std::string groups = discovery_group_list(schema);
  CHECK(groups.find("\"apps\"") < groups.find("\"events.k8s.io\""));
  CHECK(groups.find("\"events.k8s.io\"") < groups.find("\"autoscaling\""));
  CHECK(groups.find("\"autoscaling\"") < groups.find("\"batch\""));
  // Clients prefer the first version.
  CHECK(groups.find("autoscaling/v2") < groups.find("autoscaling/v1"));
}

TEST_CASE("the defaults of the workload kinds") {
  const json deployment = decode_with_defaults("apps", "v1", "Deployment", R"({"metadata":{"name":"d"},"spec":{}})");
  CHECK(deployment["spec"]["replicas"] == 1);
  CHECK(deployment["spec"]["revisionHistoryLimit"] == 10);
  CHECK(deployment["spec"]["progressDeadlineSeconds"] == 600);
  CHECK(deployment["spec"]["strategy"] == json::parse(R"({"type":"RollingUpdate"})"));
  CHECK(deployment["spec"]["template"]["spec"]["restartPolicy"] == "Always");
  CHECK(deployment["spec"]["template"]["metadata"] == json::object());
  CHECK(deployment["status"] == json::object());
  const json set =
      decode_with_defaults("apps", "v1", "ReplicaSet", R"({"metadata":{"name":"r"},"spec":{"replicas":0}})");
  CHECK(set["spec"]["replicas"] == 0);
  CHECK(set["status"] == json::parse(R"({"replicas":0})"));
  const json job =
      decode_with_defaults("batch", "v1", "Job", R"({"spec":{"podFailurePolicy":{"rules":[{"action":"Ignore",
    "onPodConditions":[{"type":"DisruptionTarget"}]}]}}})");
  CHECK(job["spec"]["podFailurePolicy"]["rules"][0]["onPodConditions"][0]["status"] == "True");
  // Kubernetes' encoder leaves out spec.replicas if it is 0, but not status.replicas.
  const json scale = decode_with_defaults("autoscaling", "v1", "Scale", R"({"spec":{"replicas":0}})");
  CHECK(scale["spec"] == json::object());
  CHECK(scale["status"] == json::parse(R"({"replicas":0})"));
}
