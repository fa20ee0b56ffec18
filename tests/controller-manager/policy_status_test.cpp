// Tests that the status of a ValidatingAdmissionPolicy names the expressions that do not fit the types of its kinds.
#include "tests/controller-manager/hub_world.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr api::Resource kCheckedPolicies{"admissionregistration.k8s.io", "v1", "validatingadmissionpolicies",
                                         "ValidatingAdmissionPolicy", false};

TEST_CASE("each generation of a policy is checked against the types of its objects and params") {
  HubWorld world;
  world.start_manager();
  const std::string policy = R"json({"metadata":{"name":"p"},"spec":{"paramKind":{"apiVersion":"v1","kind":"ConfigMap"},
    "matchConstraints":{"resourceRules":[
      {"apiGroups":["apps"],"apiVersions":["v1"],"operations":["CREATE"],"resources":["deployments"]}]},
    "validations":[{"expression":"object.spec.template.spec.containers.all(c, c.image != params.data.banned)"},
                   {"expression":"object.replicas > 1"}, {"expression":"params.spec == 1"}]}})json";
  auto status = [&] {
    world.run_for(5s);
    const nlohmann::json read = world.run(world.admin.get(kCheckedPolicies, "", "p", client::Cause()));
    return read.at("status");
  };
  world.run(world.admin.create(kCheckedPolicies, "", policy, client::Cause()));
  auto warnings = status()["typeChecking"]["expressionWarnings"];
  REQUIRE(warnings.size() == 2);
  CHECK(warnings[0]["warning"] ==
        "apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'\n"
        " | object.replicas > 1\n | ......^\n");
  CHECK(warnings[1]["fieldRef"] == "spec.validations[2].expression");
  const std::string mended = R"({"spec":{"validations":[{"expression":"object.spec.replicas > 1"}]}})";
  world.run(world.admin.patch(kCheckedPolicies, "", "p", client::PatchType::kMerge, mended, client::Cause()));
  CHECK(status().dump() == R"({"observedGeneration":2,"typeChecking":{}})");
}

TEST_CASE("params of an unknown kind are undeclared in 1.35, and may be anything in 1.36") {
  const std::string policy = R"json({"metadata":{"name":"p"},"spec":{"paramKind":{"apiVersion":"a.io/v1","kind":"None"},
    "matchConstraints":{"resourceRules":[
      {"apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE"],"resources":["configmaps"]}]},
    "validations":[{"expression":"params.limit > 1"}]}})json";
  for (const int minor : {35, 36}) {
    HubWorld world(1, std::nullopt, {minor});
    world.start_manager();
    world.run(world.admin.create(kCheckedPolicies, "", policy, client::Cause()));
    world.run_for(5s);
    const nlohmann::json read = world.run(world.admin.get(kCheckedPolicies, "", "p", client::Cause()));
    CHECK(read.at("status").at("observedGeneration") == 1);
    CHECK(read.at("status").dump().contains("undeclared reference to 'params'") == (minor == 35));
  }
}

}  // namespace
}  // namespace kubeloop::controller_manager
