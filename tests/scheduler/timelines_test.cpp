// Tests the running scheduler with the timelines in tests/golden/scheduler/timelines/: each queueing hint by the event
// that must wake a pod, preemption, and the binding of volumes. After each step 15 seconds pass. A step is one of:
//   create: {OBJECT: body}     patch: {OBJECT: merge patch}     delete: {OBJECT: grace period}
//   has: {OBJECT: text}        lacks: {OBJECT: text}            bound: {POD: node, or "" for none}
//   sleep: {seconds: N}        restart: {scheduler: its only profile}
#include <filesystem>
#include <fstream>
#include <sstream>

#include "libs/api/codec/yaml.hpp"
#include "tests/scheduler/live_cluster.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::scheduler {
namespace {

void run_timeline_step(LiveCluster& cluster, const std::string& verb, const std::string& object, const json& value) {
  INFO(verb, " ", object, " ", value.dump());
  if (verb == "create") return cluster.create(object, value);
  if (verb == "patch") return cluster.patch(object, value);
  if (verb == "delete") return cluster.remove(object, value);
  if (verb == "sleep") return cluster.run_for(std::chrono::seconds(value.get<int>()));
  if (verb == "restart") {
    cluster.options.profiles = {make_profile(api::view_of<ProfileSpec>(value)).value()};
    return cluster.restart_scheduler();
  }
  REQUIRE((verb == "bound" || verb == "has" || verb == "lacks"));
  json found = json::parse(cluster.get(object));
  found["metadata"].erase("managedFields");
  INFO(found.dump());
  if (verb == "bound") {
    CHECK(value == found["spec"].value("nodeName", ""));
  } else {
    CHECK(found.dump().contains(value.get<std::string>()) == (verb == "has"));
  }
}

// Every timeline begins with the node n1 in the zone a.
void run_timeline(const json& steps) {
  LiveCluster cluster;
  cluster.options.pace.is_unlimited = true;  // or a step's second write would come between two attempts
  cluster.create("nodes/n1", json::parse(R"({"metadata": {"labels": {"zone": "a"}}})"));
  cluster.restart_scheduler();
  for (const auto& step : steps) {
    REQUIRE(step.size() == 1);
    for (const auto& [object, value] : step.front().items())
      run_timeline_step(cluster, step.begin().key(), object, value);
    cluster.run_for(15s);
  }
}

}  // namespace

TEST_CASE("the running scheduler follows the timelines") {
  for (const auto& file : std::filesystem::directory_iterator(source_folder() + "/tests/golden/scheduler/timelines")) {
    std::stringstream text;
    text << std::ifstream(file.path()).rdbuf();
    const auto documents = api::parse_yaml(text.str(), file.path().filename().string());
    if (!documents) FAIL(documents.error().message());
    for (const auto& timeline : documents->at(0).value.at("timelines").items()) {
      INFO(timeline.key());
      run_timeline(timeline.value());
    }
  }
}

}  // namespace kubeloop::scheduler
