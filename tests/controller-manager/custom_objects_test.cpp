// Tests the controllers that act on kinds which CustomResourceDefinitions add and remove while they run.
#include "tests/controller-manager/hub_world.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

constexpr const char* kDefinitionsPath = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
constexpr const char* kWidgetDefinition = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com";
constexpr const char* kWidgets = "/apis/example.com/v1/namespaces/default/widgets";
constexpr const char* kMaps = "/api/v1/namespaces/default/configmaps";

json widget_version(const std::string& name, bool is_stored) {
  json version = json::parse(R"({"served":true,
    "schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}},
    "subresources":{"status":{},"scale":{"specReplicasPath":".spec.size","statusReplicasPath":".status.size"}}})");
  version["name"] = name;
  version["storage"] = is_stored;
  return version;
}

struct WidgetWorld : HubWorld {
  WidgetWorld() {
    start_manager();
    run_for(2s);
  }

  json send(const std::string& method, const std::string& path, const json& body = json::object()) {
    const char* type = method == "PATCH" ? "application/merge-patch+json" : "application/json";
    return run(admin.raw(method, path, type, method == "GET" ? "" : body.dump(), client::Cause()));
  }
  bool exists(const std::string& path) { return try_run(admin.raw("GET", path, "", "", client::Cause())).has_value(); }

  void define(const std::string& plural = "widgets", const std::string& kind = "Widget") {
    json spec = {{"group", "example.com"}, {"scope", "Namespaced"}, {"names", {{"plural", plural}, {"kind", kind}}}};
    spec["versions"] = {widget_version("v1", true), widget_version("v1beta1", false)};
    send("POST", kDefinitionsPath, {{"metadata", {{"name", plural + ".example.com"}}}, {"spec", spec}});
    run_for(50ms);
  }
  // Returns a reference to the new widget.
  json add_widget(const std::string& name, const json& owners = json::array()) {
    json widget = {{"apiVersion", "example.com/v1"}, {"kind", "Widget"}, {"spec", {{"size", 4}}}};
    widget["metadata"] = {{"name", name}, {"ownerReferences", owners}};
    return reference(name, send("POST", kWidgets, widget)["metadata"]["uid"]);
  }
  static json reference(const std::string& name, const json& uid) {
    return {{"apiVersion", "example.com/v1"}, {"kind", "Widget"},  {"name", name}, {"uid", uid},
            {"blockOwnerDeletion", true},     {"controller", true}};
  }
  void add_map(const std::string& name, const json& owner) {
    send("POST", kMaps, {{"metadata", {{"name", name}, {"ownerReferences", json::array({owner})}}}});
  }
  bool has_map(const std::string& name) { return exists(std::string(kMaps) + "/" + name); }
  bool has_widget(const std::string& name) { return exists(std::string(kWidgets) + "/" + name); }
  void serve_versions(bool has_v1, bool has_beta) {
    json versions = {widget_version("v1", true), widget_version("v1beta1", false)};
    versions[0]["served"] = has_v1;
    versions[1]["served"] = has_beta;
    send("PATCH", kWidgetDefinition, {{"spec", {{"versions", versions}}}});
  }
};

TEST_CASE("custom objects are owners and dependents under each propagation policy, at once") {
  for (const std::string policy : {"Background", "Foreground", "Orphan"}) {
    CAPTURE(policy);
    WidgetWorld world;
    world.define();
    const json child = world.add_widget("child", json::array({world.add_widget("parent")}));
    world.add_map("leaf", child);
    world.send("DELETE", std::string(kWidgets) + "/parent", {{"propagationPolicy", policy}});
    world.run_for(1s);
    CHECK_FALSE(world.has_widget("parent"));
    CHECK(world.has_widget("child") == (policy == "Orphan"));
    CHECK(world.has_map("leaf") == (policy == "Orphan"));
  }
}

TEST_CASE("a dependent stays while the kind of its owner is unknown, and goes once it is known to be missing") {
  WidgetWorld world;
  world.add_map("early", WidgetWorld::reference("parent", "1234"));
  world.run_for(20min);
  CHECK(world.has_map("early"));
  world.define();
  world.run_for(1s);
  CHECK_FALSE(world.has_map("early"));
}

TEST_CASE("a version that is no longer served does not make an owner look deleted") {
  WidgetWorld world;
  world.define();
  json owner = world.add_widget("parent");
  world.run_for(5s);
  owner["apiVersion"] = "example.com/v1beta1";
  world.serve_versions(true, false);
  world.add_map("by-old-version", owner);
  world.run_for(5s);
  world.serve_versions(false, false);
  world.run_for(1min);
  CHECK(world.has_map("by-old-version"));
  world.serve_versions(true, false);
  world.run_for(5s);
  CHECK(world.has_map("by-old-version"));
  world.send("DELETE", std::string(kWidgets) + "/parent");
  world.run_for(1s);
  CHECK_FALSE(world.has_map("by-old-version"));
}

TEST_CASE("the dependents of a deleted definition's objects are collected, and its informers stop") {
  WidgetWorld world;
  world.define();
  constexpr int kOwners = 600;  // more than the garbage collector remembers as absent
  for (int i = 0; i < kOwners; ++i) world.add_map(fmt::format("m{}", i), world.add_widget(fmt::format("w{}", i)));
  world.run_for(1s);
  world.send("DELETE", kWidgetDefinition);
  world.run_for(1min);  // two requests for each, at 40 a second
  CHECK_FALSE(world.exists(kWidgetDefinition));
  CHECK(world.send("GET", kMaps)["items"].size() == 1);  // kube-root-ca.crt
  world.run_for(1min);
  int requests = 0;
  world.life->transport.intercepts = [&](const http::Request& request) {
    requests += request.target.contains("example.com") || request.target == "/apis";
    return std::nullopt;
  };
  world.run_for(20min);
  CHECK(requests == 0);
}

TEST_CASE("many definitions cause few discoveries") {
  WidgetWorld world;
  int discoveries = 0;
  world.life->transport.intercepts = [&](const http::Request& request) {
    discoveries += request.target == "/apis";
    return std::nullopt;
  };
  for (int i = 0; i < 40; ++i) world.define(fmt::format("things{}", i), fmt::format("Thing{}", i));
  world.run_for(10s);
  CHECK(discoveries > 0);
  CHECK(discoveries < 15);
}

TEST_CASE("a quota counts a kind that is defined later, also one with the plural of a built-in kind") {
  WidgetWorld world;
  const std::string quotas = "/api/v1/namespaces/default/resourcequotas";
  const std::string events = "/apis/example.com/v1/namespaces/default/events";
  world.send("POST", quotas,
             {{"metadata", {{"name", "q"}}}, {"spec", {{"hard", {{"count/events.example.com", "1"}}}}}});
  const auto used = [&] { return world.send("GET", quotas + "/q")["status"]["used"]["count/events.example.com"]; };
  world.run_for(5s);
  world.define("events", "Event");
  json event = {{"apiVersion", "example.com/v1"}, {"kind", "Event"}, {"metadata", {{"generateName", "e"}}}};
  world.send("POST", events, event);
  world.run_for(5s);
  CHECK(used() == "1");
  const auto second = world.try_run(world.admin.raw("POST", events, "application/json", event.dump(), client::Cause()));
  REQUIRE_FALSE(second.has_value());
  CHECK(second.error().message().contains("exceeded quota"));
  world.stop_manager();
  world.start_manager();
  world.run_for(5s);
  CHECK(used() == "1");
  world.send("DELETE", std::string(kDefinitionsPath) + "/events.example.com");
  world.run_for(10s);
  CHECK(used() == "0");
}

TEST_CASE("a namespace is emptied of its custom objects") {
  WidgetWorld world;
  world.define();
  world.send("POST", "/api/v1/namespaces", {{"metadata", {{"name", "team"}}}});
  world.send("POST", "/apis/example.com/v1/namespaces/team/widgets",
             {{"apiVersion", "example.com/v1"}, {"kind", "Widget"}, {"metadata", {{"name", "w"}}}});
  world.send("DELETE", "/api/v1/namespaces/team");
  world.run_for(30s);
  CHECK_FALSE(world.exists("/api/v1/namespaces/team"));
  CHECK(world.send("GET", "/apis/example.com/v1/widgets")["items"].empty());
}

TEST_CASE("an autoscaler and a disruption budget use the scale of a custom object") {
  WidgetWorld world;
  world.add_node("node-1");
  world.define();
  const json owner = world.add_widget("web");
  world.add_pod("web-1", "node-1");
  world.send("PATCH", "/api/v1/namespaces/default/pods/web-1",
             {{"metadata", {{"labels", {{"app", "web"}}}, {"ownerReferences", json::array({owner})}}}});
  world.serve_versions(false, true);
  const std::string budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";
  world.send("POST", budgets, json::parse(R"({"metadata":{"name":"web"},
    "spec":{"maxUnavailable":1,"selector":{"matchLabels":{"app":"web"}}}})"));
  world.run_for(10s);
  CHECK(world.send("GET", budgets + "/web")["status"]["conditions"][0]["reason"] == "SyncFailed");
  world.serve_versions(true, true);
  world.run_for(1s);
  CHECK(world.send("GET", budgets + "/web")["status"]["expectedPods"] == 4);

  world.send("POST", "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
             json::parse(R"({"metadata":{"name":"web"},"spec":{"minReplicas":6,"maxReplicas":9,
               "scaleTargetRef":{"apiVersion":"example.com/v1","kind":"Widget","name":"web"}}})"));
  world.run_for(20s);
  CHECK(world.send("GET", std::string(kWidgets) + "/web")["spec"]["size"] == 6);
}

}  // namespace
}  // namespace kubeloop::controller_manager
