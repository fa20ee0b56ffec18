// Tests the regular expressions of checks: they mean what they mean in ECMAScript, and every search ends.
#include "scenario-runner/language/pattern.hpp"

#include <doctest/doctest.h>

#include <regex>

#include "libs/base/rng.hpp"
#include "scenario-runner/language/text_check.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/named_scenarios.hpp"

namespace kubeloop::simulator {
namespace {

TEST_CASE("random patterns find what std::regex finds") {
  const std::vector<std::string> parts = {
      "a",     "b",   "A",    ".",      "^",           "$",   "|",   "*",      "+",   "?",   "(",
      ")",     "(?:", "(?=",  "(?!",    "[",           "]",   "[^",  "-",      "{2}", "\\s", "\\S",
      "\\d",   "\\w", "\\W",  "\\b",    "\\B",         "\\1", "\\A", "\\z",    "\\.", "\\n", "\\x61",
      "{1,2}", "\\/", "\\\\", "\u00e9", "[[:digit:]]", "\\Q", " ",   "\\u0061"};
  Rng rng(1);
  int compared = 0;
  for (int i = 0; i < effort(3'000, 100'000); ++i) {
    std::string expression;
    for (auto left = 1 + rng.below(5); left > 0; --left) expression += parts[rng.below(parts.size())];
    std::regex reference;
    try {
      reference.assign(expression);
    } catch (const std::regex_error&) {
      continue;
    }
    const auto pattern = Pattern::parse(expression);
    REQUIRE_MESSAGE(pattern.has_value(), expression);
    for (int j = 0; j < 10; ++j, ++compared) {
      const std::string text = rng.word(rng.below(5), "aaabAz1 -.]\n\r\v\xc3\xa9");
      REQUIRE_MESSAGE(pattern->is_found_in(text) == std::regex_search(text, reference), expression, " in ", text);
    }
  }
  CHECK(compared > 5'000);
}

TEST_CASE("nested repetitions and long texts get their answer") {
  const auto words = Pattern::parse("^([a-z0-9]+-?)+$").value();
  CHECK_FALSE(words.is_found_in(std::string(100'000, 'a') + "."));
  CHECK(words.is_found_in(std::string(100'000, 'a')));
  const std::string log = std::string(20'000, 'x') + "\nready\nserving\n";
  CHECK(check_text({.matches = "^ready$"}, log, "the log").empty());
  CHECK(check_text({.matches = "ready\nserving"}, log, "the log").empty());
  CHECK(check_text({.matches = "^(?!x)serv"}, log, "the log").empty());
}

TEST_CASE("backtracking is given up before it exhausts time or memory") {
  CHECK_THROWS_AS(Pattern::parse("^(?!b)(a+)+$")->is_found_in(std::string(60, 'a') + "."), PatternTooCostly);
  CHECK_THROWS_AS(Pattern::parse("^(?!b)(a|b)*$")->is_found_in(std::string(1'000'000, 'a')), PatternTooCostly);
  CHECK(Pattern::parse("^(?!b)(a|b)*$")->is_found_in(std::string(20'000, 'a')));
}

TEST_CASE("a search that was given up passes no check, not even a negated one") {
  const std::string costly = "{$regex: '^(?!b)(a+)+$'}";
  for (const auto& step : {"assert: {object: configmap/c, matches: {data: {k: {$ne: " + costly + "}}}}",
                           "assert: {objects: configmaps, count: 0, matches: {data: {k: " + costly + "}}}",
                           "never: {object: configmap/c, matches: {data: {k: " + costly + "}}}"}) {
    const auto scenario = parse_scenario("s.yaml",
                                         "{apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: s}, spec: "
                                         "{cluster: {nodes: 0}, steps: [{apply: "
                                         "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {k: " +
                                             std::string(60, 'a') + ".}}}, {" + step + "}, {sleep: 1s}]}}");
    REQUIRE_MESSAGE(scenario.has_value(), scenario.error().message());
    const auto report = run_in_virtual_time(*scenario, {});
    CHECK(report.verdict == Verdict::kAssertion);
    CHECK_MESSAGE(is_undecided(report.steps.at(1).message), report.steps.at(1).message);
  }
}

}  // namespace
}  // namespace kubeloop::simulator
