// Tests the verdict rule: what is left out keeps a result from passing in every format, until the user accepts it.
#include "scenario-runner/verdict/verdict.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "scenario-runner/views/report/formats.hpp"
#include "tests/scenario-runner/sample_report.hpp"

namespace kubeloop::simulator {
namespace {

Judgement judgement_without_a_file() {
  const LeftOut file{.stage = LeftOut::Stage::kNotRead,
                     .subject = "web.yaml",
                     .cause = "template",
                     .scope = "prod",
                     .text = "it is a template",
                     .file = "web.yaml",
                     .line = 7};
  return {.name = "shop", .summary = "2 are ready", .left_out = {file}};
}

nlohmann::json run_in_sarif(const std::string& text) {
  return nlohmann::json::parse(text)["runs"][0];
}

TEST_CASE("an input that is left out makes a pass CANNOT TELL, in every format") {
  const Judgement judgement = judgement_without_a_file();
  CHECK(judgement.exit_code() == 4);
  CHECK(judgement.headline() == "CANNOT TELL: 2 are ready; 1 input was left out");
  CHECK(to_junit(judgement, {}).contains(R"(tests="1" failures="1" errors="0")"));
  CHECK(to_github_annotations(judgement, {}).starts_with("::error file=web.yaml,line=7,title=left-out::"));
  auto run = run_in_sarif(to_sarif(judgement, {}));
  CHECK(run["invocations"][0]["executionSuccessful"] == true);
  CHECK(run["results"][0]["message"]["text"] == "web.yaml in prod was not read: it is a template");
}

TEST_CASE("only an entry with the same subject, cause and scope accepts it") {
  Judgement judgement = judgement_without_a_file();
  const std::vector<AcceptedEntry> others = {
      {"api.yaml", "template", "prod"}, {"web.yaml", "syntax", "prod"}, {"web.yaml", "template", ""}};
  CHECK(accept_left_out(judgement.left_out, others) == others);
  CHECK(judgement.verdict() == Verdict::kCannotTell);
  CHECK(accept_left_out(judgement.left_out, entries_to_accept(judgement.left_out, "")).empty());
  CHECK(judgement.exit_code() == 0);
  CHECK(judgement.headline() == "PASS: 2 are ready; 1 left out and accepted");
  CHECK(to_junit(judgement, {}).contains(R"(failures="0" errors="0" skipped="1")"));
  CHECK(run_in_sarif(to_sarif(judgement, {}))["results"].empty());
}

TEST_CASE("a failure stays one, and shows in JUnit although no case has it") {
  Judgement judgement = judgement_without_a_file();
  judgement.found = Verdict::kTimeout;
  CHECK(judgement.exit_code() == 5);
  CHECK(judgement.headline().starts_with("FAIL: "));
  CHECK(to_junit(judgement, {}).contains(R"(<failure type="timed out")"));
  CHECK(worse(Verdict::kCannotTell, Verdict::kTimeout) == Verdict::kTimeout);
  CHECK(worse(Verdict::kCannotTell, Verdict::kPassed) == Verdict::kCannotTell);
}

TEST_CASE("a run follows the same rule, and only one that broke voids its SARIF") {
  RunReport report = tests::sample_report();
  report.left_out = judgement_without_a_file().left_out;
  settle_verdict(report);
  CHECK(judgement_of({tests::sample_report(), report}).exit_code() == 4);
  CHECK(to_junit({report}).contains(R"(tests="2" failures="1")"));
  settle_verdict(report, entries_to_accept(report.left_out, "known"));
  CHECK(report.verdict == Verdict::kPassed);
  for (const Verdict verdict : {Verdict::kAssertion, Verdict::kError}) {
    report.verdict = verdict;
    CHECK(run_in_sarif(to_sarif({report}))["invocations"][0]["executionSuccessful"] == (verdict != Verdict::kError));
  }
}

}  // namespace
}  // namespace kubeloop::simulator
