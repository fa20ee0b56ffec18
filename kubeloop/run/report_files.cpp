// The formats of `kubeloop run --report`, and the reports of a run that could not begin. Declared in run.hpp.
#include "kubeloop/run/run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "kubeloop/command_features.hpp"
#include "kubeloop/results/confidential_values.hpp"
#include "kubeloop/results/result_file.hpp"
#include "libs/base/printable.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

using RunReports = std::vector<RunReport>;
using ReportTarget = ReportFormat::Target;

struct RunResults {
  const RunReports& runs;
  const std::vector<SkippedScenario>& skipped;
  const nlohmann::ordered_json* files = nullptr;
};

std::string report_of_failed_run(const WantedReport& wanted, const CommandFailure& failure);

std::string results_as_json(const RunResults& all) {
  const bool has_files = all.files != nullptr && !all.files->is_null();
  if (all.skipped.empty() && !has_files) return to_json_text(all.runs);
  auto document = nlohmann::ordered_json::parse(to_json_text(all.runs));
  add_skipped_scenarios(document, all.skipped);
  if (has_files) document["files"] = *all.files;
  return document.dump(2) + "\n";
}

// To add a format, add a row.
std::vector<ReportTable<RunResults>::Row> run_report_rows() {
  std::vector<ReportTable<RunResults>::Row> rows = {
      {{"text", Syntax::kText, "", ReportTarget::kStdout},  // it is printed after each run
       [](const RunResults&, const std::string&) { return std::string(); }},
      {{"diagnosis", Syntax::kText, "without the story", ReportTarget::kStdout},
       [](const RunResults& all, const std::string&) { return to_diagnosis_text(all.runs); }},
      {{"github", Syntax::kText, "annotations for GitHub Actions", ReportTarget::kWorkflowCommands},
       [](const RunResults& all, const std::string&) { return to_github_annotations(all.runs); }},
      {{"json", Syntax::kJson}, [](const RunResults& all, const std::string&) { return results_as_json(all); }},
      {{"html", Syntax::kMarkup, "a self-contained web page"},
       [](const RunResults& all, const std::string&) {
         return command_features().pages.value().html_of(all.runs);
       }},
      {{"mermaid", Syntax::kText, "a sequence diagram; Markdown when FILE ends in .md"},
       [](const RunResults& all, const std::string& path) {
         return path.ends_with(".md") ? to_mermaid_page(all.runs) : to_mermaid(all.runs);
       }},
      {{"svg", Syntax::kMarkup, "the sequence diagram as an image"},
       [](const RunResults& all, const std::string&) {
         return to_sequence_svg(all.runs, [](const std::string& text) { return without_confidential_values(text); });
       }},
      {{"junit", Syntax::kMarkup},
       [](const RunResults& all, const std::string&) { return to_junit(all.runs, all.skipped); }},
      {{"sarif", Syntax::kJson}, [](const RunResults& all, const std::string&) { return to_sarif(all.runs); }}};
  if (!command_features().pages) std::erase_if(rows, [](const auto& row) { return row.format.name == "html"; });
  return rows;
}

const ReportTable<RunResults>& run_report_table() {
  static const ReportTable<RunResults> table(run_report_rows(), report_of_failed_run);
  return table;
}

// What a run must record for the format.
Detail detail_for_format(std::string_view name) {
  if (name == "html") return Detail::kObjects;
  if (name == "text") return Detail::kPlainStory;
  return name == "json" || name == "mermaid" || name == "svg" ? Detail::kStory : Detail::kSteps;
}

std::string report_of_failed_run(const WantedReport& wanted, const CommandFailure& failure) {
  const Verdict verdict = Verdict::kError;
  RunReports reports = {{.scenario = failure.subject, .verdict = verdict, .message = failure.message}};
  StepOutcome& step = reports.front().steps.emplace_back();
  step.text = "check " + failure.subject;
  step.verdict = verdict;
  step.message = failure.details.empty() ? failure.message : failure.details;
  if (!failure.findings.empty()) {
    const auto diagnosis = std::make_shared<Diagnosis>();
    add_file_findings(*diagnosis, failure.findings);
    step.timeout_diagnosis = diagnosis;  // the findings of a step that has failed for a reason of its own
  }
  return run_report_table().of({reports, {}})(wanted);
}

}  // namespace

void add_skipped_scenarios(nlohmann::ordered_json& result, const std::vector<SkippedScenario>& skipped) {
  for (const auto& [name, reason] : skipped)
    result["skippedScenarios"].push_back({{"scenario", name}, {"reason", reason}});
}

const ReportFormats& run_report_formats() {
  return run_report_table();
}

std::expected<ReportFiles, int> ReportFiles::open(const RunCommand& command) {
  const std::string subject = printable_line(fmt::format("{}", fmt::join(command.files, " ")));
  auto reports = Reports::open(run_report_table(), command.reports, subject.empty() ? "kubeloop run" : subject);
  if (!reports) return std::unexpected(reports.error());
  ReportFiles files(std::move(*reports));
  const bool prints_json = command.output == "json";
  files.has_text_ = command.reports.empty() && !prints_json;
  for (const WantedReport& report : files.reports_.wanted()) {
    files.has_text_ = files.has_text_ || report.format.name == "text";
    if (!prints_json || !report.path.empty()) continue;
    Terminal().error("--report " + report.format.word() + " and -o json would both write to stdout");
    return std::unexpected(files.finish(static_cast<int>(Verdict::kUsage)));
  }
  if (prints_json && command.seeds == 0) files.reports_.print_too("json");
  if (command.shrink_to.empty()) return files;
  if (const auto checked = check_result_file(command.shrink_to, ResultKind::kShrunkScenario); !checked)
    return std::unexpected(files.finish(Terminal().fail(checked.error())));
  return files;
}

Result<void> ReportFiles::write(std::vector<RunReport> reports, const std::string& why_unfinished) const {
  if (!why_unfinished.empty() && (reports.empty() || reports.back().verdict == Verdict::kPassed))
    reports.push_back({.scenario = "kubeloop run", .verdict = Verdict::kError, .message = why_unfinished});
  return reports_.write(run_report_table().of({reports, skipped_, &files_}));
}

Result<void> ReportFiles::write_with(const std::vector<RunReport>& reports, const OwnReport& own) const {
  return reports_.write([&](const WantedReport& wanted) {
    auto text = own(wanted.format.name);
    return text ? std::move(*text) : run_report_table().of({reports, skipped_})(wanted);
  });
}

bool ReportFiles::has_format(std::string_view name) const {
  return std::ranges::any_of(reports_.wanted(),
                             [name](const WantedReport& report) { return report.format.name == name; });
}

int ReportFiles::finish(int exit_code, std::vector<FileFinding> findings) const {
  return reports_.finish(exit_code, std::move(findings));
}

Detail ReportFiles::detail() const {
  Detail detail = has_text_ ? Detail::kPlainStory : Detail::kSteps;
  for (const WantedReport& report : reports_.wanted()) detail = std::max(detail, detail_for_format(report.format.name));
  return detail;
}

bool ReportFiles::has_other_than_junit() const {
  return std::ranges::any_of(reports_.wanted(), [](const WantedReport& report) {
    return report.format.name != "junit" && report.format.name != "text";
  });
}

}  // namespace kubeloop::cli
