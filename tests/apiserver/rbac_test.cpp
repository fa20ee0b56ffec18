// Tests RBAC: the table of decisions, the default roles, escalation, impersonation, ways around a role, and how
// decisions are explained. tests/golden/conversations/rbac/ has the exact answers of the real server.
#include <fstream>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/request/request_context.hpp"
#include "tests/apiserver/roles_fixture.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::apiserver {
namespace {

std::vector<std::string> rbac_lines(const std::string& name) {
  std::ifstream file(source_folder() + "/tests/golden/rbac/" + name);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) {
    if (!line.empty() && line[0] != '#') lines.push_back(line);
  }
  return lines;
}

struct HubWithPolicy : RolesFixture {
  HubWithPolicy() {
    for (const auto& line : rbac_lines("policy.txt")) REQUIRE_MESSAGE(add(line).code == 201, line);
  }

  std::string why(const std::string& row);
};

// A row of decisions.txt.
struct DecisionRow {
  explicit DecisionRow(const std::string& line) {
    std::string who;
    std::istringstream(line) >> who >> verb >> resource >> name >> namespace_ >> allowed;
    const auto names = split(who, ',');
    user = {std::string(names[0]), std::vector<std::string>(names.begin() + 1, names.end())};
    add_implied_groups(user);
    if (name == "-") name.clear();
    if (namespace_ == "-") namespace_.clear();
  }

  Access access() const {
    if (resource[0] == '/') return {.user = &user, .verb = verb, .is_path = true, .path = resource};
    const auto parts = split(resource, '/');
    const auto dot = parts[0].find('.');
    const auto group = dot == resource.npos ? "" : parts[0].substr(dot + 1);
    return {&user, verb, group, "v1", parts[0].substr(0, dot), parts.size() > 1 ? parts[1] : "", namespace_, name};
  }

  Json review(RolesFixture& hub) const {
    const Json body{{"spec", review_spec(access())}};
    return hub.as_admin().post("/apis/authorization.k8s.io/v1/subjectaccessreviews", body).json()["status"];
  }

  // Sends the request itself, as a dry run.
  int send(RolesFixture& hub) const {
    const std::map<std::string, std::string> methods{{"create", "POST"},   {"post", "POST"},
                                                     {"update", "PUT"},    {"patch", "PATCH"},
                                                     {"delete", "DELETE"}, {"deletecollection", "DELETE"}};
    const Access asked = access();
    std::string path = asked.group.empty() ? "/api/v1" : "/apis/" + std::string(asked.group) + "/v1";
    if (!namespace_.empty() && resource != "namespaces") path += "/namespaces/" + namespace_;
    const bool is_list = verb == "list" || verb == "watch";
    for (auto part : {asked.resource, is_list ? "" : asked.name, asked.subresource}) {
      if (!part.empty()) path.append("/").append(part);
    }
    path += verb == "watch" ? "?watch=true" : "?dryRun=All";
    if (is_list && !name.empty()) path += "&fieldSelector=metadata.name=" + name;
    hub.peer = HubFixture::make_peer(user.name, user.groups);
    return hub.send(methods.contains(verb) ? methods.at(verb) : "GET", asked.is_path ? resource : path).code;
  }

  User user;
  std::string verb, resource, name, namespace_, allowed;
};

std::string HubWithPolicy::why(const std::string& line) {
  const DecisionRow row(line);
  Json objects;
  for (auto plural : {"roles", "clusterroles", "rolebindings", "clusterrolebindings"}) {
    objects[plural] = as_admin().get(kRbacApi + plural).json()["items"];
  }
  return explain_access(row.access(), row.review(*this), objects);
}

TEST_CASE("RBAC decides each row of the table, in a review and in a request, also after a restart") {
  HubWithPolicy hub;
  const auto lines = rbac_lines("decisions.txt");
  REQUIRE(lines.size() >= 150);
  for (int life = 0; life < 2; ++life) {
    for (const auto& line : lines) {
      CAPTURE(line);
      const DecisionRow row(line);
      CHECK(row.review(hub)["allowed"] == (row.allowed == "yes"));
      CHECK((row.send(hub) == 403) == (row.allowed == "no"));
    }
    hub.run_for(11min);  // for a compaction
    hub.stop();
    hub.start();
  }
}

TEST_CASE("a change of a role or binding applies to the next request") {
  HubWithPolicy hub;
  const auto dev = kRbacApi + "namespaces/dev/";
  CHECK(hub.as("jane").get(kInDev + "pods").code == 200);
  hub.as_admin().write("PATCH", dev + "rolebindings/readers", "subjects: [{kind: User, name: bob}]");
  CHECK(hub.as("jane").get(kInDev + "pods").code == 403);
  CHECK(hub.as("bob").get(kInDev + "pods").code == 200);
  hub.as_admin().remove(dev + "roles/reader");
  CHECK(message_of(hub.as("bob").get(kInDev + "pods"))
            .ends_with(R"(: RBAC: role.rbac.authorization.k8s.io "reader" not found)"));
}

TEST_CASE("a start restores the default roles, keeps additions, and writes nothing else") {
  RolesFixture hub;
  const auto roles = kRbacApi + "clusterroles/";
  hub.remove(kRbacApi + "clusterrolebindings/system:discovery");
  hub.write("PATCH", roles + "system:basic-user", "rules: [{verbs: [get], nonResourceURLs: [/metrics]}]");
  hub.write("PATCH", roles + "system:monitoring",
            "rules: [], metadata: {annotations: {rbac.authorization.kubernetes.io/autoupdate: 'false'}}");
  CHECK(hub.as("jane").get("/api").code == 403);
  const auto before = hub.store.current();
  hub.stop();
  hub.start();
  CHECK(hub.store.current() == before + 2);
  CHECK(hub.get("/api").code == 200);
  CHECK(hub.as_admin().get(roles + "system:basic-user").json()["rules"].size() == 3);
  CHECK(hub.get(roles + "system:monitoring").json()["rules"].empty());
}

TEST_CASE("nobody grants more than they hold, unless they may escalate or bind") {
  HubWithPolicy hub;
  const std::string quotas =
      "role dev/r [{verbs: [get, create, delete], apiGroups: [''], resources: [resourcequotas]}]";
  const std::string herself = " [{kind: User, name: ada}]";
  CHECK(message_of(hub.as("ada").add(quotas)) ==
        R"(roles.rbac.authorization.k8s.io "r" is forbidden: user "ada" (groups=["system:authenticated"]) is )"
        "attempting to grant RBAC permissions not currently held:\n"
        R"({APIGroups:[""], Resources:["resourcequotas"], Verbs:["create" "delete"]})");
  CHECK(hub.add("role dev/logs [{verbs: [get], apiGroups: [''], resources: [pods/log]}]").code == 201);
  const auto logs = kRbacApi + "namespaces/dev/roles/logs";
  CHECK(hub.write("PATCH", logs, "rules: [{verbs: ['*'], apiGroups: [''], resources: [pods]}]").code == 403);
  CHECK(hub.add("bind dev/a ClusterRole/admin" + herself).code == 201);
  CHECK(hub.add("bind dev/b Role/later" + herself).code == 404);
  CHECK(hub.add("bind dev/b ClusterRole/resources" + herself).code == 403);
  const auto owner = kRbacApi + "namespaces/dev/rolebindings/owner";
  CHECK(hub.write("PATCH", owner, "subjects:" + herself).code == 403);
  CHECK(hub.write("PATCH", owner, "metadata: {finalizers: [example.com/a]}").code == 200);

  hub.grant("ada", "verbs: [create], resources: [clusterroles]");
  hub.grant("ada", "verbs: [get], resources: [nodes], resourceNames: ['', a]");
  CHECK(hub.add("role one [{verbs: [get], apiGroups: [''], resources: [nodes], resourceNames: [a]}]").code == 201);
  CHECK(hub.add("role all [{verbs: [get], apiGroups: [''], resources: [nodes]}]").code == 403);
  CHECK(hub.add("role all [{verbs: [get], apiGroups: [''], resources: [pods]}]").code == 403);
  CHECK(hub.add("role all [{verbs: [get], nonResourceURLs: ['/api*']}]").code == 403);
  CHECK(hub.add("role all [], aggregationRule: {clusterRoleSelectors: [{}]}").code == 403);

  hub.grant("ada", "verbs: [escalate], resources: [roles]");
  CHECK(hub.add(quotas).code == 201);
  hub.grant("ada", "verbs: [bind], resources: [clusterroles], resourceNames: [resources]");
  CHECK(hub.add("bind dev/b ClusterRole/cluster-admin" + herself).code == 403);
  CHECK(hub.add("bind dev/b ClusterRole/resources" + herself).code == 201);
}

TEST_CASE("each part of an impersonated identity needs its own right") {
  HubWithPolicy hub;
  const HeaderList bob{{"Impersonate-User", "bob"},
                       {"impersonate-group", "devs"},
                       {"Impersonate-Extra-a%2fb", "c"},
                       {"Impersonate-Uid", "7"}};
  hub.as("eve");
  for (std::string resource : {"users", "groups", "userextras/a/b", "uids"}) {
    CHECK(message_of(hub.get(kInDev + "pods", bob)).contains("cannot impersonate resource \"" + resource + "\""));
    hub.grant("eve", "verbs: [impersonate], resources: [" + resource + "]");
  }
  CHECK(hub.get(kInDev + "pods", bob).code == 200);
  const HeaderList robot{{"Impersonate-User", "system:serviceaccount:dev:robot"}};
  CHECK(hub.get("/api", robot).code == 403);
  CHECK(hub.as("eda").get("/api", robot).code == 200);
  CHECK(hub.as("system:kube-controller-manager").get("/api", robot).code == 403);
}

TEST_CASE("a request does no more than what it was authorized for") {
  HubWithPolicy hub;
  hub.post(kInDev + "configmaps", HubFixture::config_map("three"));
  auto watch = hub.as("nina").watch("/api/v1/watch/namespaces/dev/configmaps/one?fieldSelector=");
  CHECK(hub.events(watch).empty());
  CHECK(hub.remove(kInDev + "configmaps?fieldSelector=metadata.name=one").code == 403);
  CHECK(hub.as("oli").remove(kInDev + "namespaces/prod").code == 404);
  CHECK(hub.get(kInDev + "namespaces").code == 404);
  auto own_namespace = hub.watch("/api/v1/watch/namespaces/dev");
  CHECK(hub.events(own_namespace).size() == 1);

  hub.grant("eve", "verbs: [get, update, patch], resources: ['*']");
  const HeaderList apply{{"Content-Type", "application/apply-patch+yaml"}};
  for (const auto& answer :
       {hub.write("PUT", kInDev + "endpoints/e", "metadata: {name: e}"), hub.get(kInDev + "pods/p/exec"),
        hub.request("PATCH", kMaps + "/a?fieldManager=m", HubFixture::config_map("a").dump(), apply)}) {
    CHECK(message_of(answer).contains("cannot create resource"));
  }
}

TEST_CASE("the flow log names the user and the rule of each request") {
  HubWithPolicy hub;
  hub.as("jane").get(kInDev + "pods/web");
  hub.remove(kInDev + "pods/web");
  auto flow = hub.as_admin().watch("/kubeloop/v1/flow?kinds=stage");
  std::vector<std::string> rules;
  for (Json event : hub.events(flow)) {
    if (event["data"]["user"] == "jane") rules.push_back(event["data"]["rule"]);
  }
  CHECK(rules ==
        std::vector<std::string>{"RoleBinding dev/readers -> Role reader: get pods", "no rule allows delete pods"});
}

TEST_CASE("a refused grant has one line for each resource, and names the writer's roles that do not exist") {
  RolesFixture hub;
  hub.add("bind lost ClusterRole/gone [{kind: User, name: eve}]");
  hub.grant("eve", "verbs: [create], resources: [clusterroles]");
  const auto message = message_of(
      hub.add("role r [{verbs: [get], apiGroups: [''], resources: [pods]}, {verbs: [get, put], nonResourceURLs: [/a]}, "
              "{verbs: [delete], apiGroups: [''], resources: [pods]}]"));
  CHECK(message.substr(message.find('\n')) == R"(
{APIGroups:[""], Resources:["pods"], Verbs:["get" "delete"]}
{NonResourceURLs:["/a"], Verbs:["get"]}
{NonResourceURLs:["/a"], Verbs:["put"]}; resolution errors: [clusterrole.rbac.authorization.k8s.io "gone" not found])");
}

TEST_CASE("an explanation names the chain of bindings, or the rule that is missing") {
  HubWithPolicy hub;
  CHECK(hub.why("jane delete pods - dev") == R"(no: jane may not delete pods in the namespace dev
the smallest rule that is missing:
  {APIGroups:[""], Resources:["pods"], Verbs:["delete"]}
what comes close:
  User jane -> RoleBinding dev/readers -> Role reader: lacks the verb delete
    {APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}
to allow it:
  kubectl create role jane-delete-pods -n dev --verb=delete --resource=pods
  kubectl create rolebinding jane-delete-pods -n dev --role=jane-delete-pods --user=jane
)");
  const std::pair<const char*, const char*> cases[] = {
      {"bob,devs get pods - dev", "Group devs -> RoleBinding dev/readers -> Role reader: get pods\n"},
      {"eda get pods - dev", "ClusterRole edit -> ClusterRole view -> ClusterRole system:aggregate-to-view: get pods"},
      {"jane get pods - prod", "applies only in the namespace dev"},
      {"jane get pods/log - dev", "lacks the subresource pods/log"},
      {"tom get deployments.apps - dev", "lacks the API group \"apps\""},
      {"nina get configmaps three dev", "lacks the name three"},
      {"max get pods - dev", "Role view: this role does not exist"},
      {"system:serviceaccount:dev:robot get /metrics - -",
       "--clusterrole=robot-get-metrics --serviceaccount=dev:robot"}};
  for (const auto& one : cases) {
    const auto text = hub.why(one.first);
    CHECK_MESSAGE(text.contains(one.second), text);
  }
}

}  // namespace
}  // namespace kubeloop::apiserver
