// Tests rules for which there is no recording. Each case names the function of Kubernetes v1.35 that has the rule.
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

Answer create_from(HubFixture& hub, const std::string& path, const char* body) {
  return hub.post(path, Json::parse(body));
}

Answer merge_into(HubFixture& hub, const std::string& path, const char* patch) {
  return hub.patch(path, Json::parse(patch), "merge-patch");
}

// The fields that a 422 names, in its order.
std::string refused_fields(const Answer& answer) {
  REQUIRE_MESSAGE(answer.code == 422, answer.body);
  std::string all;
  const Json status = answer.json();
  for (const Json& cause : status["details"]["causes"]) all += (all.empty() ? "" : " ") + cause.value("field", "");
  return all;
}

TEST_CASE("ValidateFlowSchema, ValidatePriorityLevelConfiguration: the mandatory objects keep their specs") {
  HubFixture hub;
  const std::string schemas = "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/";
  const std::string levels = "/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations/";
  const char* earlier = R"({"spec":{"matchingPrecedence":77}})";
  for (const std::string name : {"exempt", "catch-all"}) {
    CHECK(causes_of(merge_into(hub, schemas + name, earlier)).ends_with(name + "' must equal the fixed value"));
    CHECK(merge_into(hub, schemas + name, R"({"metadata":{"labels":{"a":"b"}}})").code == 200);
    CHECK(merge_into(hub, levels + name, R"({"metadata":{"labels":{"a":"b"}}})").code == 200);
  }
  CHECK(merge_into(hub, schemas + "probes", earlier).code == 200);
  CHECK(refused_fields(merge_into(hub, levels + "catch-all", R"({"spec":{"limited":{"lendablePercent":5}}})")) ==
        "spec");
  CHECK(merge_into(hub, levels + "exempt", R"({"spec":{"exempt":{"lendablePercent":5}}})").code == 200);
  auto other = merge_into(hub, levels + "exempt", R"({"spec":{"type":"Other"}})");
  CHECK(refused_fields(other) == "spec.type spec.type spec");
  CHECK(causes_of(other).starts_with(R"(spec.type: Invalid value: "Other": must be 'Exempt' if and only if)"));
  CHECK(causes_of(other).ends_with("except the 'spec.exempt' field must equal the fixed value"));
  const char* marked =
      R"({"metadata":{"annotations":{"flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares":""}}})";
  CHECK(refused_fields(merge_into(hub, levels + "system", marked)) == "metadata.annotations");
  CHECK(refused_fields(merge_into(hub, schemas + "probes", R"({"spec":{"rules":[{}]}})")) ==
        "spec.rules[0].subjects spec.rules[0]");
  CHECK(causes_of(merge_into(hub, schemas + "probes/status", R"({"status":{"conditions":[{"status":"True"}]}})")) ==
        "status.conditions[0].type: Required value");
}

TEST_CASE("ValidateAPIService and its strategy: names, and the condition of a local one") {
  HubFixture hub;
  const std::string services = "/apis/apiregistration.k8s.io/v1/apiservices";
  Json service =
      Json::parse(R"({"spec":{"group":"a.io","version":"v1","groupPriorityMinimum":1,"versionPriority":1}})");
  CHECK(causes_of(hub.post(services, service)) == "metadata.name: Required value: name or generateName is required");
  service["metadata"]["name"] = "a%b";
  CHECK(causes_of(hub.post(services, service)) == R"(metadata.name: Invalid value: "a%b": may not contain '%')");
  service["metadata"] = Json{{"generateName", "a"}};
  CHECK(refused_fields(hub.post(services, service)) == "metadata.generateName metadata.name");
  service["metadata"] = Json{{"name", "v1.a.io"}};
  Json made = hub.post(services, service).json();
  CHECK(made["status"]["conditions"][0]["reason"] == "Local");
  CHECK(made["status"]["conditions"][0]["lastTransitionTime"] == made["metadata"]["creationTimestamp"]);
  auto labelled = merge_into(hub, services + "/v1.a.io/status", R"({"metadata":{"labels":{"a":"b"}}})");
  CHECK(labelled.code == 200);
  CHECK_FALSE(labelled.json()["metadata"].contains("labels"));
}

TEST_CASE("dropDisabledPodStatusFields: the stop signal is kept; the health of devices is known, but dropped") {
  HubFixture hub;
  hub.make_default_account();
  REQUIRE(hub.post(kPods, HubFixture::pod("p")).code == 201);
  auto written = merge_into(hub, kPods + "/p/status?fieldValidation=Strict", R"({"status":{"containerStatuses":[
      {"name":"c","stopSignal":"SIGINT",
       "allocatedResourcesStatus":[{"name":"a","resources":[{"resourceID":"b"}]}]}]}})");
  REQUIRE_MESSAGE(written.code == 200, written.body);
  CHECK(written.json()["status"]["containerStatuses"][0]["stopSignal"] == "SIGINT");
  CHECK_FALSE(written.json()["status"]["containerStatuses"][0].contains("allocatedResourcesStatus"));
}

TEST_CASE("ValidateTolerations, ValidatePodResize, ValidatePodStatusUpdate: rules that depend on feature gates") {
  HubFixture hub;
  hub.make_default_account();
  Json pod = HubFixture::pod("p");
  pod["spec"]["tolerations"] = Json::parse(R"([{"key":"a","operator":"Lt","value":"1"}])");
  CHECK(causes_of(hub.post(kPods, pod)).ends_with(R"("Lt": supported values: "Equal", "Exists", "Lt", "Gt")"));
  pod["spec"].erase("tolerations");
  pod["spec"]["nodeName"] = "a";
  pod["spec"]["resources"]["requests"]["cpu"] = "3";
  REQUIRE(hub.post(kPods, pod).code == 201);
  pod["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "2";
  CHECK(causes_of(hub.patch(kPods + "/p/resize", pod, "merge-patch"))
            .contains("resize of pods with pod-level resources is forbidden"));
  CHECK(causes_of(merge_into(hub, kPods + "/p/status", R"({"status":{"nominatedNodeName":"b"}})")) ==
        "status.nominatedNodeName: Forbidden: may not be set on pods that are already bound to a node");
}

TEST_CASE("ValidateTolerationsInPodAnnotations, ValidateTaintsInNodeAnnotations: lists in annotations") {
  HubFixture hub;
  hub.make_default_account();
  auto with_tolerations = [&](const char* text) {
    Json pod = HubFixture::pod("p");
    pod["metadata"]["annotations"]["scheduler.alpha.kubernetes.io/tolerations"] = text;
    return hub.post(kPods + "?dryRun=All", pod);
  };
  CHECK(with_tolerations(R"([{"Key":"a","operator":"Exists","other":1}])").code == 201);
  CHECK(with_tolerations("null").code == 201);
  CHECK(refused_fields(with_tolerations("[null]")) ==
        "metadata.annotations.scheduler.alpha.kubernetes.io/tolerations[0].operator");
  CHECK(causes_of(with_tolerations("x")).ends_with("invalid character 'x' looking for beginning of value"));
  CHECK(causes_of(with_tolerations("{}")).ends_with("object into Go value of type []core.Toleration"));
  CHECK(causes_of(with_tolerations(R"([{"key":1}])")).ends_with("struct field Toleration.Key of type string"));
  auto with_taints = [&](const char* text) {
    Json node;
    node["metadata"]["name"] = "n";
    node["metadata"]["annotations"]["scheduler.alpha.kubernetes.io/taints"] = text;
    return hub.post("/api/v1/nodes?dryRun=All", node);
  };
  CHECK(with_taints(R"([{"key":"a","effect":"NoSchedule"}])").code == 201);
  CHECK(causes_of(with_taints(R"([{"key":"a"}])")) ==
        "metadata.annotations.scheduler.alpha.kubernetes.io/taints[0].effect: Required value");
}

TEST_CASE("ValidateSubjectAccessReview: selectors, managers, and the type of extra") {
  HubFixture hub;
  const std::string reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
  Json review = Json::parse(R"({"metadata":{"managedFields":[{"manager":"m"}]},"spec":{"user":"u","extra":{"a":["b"]},
      "resourceAttributes":{"labelSelector":{"requirements":[{"key":"a","operator":"Newer"}]}}}})");
  CHECK(hub.post(reviews, review).code == 201);
  review["spec"]["resourceAttributes"] = Json::parse(R"({"fieldSelector":{"requirements":[{"operator":"In"}]}})");
  CHECK(refused_fields(hub.post(reviews, review)) ==
        "spec.resourceAttributes.fieldSelector.requirements[0].key "
        "spec.resourceAttributes.fieldSelector.requirements[0].values");
  review["spec"]["extra"]["a"] = "b";
  CHECK(message_of(hub.post(reviews, review))
            .ends_with("string into Go struct field SubjectAccessReviewSpec.spec.extra of type v1.ExtraValue"));
}

TEST_CASE("validateCertificateSigningRequest: the signer's name, two decisions, and the type of extra") {
  HubFixture hub;
  const std::string requests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
  CHECK(create_from(hub, requests, R"({"spec":{"extra":{"a":[1]}}})").code == 400);
  Json request = Json::parse(R"({"metadata":{"name":"r"},"spec":{"usages":["any"]}})");
  // Only the frame of a PEM block, around three zero bytes.
  request["spec"]["request"] =
      "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KQUFBQQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K";
  const std::string part(200, 'a');
  request["spec"]["signerName"] = "a.io/" + part + "." + part + "." + part;
  CHECK(causes_of(hub.post(requests, request)) == "spec.signerName: Too long: may not be more than 571 bytes");
  request["spec"]["signerName"] = "a.io/b";
  REQUIRE(hub.post(requests, request).code == 201);
  const char* both =
      R"({"status":{"conditions":[{"type":"Approved","status":"True"},{"type":"Denied","status":"True"}]}})";
  CHECK(refused_fields(merge_into(hub, requests + "/r/approval", both)) == "status.conditions");
}

TEST_CASE("SetObjectDefaults_VolumeAttachment: an inline volume does not get the defaults of a PersistentVolume") {
  HubFixture hub;
  Json spec = Json::parse(R"({"accessModes":["ReadWriteOnce"],"csi":{"driver":"a.io","volumeHandle":"h"}})");
  Json attachment = Json::parse(R"({"metadata":{"name":"a"},"spec":{"attacher":"a.io","nodeName":"n"}})");
  attachment["spec"]["source"]["inlineVolumeSpec"] = spec;
  CHECK(hub.post("/apis/storage.k8s.io/v1/volumeattachments", attachment).json()["spec"] == attachment["spec"]);
  Json volume = Json::parse(R"({"metadata":{"name":"v"}})");
  spec["capacity"]["storage"] = "1Gi";
  volume["spec"] = spec;
  Json made = hub.post("/api/v1/persistentvolumes", volume).json();
  CHECK(made["spec"]["persistentVolumeReclaimPolicy"] == "Retain");
  CHECK(made["spec"]["volumeMode"] == "Filesystem");
}

constexpr const char* kDeviceClaims = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
constexpr const char* kDeviceClaim = R"({"metadata":{"name":"c","finalizers":["a.io/b"]},
    "spec":{"devices":{"requests":[{"name":"r","exactly":{"deviceClassName":"gpu"}}]}}})";
constexpr const char* kOneDeviceAllocated = R"({"status":{"allocation":{"devices":{
    "results":[{"request":"r","driver":"a.io","pool":"p","device":"d"}]}}}})";

TEST_CASE("validateFullyQualifiedName: the attribute of a constraint needs a domain") {
  HubFixture hub;
  auto matching = [&](const char* attribute) {
    Json claim = Json::parse(kDeviceClaim);
    claim["spec"]["devices"]["constraints"][0]["matchAttribute"] = attribute;
    return hub.post(kDeviceClaims, claim);
  };
  CHECK(causes_of(matching("/a")).ends_with(R"(Invalid value: "": the domain must not be empty)"));
  CHECK(causes_of(matching("a")).ends_with("must be a domain and a name separated by a slash"));
  CHECK(matching("a.io/a").code == 201);
}

TEST_CASE("AuthorizedForAdmin: adminAccess needs a label on the namespace") {
  HubFixture hub;
  const std::string claims = kDeviceClaims;
  REQUIRE(create_from(hub, claims, kDeviceClaim).code == 201);
  Json claim = Json::parse(kDeviceClaim), allocated = Json::parse(kOneDeviceAllocated);
  claim["metadata"]["name"] = "admin";
  claim["spec"]["devices"]["requests"][0]["exactly"]["adminAccess"] = true;
  allocated["status"]["allocation"]["devices"]["results"][0]["adminAccess"] = true;
  Json claim_template = Json::parse(R"({"metadata":{"name":"t"}})");
  claim_template["spec"]["spec"] = claim["spec"];
  CHECK(refused_fields(hub.post(claims, claim)) == "spec.devices.requests[0].adminAccess");
  CHECK(refused_fields(hub.post("/apis/resource.k8s.io/v1/namespaces/default/resourceclaimtemplates",
                                claim_template)) == "spec.devices.requests[0].adminAccess");
  CHECK(refused_fields(hub.patch(claims + "/c/status", allocated)) ==
        "status.allocation.devices.results[0].adminAccess");
  merge_into(hub, "/api/v1/namespaces/default",
             R"({"metadata":{"labels":{"resource.kubernetes.io/admin-access":"true"}}})");
  CHECK(hub.post(claims, claim).code == 201);
  CHECK(hub.patch(claims + "/c/status", allocated).code == 200);
}

TEST_CASE("validateResourceClaimStatusUpdate: config, reported devices and late reservations") {
  HubFixture hub;
  const std::string claim = std::string(kDeviceClaims) + "/c", status = claim + "/status";
  REQUIRE(create_from(hub, kDeviceClaims, kDeviceClaim).code == 201);
  const char* config = R"({"status":{"allocation":{"devices":{"config":[
      {"source":"Other","requests":["x"],"opaque":{"driver":"a.io","parameters":{}}}]}}}})";
  CHECK(refused_fields(merge_into(hub, status, config)) ==
        "status.allocation.devices.config[0].source status.allocation.devices.config[0].requests[0]");
  Json report = Json::parse(R"({"status":{"devices":[
      {"driver":"a.io","pool":"p","device":"d","networkData":{"ips":["10.0.0.7/24"]}}]}})");
  CHECK(causes_of(hub.patch(status, report, "merge-patch")).ends_with("must be an allocated device in the claim"));
  REQUIRE(merge_into(hub, status, kOneDeviceAllocated).code == 200);
  CHECK(hub.patch(status, report, "merge-patch").code == 200);
  Json& devices = report["status"]["devices"];
  devices.push_back(Json(devices[0]));
  devices[0]["data"] = 1;
  devices[0]["networkData"]["ips"][0] = "10.0.0.7";
  CHECK(refused_fields(hub.patch(status, report, "merge-patch")) ==
        "status.devices[0].data status.devices[0].networkData.ips[0] status.devices[1]");
  hub.remove(claim);
  CHECK(causes_of(merge_into(hub, status, R"({"status":{"reservedFor":[{"resource":"pods","name":"p","uid":"u"}]}})"))
            .contains("new entries may not be added"));
  auto freed = merge_into(hub, status, R"({"status":{"allocation":null}})");
  CHECK(freed.code == 200);
  CHECK(freed.json()["status"] == Json::object());
}

TEST_CASE("jobStrategy.ValidateUpdate: the order of errors, and the default status of a pod's condition") {
  HubFixture hub;
  const std::string jobs = "/apis/batch/v1/namespaces/default/jobs";
  auto made = create_from(hub, jobs, R"({"metadata":{"name":"j"},"spec":{
      "podFailurePolicy":{"rules":[{"action":"Ignore","onPodConditions":[{"type":"A","status":""}]}]},
      "template":{"spec":{"restartPolicy":"Never","containers":[{"name":"c","image":"i"}]}}}})");
  REQUIRE_MESSAGE(made.code == 201, made.body);
  CHECK(made.json()["spec"]["podFailurePolicy"]["rules"][0]["onPodConditions"][0]["status"] == "True");
  CHECK(
      refused_fields(merge_into(hub, jobs + "/j", R"({"metadata":{"labels":{"a":"-"}},"spec":{"backoffLimit":-1}})")) ==
      "metadata.labels metadata.labels metadata.labels spec.backoffLimit metadata.labels spec.backoffLimit");
  CHECK(refused_fields(
            merge_into(hub, jobs + "/j", R"({"spec":{"template":{"metadata":{"labels":{"job-name":"k"}}}}})")) ==
        "spec.template.metadata.labels[job-name] spec.template");
}

TEST_CASE("ValidateEventUpdate: only events.k8s.io repeats the checks of the metadata, after those of the reporter") {
  HubFixture hub;
  const std::string events = "/apis/events.k8s.io/v1/namespaces/default/events";
  REQUIRE(
      create_from(hub, events, R"({"metadata":{"name":"e"},"eventTime":"2026-01-01T00:00:00.000000Z","type":"Normal",
      "reportingController":"c","reportingInstance":"i","action":"A","reason":"R"})")
          .code == 201);
  const char* change = R"({"metadata":{"labels":{"a":"-"}},"action":null})";
  CHECK(refused_fields(merge_into(hub, "/api/v1/namespaces/default/events/e", change)) ==
        "metadata.labels metadata.labels action");
  CHECK(refused_fields(merge_into(hub, events + "/e", change)) ==
        "metadata.labels metadata.labels action metadata.labels action");
}

}  // namespace
}  // namespace kubeloop::apiserver
