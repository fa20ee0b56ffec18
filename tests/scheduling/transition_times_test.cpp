// Tests which times in the requests of a user's program become the simulated time.
#include "features/scheduling/schedulers/transition_times.hpp"

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kSimulatedTime = "2100-01-02T00:00:00Z";

std::string as_stored_in_replay(const std::string& body) {
  return with_simulated_transition_times(body, api::parse_time(kSimulatedTime).value());
}

TEST_CASE("only the real transition times of status.conditions become the simulated time") {
  const nlohmann::json real = {{"type", "Admitted"}, {"lastTransitionTime", "2027-01-05T10:00:00.5+01:00"}};
  const nlohmann::json earlier = {{"lastTransitionTime", "2100-01-01T00:00:00Z"}};
  nlohmann::json object;
  object["spec"]["conditions"] = object["status"]["others"] = nlohmann::json::array({real});
  object["status"]["conditions"] = nlohmann::json::array({earlier, real, 7});
  const std::string stored = as_stored_in_replay(object.dump());
  object["status"]["conditions"][1]["lastTransitionTime"] = kSimulatedTime;
  CHECK(stored == object.dump());
}

TEST_CASE("a JSON patch of status.conditions gets the simulated transition time") {
  auto patch = nlohmann::json::parse(R"([
    {"op": "add", "path": "/status/conditions/-", "value": {"lastTransitionTime": "2027-01-05T10:00:00Z"}},
    {"op": "add", "path": "/status/conditions/0/lastTransitionTime", "value": "2027-01-05T10:00:00Z"},
    {"op": "add", "path": "/spec/lastTransitionTime", "value": "2027-01-05T10:00:00Z"},
    {"op": "remove", "path": "/status"}])");
  const std::string stored = as_stored_in_replay(patch.dump());
  patch[0]["value"]["lastTransitionTime"] = patch[1]["value"] = kSimulatedTime;
  CHECK(stored == patch.dump());
}

TEST_CASE("a request without a real transition time keeps its bytes") {
  for (const char* body : {"", "k8s\x01", "[1, {}]", R"({"b": 1.0, "status": {"conditions": "none"}})",
                           R"({"data": {"lastTransitionTime": "2027-01-05T10:00:00Z"}})"}) {
    CHECK(as_stored_in_replay(body) == body);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
