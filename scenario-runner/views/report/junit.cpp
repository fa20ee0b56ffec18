// Writes the report of a run as JUnit XML, which CI systems read. Declared in formats.hpp.
#include "scenario-runner/views/report/formats.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kSkippedUnderFaults = "skipped under faults";
constexpr const char* kNotReached = "the run did not reach this step";

std::string junit_seconds(Duration d) {
  return fmt::format("{:.3f}", static_cast<double>(d.count()) / 1e9);
}

bool is_failure(Verdict verdict) {
  return verdict == Verdict::kAssertion || verdict == Verdict::kTimeout || verdict == Verdict::kDiverged ||
         verdict == Verdict::kCannotTell;
}

JunitCase skipped_case(std::string name, std::string why) {
  return {std::move(name), Duration::zero(), Verdict::kPassed, std::move(why), true};
}

JunitCase left_out_case(const LeftOut& entry) {
  const std::string name = fmt::format("left out: {}{} ({})", entry.subject,
                                       entry.scope.empty() ? "" : " in " + entry.scope, entry.cause);
  if (entry.accepted) return skipped_case(name, entry.sentence() + "; accepted: " + *entry.accepted);
  return {name, Duration::zero(), Verdict::kCannotTell, entry.sentence()};
}

JunitCase object_case(const StepOutcome& step, const ObjectDiagnosis& object) {
  JunitCase test{diagnosed_object_name(object), Duration::zero(), Verdict::kPassed, diagnosis_text({{object}})};
  const bool fails = step.diagnosis->fails(object);
  if (fails) test.verdict = step.verdict;  // which is kPassed with mayFail
  test.is_skipped = test.verdict == Verdict::kPassed &&
                    (fails || !object.unchecked.empty() || std::ranges::any_of(object.causes, &RootCause::is_note));
  return test;
}

std::vector<JunitCase> cases_of(const RunReport& report) {
  std::vector<JunitCase> cases;
  bool has_failed_step = false;
  for (const auto& step : report.steps) {
    JunitCase test{fmt::format("{:02} {}", cases.size() + 1, step.text), step.ended - step.started, step.verdict,
                  step.message};
    if (step.verdict != Verdict::kPassed) {
      has_failed_step = true;
      if (step.line > 0) test.message = fmt::format("line {}: {}", step.line, step.message);
    }
    if (step.is_skipped) test = skipped_case(test.name, kSkippedUnderFaults);
    cases.push_back(std::move(test));
  }
  for (const auto& check : report.checks) {
    JunitCase test{"check " + check.name, check.ended - check.started, check.verdict(), check.problem};
    has_failed_step = has_failed_step || !check.is_passed();
    cases.push_back(std::move(test));
  }
  for (const auto& name : report.skipped_checks) cases.push_back(skipped_case("check " + name, kSkippedUnderFaults));
  for (const auto& step : report.unrun) {
    cases.push_back(skipped_case(fmt::format("{:02} {}", cases.size() + 1, step.text), kNotReached));
  }
  for (const LeftOut& entry : report.left_out) cases.push_back(left_out_case(entry));
  const bool is_left_out = report.verdict == Verdict::kCannotTell && count_open(report.left_out) > 0;
  if (report.verdict != Verdict::kPassed && !has_failed_step && !is_left_out) {
    cases.push_back({"the run as a whole", Duration::zero(), report.verdict, report.message});
  }
  if (const StepOutcome* step = report.last_diagnosed_step(); step && step->diagnosis) {
    for (const auto& object : step->diagnosis->objects) cases.push_back(object_case(*step, object));
  }
  return cases;
}

std::string case_text(const JunitCase& test, const std::string& scenario, const std::string& command) {
  std::string out = fmt::format(R"(    <testcase name="{}" classname="{}" time="{}")", escape_markup(test.name),
                                escape_markup(scenario), junit_seconds(test.took));
  if (test.is_skipped) {
    return out + fmt::format(">\n      <skipped message=\"{}\"/>\n    </testcase>\n", escape_markup(test.message));
  }
  if (test.verdict == Verdict::kPassed) return out + "/>\n";
  std::string again = command.empty() ? "" : "\nto run it again: " + command;
  const char* element = is_failure(test.verdict) ? "failure" : "error";
  return out + fmt::format(">\n      <{0} type=\"{1}\" message=\"{2}\">{2}{3}</{0}>\n    </testcase>\n", element,
                           escape_markup(verdict_name(test.verdict)), escape_markup(test.message),
                           escape_markup(again));
}

struct TestCounts {
  std::size_t tests = 0, failures = 0, errors = 0, skipped = 0;
  Duration took{};

  void add(const JunitCase& test) {
    ++tests;
    if (test.is_skipped) {
      ++skipped;
    } else if (test.verdict != Verdict::kPassed) {
      ++(is_failure(test.verdict) ? failures : errors);
    }
  }
  // The JUnit schemas allow `skipped` for a single suite, but not for the total.
  std::string attributes(bool is_suite) const {
    return fmt::format(R"(tests="{}" failures="{}" errors="{}"{} time="{}")", tests, failures, errors,
                       is_suite ? fmt::format(R"( skipped="{}")", skipped) : "", junit_seconds(took));
  }
};

std::string property(const std::string& name, const std::string& value) {
  return fmt::format("      <property name=\"{}\" value=\"{}\"/>\n", name, escape_markup(value));
}

std::string suite_text(const RunReport& report, TestCounts& total) {
  TestCounts counts;
  std::string cases;
  for (const auto& test : cases_of(report)) {
    counts.add(test);
    total.add(test);
    cases += case_text(test, report.scenario, report.command);
  }
  counts.took = report.duration();
  total.took += counts.took;
  // The format requires whole seconds without a time zone.
  std::string began = api::format_time(report.began).substr(0, 19);
  std::string out = fmt::format("  <testsuite name=\"{}\" timestamp=\"{}\" {}>\n    <properties>\n",
                                escape_markup(report.scenario), began, counts.attributes(true));
  out += property("time", report.is_virtual ? "virtual" : "real") + property("seed", std::to_string(report.seed));
  if (report.shuffle_seed) out += property("shuffle", std::to_string(*report.shuffle_seed));
  if (report.release != KubernetesRelease()) out += property("kubernetesVersion", report.release.text());
  if (!report.command.empty()) out += property("command", report.command);
  return out + "    </properties>\n" + cases + "  </testsuite>\n";
}

std::string plain_suite_text(const std::string& scenario, const std::vector<JunitCase>& tests, TestCounts& total) {
  TestCounts counts;
  std::string cases;
  for (const auto& test : tests) {
    counts.add(test);
    total.add(test);
    cases += case_text(test, scenario, "");
  }
  return fmt::format("  <testsuite name=\"{}\" {}>\n{}  </testsuite>\n", escape_markup(scenario),
                     counts.attributes(true), cases);
}

std::string junit_document(TestCounts total, std::string suites, const std::vector<SkippedScenario>& skipped) {
  for (const auto& [name, reason] : skipped)
    suites += plain_suite_text(name, {skipped_case("the run as a whole", reason)}, total);
  return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"kubeloop\" {}>\n{}</testsuites>\n",
                     total.attributes(false), suites);
}

}  // namespace

std::string to_junit(const std::vector<RunReport>& reports, const std::vector<SkippedScenario>& skipped) {
  TestCounts total;
  std::string suites;
  for (const auto& report : reports) suites += suite_text(report, total);
  return junit_document(total, std::move(suites), skipped);
}

std::string suites_to_junit(const std::vector<std::pair<std::string, std::vector<JunitCase>>>& suites,
                            const std::vector<SkippedScenario>& skipped) {
  TestCounts total;
  std::string text;
  for (const auto& [scenario, tests] : suites) text += plain_suite_text(scenario, tests, total);
  return junit_document(total, std::move(text), skipped);
}

std::string to_junit(const Judgement& judgement, std::vector<std::pair<std::string, std::vector<JunitCase>>> suites) {
  std::vector<JunitCase> own;
  for (const LeftOut& entry : judgement.left_out) own.push_back(left_out_case(entry));
  const auto shows_verdict = [&judgement](const JunitCase& test) {
    return !test.is_skipped && verdict_label(test.verdict) == verdict_label(judgement.verdict());
  };
  const auto suite_shows_it = [&](const auto& suite) { return std::ranges::any_of(suite.second, shows_verdict); };
  if (judgement.verdict() != Verdict::kPassed && std::ranges::none_of(own, shows_verdict) &&
      std::ranges::none_of(suites, suite_shows_it))
    own.push_back({"the result as a whole", Duration::zero(), judgement.verdict(), judgement.headline()});
  if (!own.empty()) suites.emplace_back(judgement.name, std::move(own));
  return suites_to_junit(suites);
}

}  // namespace kubeloop::simulator
