// Tests that our scenarios find bugs. Deliberate mistakes are switched on one at a time, and each must be found within
// its number of seeds, again with the same seed, and not when it is switched off.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>

#include "tests/simulation/mistakes.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"
#include "tests/support/planted.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::uint64_t kMostSeeds = 200;

std::string source_path(std::string_view path) {
  return source_folder() + "/" + std::string(path);
}

// Whether the run failed in the way that `found_by` says.
bool is_expected_failure(const RunReport& report, const Mistake& mistake) {
  if (report.violation) return report.violation->checker == mistake.found_by;
  if (report.verdict == Verdict::kDiverged) return mistake.found_by == "twice";
  bool is_never_at_rest = report.verdict == Verdict::kLiveness;
  return is_never_at_rest ? mistake.found_by == "rest" : mistake.found_by == "step";
}

void check_is_found(const Mistake& mistake) {
  auto scenario = load_scenario(source_path(mistake.scenario));
  REQUIRE_MESSAGE(scenario.has_value(), mistake.name, ": ", scenario ? "" : scenario.error().message());
  auto options = options_of(mistake);
  std::uint64_t seed = 0;
  RunReport found;
  {
    PlantedMistake planted{std::string(mistake.name)};
    while (found.verdict == Verdict::kPassed && seed < mistake.seeds) found = run_once(*scenario, options, ++seed);
    REQUIRE_MESSAGE(found.verdict != Verdict::kPassed, mistake.name, " is not found in ", seed, " seeds");
    CHECK_MESSAGE(is_expected_failure(found, mistake), mistake.name, " with seed ", seed, ": ", found.message);
    RunReport again = run_once(*scenario, options, seed);
    CHECK_MESSAGE(again.verdict == found.verdict, mistake.name, " with seed ", seed);
    bool is_same = again.message == found.message;  // runs that differ do so in another way each time
    CHECK_MESSAGE(is_same == (mistake.found_by != "twice"), mistake.name, " with seed ", seed);
  }
  RunReport without = run_once(*scenario, options, seed);
  CHECK_MESSAGE(without.verdict == Verdict::kPassed, mistake.scenario, " with seed ", seed, ": ", without.message);
  MESSAGE(command_for(mistake, seed) << ": " << found.message);
}

TEST_CASE("every planted mistake is found, and by the expected checker") {
  const auto& all = mistakes();
  for (int i : some_or_all(static_cast<int>(all.size()), 7)) check_is_found(all[static_cast<std::size_t>(i - 1)]);
}

TEST_CASE("the mistakes have unique names and existing scenarios, and none needs many seeds") {
  CHECK(mistakes().size() >= 24);
  for (const auto& mistake : mistakes()) {
    CHECK(find_mistake(mistake.name) == &mistake);
    CHECK(mistake.seeds >= 1);
    CHECK(mistake.seeds <= kMostSeeds);
    CHECK_MESSAGE(std::filesystem::exists(source_path(mistake.scenario)), mistake.scenario);
    CHECK(!mistake.what.empty());
  }
  CHECK(find_mistake("no-such-mistake") == nullptr);
}

// The names in all calls of is_planted() in the source code, with the number of calls.
std::map<std::string, int> names_in_sources() {
  const std::string kCall = "is_planted(\"";
  std::map<std::string, int> names;
  for (const char* folder :
       {"apiserver", "controller-manager", "kubelet-sim", "libs", "scheduler", "clusters", "scenario-runner"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(source_path(folder))) {
      auto extension = entry.path().extension();
      if (extension != ".cpp" && extension != ".hpp") continue;
      if (entry.path().filename() == "planted.hpp") continue;
      std::ifstream file(entry.path());
      std::string text{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
      for (auto at = text.find(kCall); at != std::string::npos; at = text.find(kCall, at + 1)) {
        auto begin = at + kCall.size();
        ++names[text.substr(begin, text.find('"', begin) - begin)];
      }
    }
  }
  return names;
}

TEST_CASE("the table has exactly the mistakes of the source code, and each is planted in one place") {
  auto names = names_in_sources();
  for (const auto& [name, places] : names) {
    CHECK_MESSAGE(find_mistake(name) != nullptr, name);
    CHECK_MESSAGE(places == 1, name);
  }
  for (const auto& mistake : mistakes()) CHECK_MESSAGE(names.contains(std::string(mistake.name)), mistake.name);
}

}  // namespace
}  // namespace kubeloop::simulator
