// Tests the authorizers other than RBAC, and the admission plugins that limit kubelets and certificate requests.
#include "apiserver/authorization/flags.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "tests/apiserver/roles_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

// For O=system:masters, CN=eve.
constexpr const char* kMastersRequest = R"(-----BEGIN CERTIFICATE REQUEST-----
MIGmMFoCAQAwJzEXMBUGA1UECgwOc3lzdGVtOm1hc3RlcnMxDDAKBgNVBAMMA2V2
ZTAqMAUGAytlcAMhAEfnQn1dSJwg2nRRONGMLUGLeep9pCoyBhckU8mdrmnroAAw
BQYDK2VwA0EAvbDuk38xiP83eQuT7AEzEycPMReBHcosK3X9SmRj8rD0EnNFnYRr
F4t2PuyxRZObZdeT2dyqGGE1oF1BFsVHCw==
-----END CERTIFICATE REQUEST-----
)";

struct HubWithModes : RolesFixture {
  explicit HubWithModes(const std::string& modes,
                        std::shared_ptr<AuthorizationFlags> flags = std::make_shared<AuthorizationFlags>())
      : RolesFixture({.authorization = {flags, &flags->options}}) {
    REQUIRE(flags->read_modes(modes) == "");
    flags->options.webhook =
        std::make_shared<OutsideServer>(env.child("webhook"), [this](http::Request r) { return reply(r.body); });
    stop();  // the webhook needs the fixture's clock, so the first hub could not have it
    start();
    flags->options.webhook.reset();
    as("jane,devs");
  }

  awaitable<http::Response> reply(std::string body) {
    asked.push_back(Json::parse(body)["spec"]);
    co_return http::Response(status.empty() ? 500 : 200, "application/json", "{\"status\":" + status + "}");
  }

  std::string status;  // of the webhook's answers; "": it fails
  std::vector<Json> asked;
};

TEST_CASE("AlwaysAllow and AlwaysDeny; system:masters needs neither") {
  CHECK(HubWithModes("AlwaysAllow").get(kPods).code == 200);
  HubWithModes hub("AlwaysDeny");
  CHECK(message_of(hub.get("/api")).ends_with(": Everything is forbidden."));
  CHECK(hub.as_admin().get(kPods).code == 200);
  for (const char* wrong : {"", "rbac", "RBAC,RBAC"}) CHECK(AuthorizationFlags().read_modes(wrong) != "");
}

TEST_CASE("a webhook allows, denies or leaves the decision to the next authorizer; its answers are cached") {
  HubWithModes hub("Webhook,RBAC");
  hub.status = R"({"allowed":true})";
  CHECK(hub.get(kPods).code == 200);
  CHECK(hub.asked.at(0) == Json::parse(R"({"user":"jane","group":["devs","system:authenticated"],
      "resourceAttributes":{"namespace":"default","verb":"list","version":"v1","resource":"pods"}})"));
  CHECK(hub.get(kPods, {{"Impersonate-User", "bob"}}).code == 200);
  CHECK(hub.add("bind all ClusterRole/cluster-admin []").code == 201);

  hub.status = R"({"denied":true,"reason":"not today"})";
  CHECK(hub.get(kPods).code == 200);
  CHECK(hub.get(kPods, {{"Impersonate-User", "eve"}}).code == 403);
  CHECK(message_of(hub.get("/api")).ends_with(": not today"));

  hub.status = R"({"allowed":"yes"})";
  CHECK(hub.get("/api").code == 403);
  hub.run_for(31s);
  CHECK(hub.get("/api").code == 200);
  CHECK(hub.get(kPods).code == 200);
  hub.run_for(5min);
  CHECK(hub.get(kPods).code == 403);

  hub.status = "";
  CHECK(hub.get(kMaps).code == 500);
  CHECK(hub.get("/apis").code == 200);
}

TEST_CASE("a kubelet can touch its own pods and what they use, but nothing of another node") {
  RolesFixture hub;
  hub.make_default_account("dev");
  const auto pod = kInDev + "pods/p";
  hub.write("POST", "/api/v1/nodes", "metadata: {name: a}");
  hub.write("POST", "/api/v1/persistentvolumes",
            "metadata: {name: v}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], "
            "hostPath: {path: /v}, claimRef: {namespace: dev, name: data}}");
  hub.write("POST", kInDev + "pods",
            "metadata: {name: p}, spec: {nodeName: a, imagePullSecrets: [{name: pull}], "
            "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}], "
            "containers: [{name: c, image: nginx, envFrom: [{configMapRef: {name: env}}]}]}");
  for (std::string node : {"b", "a"}) {
    hub.as("system:node:" + node + ",system:nodes");
    for (const auto& answer :
         {hub.get(pod), hub.get("/api/v1/pods?fieldSelector=spec.nodeName=a"), hub.get(kInDev + "secrets/pull"),
          hub.get(kInDev + "configmaps/env"), hub.get(kInDev + "persistentvolumeclaims/data"),
          hub.get("/api/v1/persistentvolumes/v"), hub.get(kInDev + "serviceaccounts/default"),
          hub.write("PATCH", "/api/v1/nodes/a/status", "status: {capacity: {cpu: '1'}}"),
          hub.write("PATCH", pod + "/status", "status: {phase: Running}"),
          hub.write("POST", pod + "/eviction", "metadata: {name: p}"), hub.remove(pod)}) {
      CHECK_MESSAGE((answer.code == 403) == (node == "b"), answer.body);
    }
  }
  CHECK(hub.get(kInDev + "secrets/env").code == 403);
  CHECK(hub.get("/api/v1/namespaces/prod/secrets/pull").code == 403);
  CHECK(hub.write("PATCH", pod + "/status", "metadata: {labels: {app: bank}}").code == 403);

  const auto mirror =
      "metadata: {name: m, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: "
      "Node, name: a, controller: true, uid: " +
      hub.get("/api/v1/nodes/a").json()["metadata"]["uid"].dump() +
      "}]}, spec: {nodeName: a, containers: [{name: c, image: nginx}]";
  const auto with_secret = hub.write("POST", kInDev + "pods", mirror + ", imagePullSecrets: [{name: key}]}");
  CHECK(message_of(with_secret).ends_with("can not create pods that reference secrets"));
  CHECK(hub.write("POST", kInDev + "pods", mirror + "}").code == 201);
}

TEST_CASE("approving and signing need a right on the signer, and nobody can request system:masters") {
  RolesFixture hub;
  const std::string requests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
  const auto for_signer =
      "metadata: {name: r}, spec: {usages: [client auth], request: " + crypto::base64_encode(kMastersRequest) +
      ", signerName: ";
  CHECK(hub.write("POST", requests, for_signer + "kubernetes.io/kube-apiserver-client}").code == 403);
  CHECK(hub.write("POST", requests, for_signer + "example.com/a}").code == 201);
  auto set = [&](std::string part, std::string more) {
    return hub.write("PATCH", requests + "/r/" + part,
                     "status: {conditions: [{type: Approved, status: 'True'}" + more + "]}");
  };
  hub.grant("eve", "verbs: [patch], resources: ['*']");
  CHECK(message_of(set("approval", ""))
            .ends_with(R"(not permitted to approve requests with signerName "example.com/a")"));
  hub.grant("eve", "verbs: [approve], resources: [signers], resourceNames: ['example.com/*']");
  CHECK(set("approval", "").code == 200);
  CHECK(set("status", ", {type: Failed, status: 'True'}").code == 403);
  hub.grant("eve", "verbs: [sign], resources: [signers], resourceNames: [example.com/a]");
  CHECK(set("status", ", {type: Failed, status: 'True'}").code == 200);
}

}  // namespace
}  // namespace kubeloop::apiserver
