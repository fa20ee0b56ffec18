// Test fixture: a hub with the namespaces dev and prod, to which requests are sent in YAML and as any user.
#pragma once
#include <sstream>

#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {

inline const std::string kRbacApi = "/apis/rbac.authorization.k8s.io/v1/", kInDev = "/api/v1/namespaces/dev/";

struct RolesFixture : HubFixture {
  explicit RolesFixture(HubOptions options = default_options()) : HubFixture(1, std::move(options)) {
    for (std::string name : {"dev", "prod"}) write("POST", "/api/v1/namespaces", "metadata: {name: " + name + "}");
  }

  // The next requests come with the certificate of "USER,GROUP,...".
  RolesFixture& as(std::string_view user) {
    const auto names = split(user, ',');
    peer = make_peer(std::string(names[0]), std::vector<std::string>(names.begin() + 1, names.end()));
    return *this;
  }
  RolesFixture& as_admin() { return as("admin,system:masters"); }

  Answer write(const std::string& method, const std::string& path, const std::string& members) {
    const Json body = api::parse_yaml("{" + members + "}", "body").value().at(0).value;
    return method == "PATCH" ? patch(path, body, "merge-patch") : request(method, path, body.dump());
  }

  // Creates what a line like those of tests/golden/rbac/policy.txt says.
  Answer add(const std::string& line) {
    std::istringstream words(line);
    std::string verb, path, role, rest;
    words >> verb >> path;
    if (verb == "bind") words >> role;
    std::getline(words, rest);
    const auto slash = path.find('/');
    const auto scope = kRbacApi + (slash == path.npos ? "cluster" : "namespaces/" + path.substr(0, slash) + "/");
    const auto metadata = "metadata: {name: " + path.substr(slash + 1) + "}, ";
    if (verb == "role") return write("POST", scope + "roles", metadata + "rules:" + rest);
    role.replace(role.find('/'), 1, ", name: ");
    return write("POST", scope + "rolebindings", metadata + "roleRef: {kind: " + role + "}, subjects:" + rest);
  }

  // Gives a user one rule in the whole cluster, and continues as that user.
  void grant(const std::string& user, const std::string& rule) {
    const auto name = "granted-" + std::to_string(store.current());
    REQUIRE(as_admin().add("role " + name + " [{apiGroups: ['*'], " + rule + "}]").code == 201);
    REQUIRE(add("bind " + name + " ClusterRole/" + name + " [{kind: User, name: " + user + "}]").code == 201);
    as(user);
  }
};

}  // namespace kubeloop::apiserver
