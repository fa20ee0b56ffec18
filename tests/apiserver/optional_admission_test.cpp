// The admission plugins that are off by default, and the configuration file of admission.
#include "apiserver/admission/options.hpp"
#include "apiserver/request/outside_server.hpp"
#include "tests/apiserver/hub_fixture.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kAdmissionHead = "apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\nplugins:\n";
const std::string kSecurityHead = kAdmissionHead + R"(- name: PodSecurity
  configuration:
    apiVersion: pod-security.admission.config.k8s.io/v1
    kind: PodSecurityConfiguration
)";
const std::string kLimitsHead = kAdmissionHead + R"(- name: EventRateLimit
  configuration:
    apiVersion: eventratelimit.admission.k8s.io/v1alpha1
    kind: Configuration
)";

// Errors name the file without its folder.
Result<HubOptions> options_with_plugins(const std::string& plugins, const std::string& text = "") {
  HubOptions options = HubFixture::default_options();
  options.disabled_admission_plugins = {"ServiceAccount"};
  REQUIRE(enable_admission_plugins(options, plugins) == "");
  const tests::TemporaryFolder folder;
  const auto path = folder.path() + "/a.yaml";
  tests::write_text(path, text);
  tests::write_text(folder.path() + "/nodes.yaml", "podNodeSelectorPluginConfig: {default: 'zone=a, disk=ssd'}");
  auto read = read_admission_configuration(text.empty() ? "" : path, options);
  if (read) return options;
  auto& message = read.error().message();
  if (message.starts_with(path)) message.erase(0, folder.path().size() + 1);
  return failure(read.error());
}

Json pod_with_spec(const std::string& name, const char* spec) {
  Json pod = HubFixture::pod(name);
  pod["spec"].update(Json::parse(spec));
  return pod;
}

TEST_CASE("a wrong configuration of admission is refused with its line") {
  const std::vector<std::array<std::string, 3>> cases{
      {"EventRateLimit", "", "the admission plugin EventRateLimit needs a configuration"},
      {"ImagePolicyWebhook", kAdmissionHead, "the admission plugin ImagePolicyWebhook needs a configuration"},
      {"Priority", "kind: Pod", "a.yaml:1: kind must be AdmissionConfiguration"},
      {"Priority", kAdmissionHead + "- name: PodSecurty", R"(a.yaml:4: a configuration of the plugin "PodSecurty" is)"},
      {"Priority", kAdmissionHead + "- {name: PodSecurity, path: none.yaml}", "a.yaml:4: /"},
      {"Priority", kSecurityHead + "    defaults: {enforce: strict}", "a.yaml:8: enforce must be one of privileged,"},
      {"Priority", kSecurityHead + "    defaults: {warn-version: v1.01}", "a.yaml:8: warn-version must be \"latest\""},
      {"Priority", kSecurityHead + "    exemptions: {users: [a]}", "a.yaml:8: unknown field \"users\""},
      {"Priority", kSecurityHead + "    exemptions: {usernames: [a, a]}", "a.yaml:8: exemptions.usernames: \"a\" is"},
      {"EventRateLimit", kLimitsHead + "    limits: [{type: Server, qps: 1}]", "a.yaml:8: burst must be a whole"},
      {"EventRateLimit", kLimitsHead + "    limits: [{type: Node}]", "a.yaml:8: type must be one of"},
      {"ImagePolicyWebhook", "imagePolicy:\n  kubeConfigFile: k\n  denyTTL: 1801", "a.yaml:3: denyTTL must be a whole"},
      {"PodNodeSelector", "podNodeSelectorPluginConfig:\n  dev: zone", "a.yaml:2: invalid selector: [zone]"},
  };
  for (const auto& [plugins, text, beginning] : cases) {
    const auto options = options_with_plugins(plugins, text);
    REQUIRE_FALSE(options);
    CHECK(options.error().message().substr(0, beginning.size()) == beginning);
  }
}

TEST_CASE("PodSecurity takes its defaults and exemptions from its configuration") {
  const auto text = kSecurityHead + R"(    defaults: {enforce: baseline, enforce-version: v1.30}
    exemptions: {usernames: [root], namespaces: [kube-system], runtimeClasses: [vm]})";
  HubFixture f(1, options_with_plugins("PodSecurity", text).value());
  Json pod = pod_with_spec("p", R"({"hostPID": true})");
  CHECK(message_of(f.post(kPods, pod)) ==
        R"(pods "p" is forbidden: violates PodSecurity "baseline:v1.30": host namespaces (hostPID=true))");
  CHECK(f.post("/api/v1/namespaces/kube-system/pods", pod).code == 201);
  const auto labels = Json::parse(R"({"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"}}})");
  CHECK(f.patch("/api/v1/namespaces/kube-system", labels)
            .header("Warning")
            .contains("is exempt from Pod Security, and the policy (enforce=restricted:v1.30) will be ignored"));
  f.post("/apis/node.k8s.io/v1/runtimeclasses", Json::parse(R"({"metadata":{"name":"vm"},"handler":"vm"})"));
  CHECK(f.post(kPods, pod_with_spec("q", R"({"hostPID": true, "runtimeClassName": "vm"})")).code == 201);
  f.peer = HubFixture::make_peer("root", {"system:masters"});
  CHECK(f.post(kPods, pod).code == 201);
}

TEST_CASE("AlwaysPullImages and DenyServiceExternalIPs run only when they are enabled") {
  const auto service = Json::parse(R"({"metadata":{"name":"s"},"spec":{"ports":[{"port":80}],
                                       "externalIPs":["192.0.2.1"]}})");
  for (const bool is_enabled : {false, true}) {
    HubFixture f(1, options_with_plugins(is_enabled ? "AlwaysPullImages,DenyServiceExternalIPs" : "Priority").value());
    CHECK(f.post(kPods, HubFixture::pod("p")).json()["spec"]["containers"][0]["imagePullPolicy"] ==
          (is_enabled ? "Always" : "IfNotPresent"));
    CHECK(f.post("/api/v1/namespaces/default/services", service).code == (is_enabled ? 403 : 201));
  }
}

TEST_CASE("PodNodeSelector adds the namespace's selector and keeps pods within the configured one") {
  const auto text = kAdmissionHead + "- {name: PodNodeSelector, path: nodes.yaml}";
  HubFixture f(1, options_with_plugins("PodNodeSelector", text).value());
  f.patch("/api/v1/namespaces/default",
          Json::parse(R"({"metadata":{"annotations":{"scheduler.alpha.kubernetes.io/node-selector":"zone=a"}}})"));
  CHECK(f.post(kPods, pod_with_spec("a", R"({"nodeSelector":{"disk":"ssd"}})")).json()["spec"]["nodeSelector"] ==
        Json::parse(R"({"disk":"ssd","zone":"a"})"));
  CHECK(message_of(f.post(kPods, pod_with_spec("b", R"({"nodeSelector":{"zone":"b"}})")))
            .ends_with("conflicts with its namespace node label selector"));
  CHECK(message_of(f.post(kPods, pod_with_spec("c", R"({"nodeSelector":{"gpu":"yes"}})")))
            .ends_with("conflict with its namespace whitelist"));
}

TEST_CASE("EventRateLimit has a bucket for each key, which fills with time") {
  const auto text = kLimitsHead + "    limits: [{type: Namespace, qps: 1, burst: 2}]";
  HubFixture f(1, options_with_plugins("EventRateLimit", text).value());
  auto post = [&f](const std::string& namespace_) {
    auto event = Json::parse(R"({"metadata":{"generateName":"e"},"involvedObject":{"kind":"Pod","name":"p"}})");
    event["involvedObject"]["namespace"] = namespace_;
    return f.post("/api/v1/namespaces/" + namespace_ + "/events", event);
  };
  CHECK(post("default").code == 201);
  CHECK(post("default").code == 201);
  CHECK(message_of(post("default")) == "Too many requests: limit reached on type Namespace for key default");
  CHECK(post("kube-system").code == 201);
  f.run_for(1s);
  CHECK(post("default").code == 201);
  CHECK(post("default").code == 429);
}

TEST_CASE("ImagePolicyWebhook asks its server once for the same images, and fails as configured") {
  auto options = options_with_plugins("ImagePolicyWebhook", "imagePolicy: {kubeConfigFile: k, denyTTL: 5}").value();
  HubFixture f(1, options);
  ImagePolicy& policy = *options.admission->image_policy;
  std::vector<Json> asked;
  int code = 200;
  // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines): the server owns it, and outlives its calls
  auto handler = [&](http::Request request) -> awaitable<http::Response> {
    asked.push_back(Json::parse(request.body)["spec"]);
    http::Response response;
    response.code = code;
    response.body = std::string(R"({"status":{"allowed":false,"reason":"unsigned"}})");
    co_return response;
  };
  policy.server = std::make_shared<OutsideServer>(f.env.child("images"), handler);
  for (const char* name : {"a", "b"}) {
    CHECK(message_of(f.post(kPods, HubFixture::pod(name))).ends_with("denied one or more images: unsigned"));
  }
  CHECK(Json(asked) == Json::parse(R"([{"containers":[{"image":"nginx:1.25"}],"namespace":"default"}])"));
  f.run_for(5s);
  code = 500;
  CHECK(f.post(kPods, HubFixture::pod("c")).code == 403);
  policy.allows_on_failure = true;
  CHECK(f.post(kPods, HubFixture::pod("c")).code == 201);
  policy.server.reset();
}

TEST_CASE("OwnerReferencesPermissionEnforcement demands the rights to delete and to finalize") {
  HubFixture f(1, options_with_plugins("OwnerReferencesPermissionEnforcement").value());
  const std::string rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";
  f.post(rbac + "roles", Json::parse(R"({"metadata":{"name":"r"},"rules":[
      {"apiGroups":[""],"resources":["configmaps"],"verbs":["create","patch"]},
      {"apiGroups":[""],"resources":["pods/finalizers"],"resourceNames":["mine"],"verbs":["update"]}]})"));
  f.post(rbac + "rolebindings", Json::parse(R"({"metadata":{"name":"r"},"roleRef":{"kind":"Role","name":"r"},
      "subjects":[{"kind":"User","name":"ann"}]})"));
  f.peer = HubFixture::make_peer("ann", {});
  Json map = HubFixture::config_map("m");
  Json& owner = map["metadata"]["ownerReferences"][0];
  owner = Json::parse(R"({"apiVersion":"v1","kind":"Pod","name":"other","uid":"1","blockOwnerDeletion":true})");
  CHECK(message_of(f.post(kMaps, map)).ends_with("refers to a resource you can't set finalizers on: , <nil>"));
  owner["name"] = "mine";
  CHECK(f.post(kMaps, map).code == 201);
  CHECK(f.patch(kMaps + "/m", Json::parse(R"({"data":{"b":"2"}})")).code == 200);
  CHECK(message_of(f.patch(kMaps + "/m", Json::parse(R"({"metadata":{"ownerReferences":null}})")))
            .ends_with("cannot set an ownerRef on a resource you can't delete: , <nil>"));
}

}  // namespace
}  // namespace kubeloop::apiserver
