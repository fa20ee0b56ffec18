// Tests the parser of KubeSchedulerConfiguration with the files in tests/golden/scheduler-config.
#include "scheduler/config/configuration.hpp"

#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "tests/scheduler/cluster_builder.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::scheduler {
namespace {

json config_file(const std::string& name) {
  const auto path = source_folder() + "/tests/golden/scheduler-config/" + name;
  return api::parse_yaml(read_text_file(path).value(), path).value().front().value;
}

TEST_CASE("a configuration gets its defaults, and a zero that is written stays zero") {
  const auto read = parse_configuration(config_file("complete.yaml").dump());
  REQUIRE_MESSAGE(read.has_value(), read.error().message());
  REQUIRE(read->profiles.size() == 2);
  CHECK(read->profiles[0].percentageOfNodesToScore == 30);
  CHECK(read->profiles[0].plugins.at("multiPoint").enabled.at(0).weight == 7);
  CHECK(read->profiles[0].args.InterPodAffinity.hardPodAffinityWeight == 1);
  CHECK(read->profiles[1].percentageOfNodesToScore == 0);
  CHECK(read->profiles[1].args.InterPodAffinity.hardPodAffinityWeight == 0);
  CHECK(read->profiles[1].args.NodeResourcesFit.scoringStrategy.requestedToCapacityRatio.shape.size() == 2);
  CHECK(read->profiles[1].args.NodeResourcesFit.ignoredResources.at(0) == "example.com/gpu");
  CHECK(read->queue.initial_backoff == std::chrono::seconds(2));
  CHECK(read->queue.max_backoff == std::chrono::seconds(10));
  CHECK(read->election.lease_name == "second");
  CHECK(read->election.timing.lease_duration == std::chrono::seconds(30));
  CHECK(read->extenders.at(0).timeout() == std::chrono::seconds(30));
  CHECK(read->extenders.at(1).ignorable);
}

TEST_CASE("a wrong configuration is refused with one line that says what is wrong") {
  for (auto one : config_file("refused.yaml")) {
    json config = {{"apiVersion", "kubescheduler.config.k8s.io/v1"}, {"kind", "KubeSchedulerConfiguration"}};
    config.merge_patch(one.value("config", json::object()));
    if (one.contains("plugins")) config["profiles"][0]["plugins"] = one["plugins"];
    if (one.contains("plugin"))
      config["profiles"][0]["pluginConfig"][0] = {{"name", one["plugin"]}, {"args", one["args"]}};
    const auto read = parse_configuration(config.dump(), "a.yaml");
    const std::string line = read ? "accepted" : read.error().message();
    const bool is_right = line.starts_with("a.yaml: ") && line.contains(one.value("says", "?")) && !line.contains('\n');
    CHECK_MESSAGE(is_right, one.dump(), "\n", line);
  }
  for (const char* text : {"", "[", "3", "a: 1\n---\nb: 2"}) CHECK_FALSE(parse_configuration(text).has_value());
}

TEST_CASE("no value at any place of a configuration makes the parser throw") {
  const json whole = config_file("complete.yaml"), leaves = whole.flatten();
  std::set<std::string> places;
  for (const auto& leaf : leaves.items()) {
    for (json::json_pointer at(leaf.key()); !at.empty(); at.pop_back()) places.insert(at.to_string());
  }
  for (const auto& place : places) {
    for (const auto& value : json::parse(R"([null, -1, "x", [null], {}])")) {
      json changed = whole;
      changed[json::json_pointer(place)] = value;
      CHECK_NOTHROW_MESSAGE((void)parse_configuration(changed.dump()), place, " = ", value.dump());
    }
  }
}

}  // namespace
}  // namespace kubeloop::scheduler
