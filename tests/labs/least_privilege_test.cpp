// Tests the check `canOnly`: how it is written, and which permissions it calls excessive.
#include "features/labs/grading/least_privilege.hpp"

#include <doctest/doctest.h>

#include "libs/api/codec/yaml.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using simulator::ClusterView;

Result<PrivilegeCheck> parsed_can_only(const std::string& mapping) {
  const std::string text = "checks:\n- {name: a, say: b, canOnly: " + mapping + "}\n";
  const auto document = simulator::read_scenario_document("checks.yaml", text).value();
  simulator::Source source("checks.yaml", document);
  const auto checks = parse_lab_checks(source, Rng(1));
  if (const auto error = source.first_error()) return failure(*error);
  return std::get<PrivilegeCheck>(checks.at(0).what);
}

PrivilegeCheck tool_can_only(const std::string& rules) {
  return parsed_can_only("{serviceAccount: shop/tool, rules: [" + rules + "]}").value();
}

json rbac_rule(const std::string& verb, const std::string& group, const std::string& resource) {
  return {{"verbs", json::array({verb})}, {"apiGroups", json::array({group})}, {"resources", json::array({resource})}};
}

// A ClusterRole with this rule, bound to all ServiceAccounts in a namespace, or cluster-wide for "".
ClusterView cluster_granting(const json& rule, const std::string& namespace_ = "shop", bool is_default = false) {
  ClusterView view;
  json role = R"({"metadata": {"name": "r"}})"_json;
  role["rules"].push_back(rule);
  view.put("clusterroles", role);
  json binding = R"({"metadata": {"name": "b"}, "roleRef": {"kind": "ClusterRole", "name": "r"},
    "subjects": [{"kind": "Group", "name": "system:serviceaccounts"}]})"_json;
  if (!namespace_.empty()) binding["metadata"]["namespace"] = namespace_;
  if (is_default) binding["metadata"]["labels"]["kubernetes.io/bootstrapping"] = "rbac-defaults";
  view.put(namespace_.empty() ? "clusterrolebindings" : "rolebindings", binding);
  return view;
}

bool is_within_rules(const std::string& rules, const json& granted, const std::string& namespace_ = "shop") {
  return privilege_problem(tool_can_only(rules), ClusterView(), cluster_granting(granted, namespace_)).empty();
}

TEST_CASE("canOnly compares verbs, resources, subresources, names and namespaces") {
  const std::string pods = "{verb: get, resource: pods, namespace: shop}";
  CHECK(is_within_rules(pods, rbac_rule("get", "", "pods")));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("list", "", "pods")));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("get", "", "pods/log")));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("get", "metrics.k8s.io", "pods")));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("get", "", "pods"), "other"));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("get", "", "pods"), ""));
  CHECK(is_within_rules(pods, rbac_rule("get", "apps", "pods")));

  const std::string web = "{verb: get, resource: deploy, name: web}";
  json named = rbac_rule("get", "apps", "deployments");
  CHECK_FALSE(is_within_rules(web, named));
  named["resourceNames"].push_back("web");
  CHECK(is_within_rules(web, named));
  named["resourceNames"].push_back("db");
  CHECK_FALSE(is_within_rules(web, named));
}

TEST_CASE("canOnly accepts a wildcard only where it has one, or for the group of an allowed resource") {
  const std::string pods = R"({verb: get, resource: [pods, "pods/*"]})";
  CHECK(is_within_rules(pods, rbac_rule("get", "*", "pods")));
  CHECK(is_within_rules(pods, rbac_rule("get", "", "pods/log")));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("*", "", "pods")));
  CHECK_FALSE(is_within_rules(pods, rbac_rule("get", "", "*")));
  const std::string apps = R"({verb: "*", resource: "*.apps"})";
  CHECK(is_within_rules(apps, rbac_rule("*", "apps", "*")));
  CHECK_FALSE(is_within_rules(apps, rbac_rule("get", "*", "*")));
  CHECK_FALSE(is_within_rules(apps, rbac_rule("get", "*", "secrets")));

  const json paths = R"({"verbs": ["get"], "nonResourceURLs": ["*"]})"_json;
  CHECK(is_within_rules(R"({verb: get, resource: "/*"})", paths, ""));
  CHECK_FALSE(is_within_rules(R"({verb: get, resource: ["*", /metrics]})", paths, ""));
  CHECK(is_within_rules("", paths, "shop"));
}

TEST_CASE("canOnly allows what the default bindings gave at the start, and no more") {
  const PrivilegeCheck check = tool_can_only("");
  const ClusterView defaults = cluster_granting(rbac_rule("get", "", "pods"), "", true);
  CHECK(privilege_problem(check, defaults, defaults).empty());
  CHECK_FALSE(privilege_problem(check, defaults, cluster_granting(rbac_rule("list", "", "pods"), "", true)).empty());
  CHECK(is_within_rules("", rbac_rule("create", "authorization.k8s.io", "selfsubjectaccessreviews"), ""));
  const ClusterView of_setup = cluster_granting(rbac_rule("get", "", "pods"), "");
  CHECK_FALSE(privilege_problem(check, of_setup, of_setup).empty());
}

TEST_CASE("canOnly names the excess permission and its binding, and ignores other subjects") {
  ClusterView view;
  view.put("roles", R"({"metadata": {"name": "r", "namespace": "shop"},
    "rules": [{"verbs": ["patch"], "apiGroups": ["apps"], "resources": ["deployments/scale"]}]})"_json);
  view.put("rolebindings", R"({"metadata": {"name": "b", "namespace": "shop"},
    "roleRef": {"kind": "Role", "name": "r"}, "subjects": [{"kind": "ServiceAccount", "name": "tool"}]})"_json);
  CHECK(
      privilege_problem(tool_can_only(""), view, view) ==
      "the RoleBinding shop/b lets system:serviceaccount:shop:tool patch deployments.apps/scale in the namespace shop");
  CHECK(privilege_problem(parsed_can_only("{user: tool, rules: []}").value(), view, view).empty());
}

TEST_CASE("canOnly needs one subject, and rules with verbs and known resources") {
  for (const char* mapping : {"{rules: []}", "{user: a}", "{user: a, serviceAccount: b/c, rules: []}",
                              "{serviceAccount: b, rules: []}", "{user: a, rules: all}",
                              "{user: a, rules: [{verb: get}]}", "{user: a, rules: [{verb: get, resource: nonsense}]}"})
    CHECK_MESSAGE(!parsed_can_only(mapping).has_value(), std::string(mapping));
}

}  // namespace
}  // namespace kubeloop::lab
