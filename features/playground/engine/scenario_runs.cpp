// Lints, parses and runs, and tells each mistake with its line.
#include "features/playground/engine/scenario_runs.hpp"

#include "features/playground/engine/library.hpp"
#include "features/web/report/html.hpp"
#include "kubeloop/borrowed_answer.hpp"
#include "scenario-runner/language/lint.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

constexpr const char* kTypedScenario = "scenario.yaml";

struct TypedScenario {
  std::vector<simulator::LintFinding> findings;
  std::vector<simulator::Scenario> scenarios{};  // one for each combination; none if a finding is an error
  bool has_lost_answer = false;
};

Result<TypedScenario> read_typed_scenario(const std::string& text) {
  const auto file = simulator::InputFile::named(kTypedScenario);
  TypedScenario typed{simulator::lint_scenario(file, text)};
  if (simulator::has_errors(typed.findings)) return typed;
  auto parsed = simulator::parse_scenarios(file, text, {});
  if (!parsed) return failure(parsed.error());
  typed.scenarios = std::move(*parsed);
  typed.has_lost_answer = cli::has_borrowed_answer(text);
  for (auto& scenario : typed.scenarios) {
    if (typed.has_lost_answer) scenario.answer.clear();
  }
  return typed;
}

Result<std::vector<simulator::RunReport>> run_each(const std::vector<simulator::Scenario>& scenarios,
                                                   const json& call) {
  std::vector<simulator::RunReport> reports;
  for (const auto& scenario : scenarios) {
    if (!scenario.runs_in_virtual_time)
      return failure(400, "BadRequest", scenario.name + " runs only in real time, which needs the installed program");
    simulator::VirtualRunOptions options;
    options.seed = call.value("seed", scenario.seed);
    options.shuffle_seed = scenario.shuffle_seed;
    options.detail = call.value("format", "html") == "json" ? simulator::Detail::kStory : simulator::Detail::kObjects;
    options.shows_revisions = true;
    reports.push_back(simulator::run_in_virtual_time(scenario, options));
  }
  return reports;
}

json editor_mark(int line, const std::string& text, bool is_error) {
  return {{"line", line}, {"text", text}, {"isError", is_error}};
}

}  // namespace

Result<json> run_scenarios(const json& call) {
  std::vector<simulator::Scenario> scenarios;
  if (call.contains("text")) {
    auto typed = read_typed_scenario(call.at("text"));
    if (!typed) return failure(typed.error());
    const auto error = std::ranges::find(typed->findings, false, &simulator::LintFinding::is_warning);
    if (error != typed->findings.end()) return failure(400, "BadRequest", simulator::to_line(*error));
    scenarios = std::move(typed->scenarios);
  }
  std::vector<Result<simulator::Scenario>> built_in;
  for (const json& name : call.value("names", json::array())) built_in.push_back(built_in_scenario(name));
  if (call.contains("question")) built_in.push_back(scenario_of_question(call.at("question")));
  for (auto& scenario : built_in) {
    if (!scenario) return failure(scenario.error());
    scenarios.push_back(std::move(*scenario));
  }
  const auto reports = run_each(scenarios, call);
  if (!reports) return failure(reports.error());
  const bool is_json = call.value("format", "html") == "json";
  return json(is_json ? simulator::to_json_text(*reports) : simulator::to_html(*reports));
}

Result<json> try_scenario(const json& call) {
  const auto typed = read_typed_scenario(call.at("text"));
  const auto reports = typed ? run_each(typed->scenarios, call) : failure(typed.error());
  if (!reports) return failure(reports.error());
  json marks = json::array();
  for (const auto& finding : typed->findings)
    marks.push_back(editor_mark(finding.line, simulator::to_line(finding), !finding.is_warning));
  for (const auto& report : *reports) {
    for (const auto& step : report.steps) {
      if (step.verdict == simulator::Verdict::kPassed) continue;
      marks.push_back(editor_mark(step.line, step.message, step.verdict == simulator::Verdict::kError));
    }
    for (const auto& check : report.checks) {
      if (!check.is_passed()) marks.push_back(editor_mark(check.line, check.problem, false));
    }
  }
  json trial = json::object();
  trial["marks"] = std::move(marks);
  if (!reports->empty()) trial["html"] = simulator::to_html(*reports);
  if (typed->has_lost_answer) trial["note"] = cli::kBorrowedAnswerNote;
  return trial;
}

}  // namespace kubeloop::playground
