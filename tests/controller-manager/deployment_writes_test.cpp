// Tests the order of the Deployment controller's writes. Source: what kube-controller-manager does while an admission
// policy refuses its status writes.
#include <doctest/doctest.h>

#include "controller-manager/controllers/deployment/request_bodies.hpp"
#include "controller-manager/framework/template_hash.hpp"
#include "tests/controller-manager/deployment_samples.hpp"

using namespace kubeloop;
using namespace kubeloop::controller_manager;
using namespace kubeloop::controller_manager::deployment_samples;

TEST_CASE("the status gets a new revision after its set has it, and before any set is scaled") {
  using Strings = std::vector<std::string>;
  auto subject = deployment(4);
  subject.metadata.annotations[kRevision] = "2";
  auto old = set_of("a", 4, 4), current = set_of("b", 0, 0);
  old.annotations[kRevision] = "2";
  current.template_ = canonical_template(subject.spec.template_.text);
  const auto writes_for = [&](const std::vector<SetState>& sets) {
    const auto plan = plan_deployment(subject, current.template_, sets, kDeploymentNow);
    const auto first = write_deployment_plan(std::make_shared<const api::Deployment>(subject), plan, false);
    REQUIRE(first.writes.size() == 1);
    Strings result;
    for (const auto& write : first.writes.front()) {
      const std::string revision = write.body.at("metadata").at("annotations").value(kRevision, "-");
      result.push_back(fmt::format("{} {}{}", write.plural, revision, write.body.contains("spec") ? " spec" : ""));
    }
    if (!first.then({.codes = {200}}).writes.empty()) result.emplace_back("then the status");
    return result;
  };
  SUBCASE("a new template") {
    CHECK(writes_for({old}) == Strings{"replicasets 3 spec", "deployments 3", "replicasets - spec"});
  }
  SUBCASE("an undo") {
    current.annotations[kRevision] = "1";
    CHECK(writes_for({old, current}) == Strings{"replicasets 3", "deployments 3", "replicasets - spec"});
  }
  SUBCASE("after a failed status write, and after one that has succeeded") {
    current.annotations[kRevision] = "3";
    CHECK(writes_for({old, current}) == Strings{"deployments 3", "replicasets - spec"});
    subject.metadata.annotations[kRevision] = "3";
    CHECK(writes_for({old, current}) == Strings{"replicasets - spec", "then the status"});
  }
  SUBCASE("there is no higher revision") {
    old.annotations[kRevision] = "9223372036854775807";
    CHECK(writes_for({old, current}) == Strings{"replicasets - spec", "then the status"});
  }
}
