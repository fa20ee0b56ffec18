// Tests the HTML report of a real run: it shows what ran, and the same seed gives the same page.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "features/web/report/html.hpp"
#include "features/web/report/page_data.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/command.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

TEST_CASE("the same seed gives the same page") {
  auto scenario = load_scenario(source_folder() + "/scenarios/pod-creation.yaml");
  REQUIRE(scenario);
  VirtualRunOptions options;
  options.detail = Detail::kObjects;
  auto report = run_in_virtual_time(*scenario, options);
  std::string page = to_html({report});
  CHECK(page == to_html({run_in_virtual_time(*scenario, options)}));
  auto run = nlohmann::json::parse(page_data({report}))["runs"][0];
  CHECK(run["story"]["lines"].size() == report.plain_story.sentences.size());
  CHECK(run["story"]["lines"].size() > 10);
  CHECK(run["pods"].size() == 1);
  options.seed = 2;
  CHECK(page != to_html({run_in_virtual_time(*scenario, options)}));
}

}  // namespace
}  // namespace kubeloop::simulator
