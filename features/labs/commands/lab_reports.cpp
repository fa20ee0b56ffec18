// The files of --report for labs, exams and quizzes. Declared in lab_commands.hpp.
#include <fmt/format.h>

#include <filesystem>

#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/results/results.hpp"
#include "kubeloop/results/reports.hpp"
#include "kubeloop/results/result_file.hpp"

namespace kubeloop::cli {
namespace {

// A command that grades nothing leaves the files alone: they may have the only copy of a finished exam's result.
const ReportTable<lab::Outcome>& lab_report_table() {
  static const ReportTable<lab::Outcome> table(
      {{{"json", Syntax::kJson}, [](const lab::Outcome& outcome, const std::string&) { return to_json_text(outcome); }},
       {{"html", Syntax::kMarkup}, [](const lab::Outcome& outcome, const std::string&) { return to_html(outcome); }}},
      nullptr);
  return table;
}

// Most learners stand in a work directory, which the next attempt empties. A report for there goes into their home
// instead, under a name that is free.
std::string lasting_report_path(const std::filesystem::path& given) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const fs::path whole = fs::weakly_canonical(fs::absolute(given, ignored), ignored);
  const fs::path within = whole.lexically_relative(fs::weakly_canonical(lab::state_folder(), ignored));
  const bool is_doomed = given.is_relative() && (within.empty() || lab::is_attempt(*within.begin()));
  if (!is_doomed || is_stdout_path(given)) return given;
  fs::path path = environment_value("HOME", lab::state_folder()) / given.filename();
  for (int number = 2; fs::exists(path, ignored); ++number) {
    path.replace_filename(fmt::format("{}-{}{}", given.stem().string(), number, given.extension().string()));
  }
  return path;
}

}  // namespace

const ReportFormats& lab_report_formats() {
  return lab_report_table();
}

std::expected<Reports, int> open_outcome_reports(const LabCommand& command) {
  std::vector<std::string> values;
  for (const std::string& value : command.reports) {
    const std::size_t path = value.find('=') + 1;
    values.push_back(value.substr(0, path) + lasting_report_path(value.substr(path)));
  }
  return Reports::open(lab_report_table(), values, "");
}

Result<void> write_outcome_reports(LabCall& call, const lab::Outcome& outcome) {
  if (auto written = call.reports->write(lab_report_table().of(outcome)); !written) return written;
  for (const WantedReport& report : call.reports->wanted()) call.terminal.line("The result is in " + report.path);
  return {};
}

}  // namespace kubeloop::cli
