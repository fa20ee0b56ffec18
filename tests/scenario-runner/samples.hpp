// Samples of scenarios and commits, and comparisons of documents, for the tests of the simulator.
#pragma once
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "clusters/flow/flow_text.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/language/match.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "tests/support/command.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {

// The root folder of the source code, which contains the scenarios, the documentation and the golden files.
inline const std::filesystem::path kSourceFolder = source_folder();

// The instant of virtual time that lies the given duration after the start.
inline Instant instant_at(Duration since) {
  return Instant{} + since;
}

// Compares two JSON texts by partial match. Returns "" when the document matches the pattern, else the difference.
inline std::string match_texts(const char* document, const char* pattern) {
  return match_partially(nlohmann::json::parse(document), nlohmann::json::parse(pattern));
}

// Parse a scenario from a text: valid_scenario() returns the scenario, scenario_error() the error message.
inline const std::string kScenarioHead = "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: x}\nspec:\n";

inline Scenario valid_scenario(const std::string& text) {
  auto scenario = parse_scenario("x.yaml", text);
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message(), "\n", text);
  return std::move(*scenario);
}

inline std::string scenario_error(const std::string& text) {
  auto scenario = parse_scenario("x.yaml", text);
  return scenario ? "" : scenario.error().message();
}

// A commit event like those in the flow log.
struct SampleCommit {
  std::uint64_t revision = 0;
  std::string actor, verb, object, cause;
  Duration at{};  // since 1970
};

inline FlowEvent make_event(const SampleCommit& commit) {
  FlowEvent event;
  event.kind = FlowKind::kCommit;
  event.revision = commit.revision;
  event.time = WallTime{} + commit.at;
  event.request =
      std::make_shared<const apiserver::FlowRequest>("", commit.actor, commit.verb, commit.object, commit.cause);
  return event;
}

// Validates a document against a JSON Schema. It supports only the keywords that docs/scenario.schema.json uses: type,
// const, enum, required, properties, additionalProperties, items, the limits, pattern, anyOf, oneOf, $ref.
// Returns the problems, one line each: "/spec/steps/3: MESSAGE"; empty when the document is valid. An unsupported
// keyword is a problem too, so that no rule is skipped.
std::vector<std::string> validate(const nlohmann::json& schema, const nlohmann::json& document);
// kubeloop parses YAML 1.1, in which the key `on` becomes `true`. Editors use YAML 1.2, in which it stays a text.
nlohmann::json as_editors_read(const nlohmann::json& value);
using KeysByMapping = std::map<std::string, std::set<std::string>>;
// Adds the keys of each mapping that the schema names with x-kubeloop.
void collect_keys(const nlohmann::json& part, KeysByMapping& keys);

}  // namespace kubeloop::simulator
