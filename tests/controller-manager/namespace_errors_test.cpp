// Tests the deletion of a namespace while the API server refuses some requests. The conditions and the fallback are
// those of Kubernetes' namespaced resources deleter.
#include "tests/controller-manager/workload_world.hpp"

namespace kubeloop::controller_manager {
namespace {

// A namespace with one Secret, whose deletion has just been requested.
struct EndingNamespace : WorkloadWorld {
  std::map<std::string, int> refusals;  // "METHOD PATH" -> status code

  explicit EndingNamespace(std::map<std::string, int> refused) {
    options.controllers = {"*"};
    start_manager();
    life->transport.intercepts = [this](const http::Request& request) -> std::optional<http::Response> {
      const auto found = refusals.find(request.method + " " + request.target.substr(0, request.target.find('?')));
      if (found == refusals.end()) return std::nullopt;
      return http::status_response(found->second, "Refused", "not today");
    };
    REQUIRE(send("POST", "/api/v1/namespaces", R"({"metadata":{"name":"team"}})"));
    REQUIRE(send("POST", "/api/v1/namespaces/team/secrets", R"({"metadata":{"name":"key"}})"));
    run_for(2s);
    refusals = std::move(refused);
    REQUIRE(send("DELETE", "/api/v1/namespaces/team"));
    run_for(10s);
  }

  Result<std::string> send(const char* method, const char* path, const char* body = "") {
    return try_run(admin.raw(method, path, "application/json", body, client::Cause()));
  }
  bool has_condition(std::string_view type) {
    auto object = nlohmann::json::parse(send("GET", "/api/v1/namespaces/team").value());
    for (const auto& condition : object["status"]["conditions"]) {
      if (condition["type"] == std::string(type)) return condition["status"] == "True";
    }
    return false;
  }
  bool is_all_gone() {
    return !send("GET", "/api/v1/namespaces/team") && !send("GET", "/api/v1/namespaces/team/secrets/key");
  }
};

TEST_CASE("objects of a kind without deletecollection are deleted one by one") {
  CHECK(EndingNamespace({{"DELETE /api/v1/namespaces/team/secrets", 405}}).is_all_gone());
}

TEST_CASE("a namespace stays, and says why, until its content can be found and deleted") {
  const std::string secrets = " /api/v1/namespaces/team/secrets";
  const std::vector<std::pair<std::map<std::string, int>, std::string>> cases = {
      {{{"DELETE" + secrets, 403}}, "NamespaceDeletionContentFailure"},
      {{{"GET" + secrets, 403}}, "NamespaceDeletionContentFailure"},
      {{{"DELETE" + secrets, 405}, {"DELETE" + secrets + "/key", 403}}, "NamespaceDeletionContentFailure"},
      {{{"GET /apis", 403}}, "NamespaceDeletionDiscoveryFailure"}};
  for (const auto& [refused, condition] : cases) {
    EndingNamespace world(refused);
    CHECK(world.has_condition(condition));
    world.refusals.clear();
    world.run_for(1min);
    CHECK(world.is_all_gone());
  }
}

}  // namespace
}  // namespace kubeloop::controller_manager
