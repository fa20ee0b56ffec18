// ValidatingAdmissionPolicies, as far as the recorded conversations cannot show them.
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/request/outside_server.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kRegistration = "/apis/admissionregistration.k8s.io/v1/";

// A policy "p" about new ConfigMaps, with a binding "b".
void bind_test_policy(HubFixture& f, Json spec) {
  spec["matchConstraints"] = Json::parse(R"({"resourceRules":[
      {"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE","UPDATE"],"resources":["configmaps"]}]})");
  REQUIRE(f.post(kRegistration + "validatingadmissionpolicies", {{"metadata", {{"name", "p"}}}, {"spec", spec}}).code ==
          201);
  const auto binding =
      Json::parse(R"({"metadata":{"name":"b"},"spec":{"policyName":"p","validationActions":["Deny"]}})");
  REQUIRE(f.post(kRegistration + "validatingadmissionpolicybindings", binding).code == 201);
}

Json one_validation(const char* expression) {
  Json spec;
  spec["validations"][0]["expression"] = expression;
  return spec;
}

TEST_CASE("a policy is in force at once, in its latest revision, and after a restart") {
  HubFixture f;
  bind_test_policy(f, one_validation("false"));
  CHECK(message_of(f.post(kMaps, HubFixture::config_map("a"))).ends_with("failed expression: false"));
  f.patch(kRegistration + "validatingadmissionpolicies/p", {{"spec", one_validation("1 > 2")}}, "merge-patch");
  CHECK(message_of(f.post(kMaps, HubFixture::config_map("a"))).ends_with("failed expression: 1 > 2"));
  f.stop();
  f.start();
  CHECK(f.post(kMaps, HubFixture::config_map("a")).code == 422);
  f.remove(kRegistration + "validatingadmissionpolicybindings/b");
  CHECK(f.post(kMaps, HubFixture::config_map("a")).code == 201);
}

TEST_CASE("a policy reads managedFields") {
  HubFixture f;
  CHECK(f.post(kMaps + "?fieldManager=first", HubFixture::config_map("a")).code == 201);
  bind_test_policy(f, one_validation("oldObject.metadata.managedFields[0].manager == 'first'"));
  CHECK(f.patch(kMaps + "/a", Json::parse(R"({"data":{"b":"2"}})")).code == 200);
}

TEST_CASE("a variable that reads itself fails") {
  HubFixture f;
  Json spec = one_validation("variables.a == 1");
  spec["variables"] = Json::parse(R"([{"name":"a","expression":"dyn(variables).a"}])");
  bind_test_policy(f, spec);
  CHECK(message_of(f.post(kMaps, HubFixture::config_map("a"))).contains(R"(variable "a" fails to evaluate)"));
}

TEST_CASE("an expression waits for an authorization webhook, also where one question depends on another") {
  auto authorization = std::make_shared<AuthorizationOptions>();
  authorization->modes = {AuthorizationMode::kWebhook};
  HubFixture f(1, [&] {
    HubOptions options = HubFixture::default_options();
    options.authorization = authorization;
    return options;
  }());
  std::vector<std::string> verbs;
  // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines): the server owns it, and outlives its calls
  auto handler = [&verbs](http::Request request) -> awaitable<http::Response> {
    verbs.push_back(Json::parse(request.body)["spec"]["nonResourceAttributes"]["verb"]);
    http::Response response;
    response.code = 200;
    response.body = std::string(R"({"status":{"allowed":true,"reason":"second"}})");
    co_return response;
  };
  authorization->webhook = std::make_shared<OutsideServer>(f.env.child("webhook"), handler);
  f.stop();
  f.start();
  Json spec = one_validation("variables.path.check(variables.path.check('first').reason()).allowed()");
  spec["variables"][0] = {{"name", "path"}, {"expression", "authorizer.serviceAccount('a', 'b').path('/x')"}};
  bind_test_policy(f, spec);
  CHECK(f.post(kMaps, HubFixture::config_map("a")).code == 201);
  CHECK(verbs == std::vector<std::string>{"first", "second"});
  authorization->webhook.reset();
}

TEST_CASE("the selectors of devices are compiled, and their cost is estimated") {
  const std::pair<const char*, const char*> cases[] = {
      {"cel.bind(a, device.attributes['x.io'], a.model == 'b' && a.big)", ""},
      {"device.capacity['x.io'].memory.compareTo(quantity('1Gi')) >= 0", ""},
      {"device.attributes['x.io'].big", ""},
      {"device.driver", "must evaluate to bool or the unknown type, not string"},
      {"device.name == 'a'", "undefined field 'name'"},
      {"device.attributes.all(a, device.attributes.all(b, device.attributes.all(c, device.attributes.all(d, a == d))))",
       "Forbidden: too complex, exceeds cost limit"}};
  HubFixture f;
  for (const auto& [expression, error] : cases) {
    auto claim = Json::parse(R"({"metadata":{"generateName":"c"}})");
    Json& request = claim["spec"]["devices"]["requests"][0];
    request = Json::parse(R"({"name":"r","exactly":{"deviceClassName":"c"}})");
    request["exactly"]["selectors"][0]["cel"]["expression"] = expression;
    const auto answer = f.post("/apis/resource.k8s.io/v1/namespaces/default/resourceclaims", claim);
    INFO(answer.body);
    if (*error == '\0') {
      CHECK(answer.code == 201);
    } else {
      CHECK(causes_of(answer).starts_with("spec.devices.requests[0].exactly.selectors[0].cel.expression: "));
      CHECK(causes_of(answer).contains(error));
    }
  }
}

}  // namespace
}  // namespace kubeloop::apiserver
