// Tests the recordings for the stage against what the store holds at the end of each scenario.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "clusters/cluster/virtual_cluster.hpp"
#include "features/web/stage/printed_row.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

// The cards after all steps, by uid.
std::map<std::string, std::pair<std::string, nlohmann::json>> last_cards(const std::string& steps) {
  std::map<std::string, nlohmann::json> picture;
  for (const auto& step : nlohmann::json::parse(steps)) {
    const auto sets = step.value("sets", nlohmann::json::object());
    for (const auto& [key, card] : sets.items()) picture[key] = card;
  }
  std::map<std::string, std::pair<std::string, nlohmann::json>> cards;
  for (const auto& [key, card] : picture) {
    if (card.contains("uid")) cards[card["uid"]] = {key, card};
  }
  return cards;
}

void check_last_picture(const RunReport& report, const StoredObjects& stored) {
  auto cards = last_cards(report.stage.steps);
  for (const auto& [key, object] : stored) {
    const nlohmann::json document = object->copy_document();
    if (document["kind"] == "Event" || document["kind"] == "Lease" || key.contains("/masterleases/")) continue;
    INFO(report.scenario, ": ", key);
    const auto found = cards.extract(document["metadata"]["uid"].get<std::string>());
    REQUIRE(!found.empty());
    const auto& [name, card] = found.mapped();
    const PrintedRow row = printed_row(object_parts(name), document, nullptr, report.began);
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      if (row.columns[i] == "STATUS" || row.columns[i] == "READY") CHECK(card["cells"][i] == row.cells[i]);
    }
    if (document["kind"] == "Pod") CHECK(card.value("node", "") == document["spec"].value("nodeName", ""));
  }
  CHECK_MESSAGE(cards.empty(), report.scenario);
}

TEST_CASE("the last picture of every scenario shows what the store holds") {
  for (const auto& path : sample_of(tested_scenario_files(), 6, 3)) {
    const auto scenario = load_scenario(path);
    REQUIRE(scenario.has_value());
    if (!scenario->runs_in_virtual_time) continue;
    StoredObjects stored;
    const auto report =
        run_in_virtual_time(*scenario, {.has_checkers = false, .detail = Detail::kObjects},
                            [&](VirtualCluster& cluster, const auto&) { stored = cluster.stored_objects(); });
    REQUIRE_MESSAGE(report.verdict == Verdict::kPassed, report.scenario);
    check_last_picture(report, stored);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
