// Parses --report, and writes the reports of a result or of a failure.
#include "kubeloop/results/reports.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "kubeloop/results/confidential_values.hpp"
#include "kubeloop/results/reports_at_signal.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/report/formats.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kUsageCode = static_cast<int>(simulator::Verdict::kUsage);

std::map<std::string, const ReportFormats*, std::less<>>& reporting_commands() {
  static std::map<std::string, const ReportFormats*, std::less<>> tables;
  return tables;
}

// "text, json=FILE or html=FILE"
std::string listed_formats(const ReportFormats& table, bool has_notes) {
  std::string text;
  for (const ReportFormat& format : table.formats) {
    if (!text.empty()) text += &format == &table.formats.back() ? " or " : ", ";
    text += format.word() + (format.target == ReportFormat::Target::kFile ? "FILE" : "");
    if (has_notes && !format.note.empty()) text += fmt::format(" ({})", format.note);
  }
  return text;
}

std::optional<WantedReport> parse_wanted_report(const ReportFormats& table, const std::string& value) {
  for (std::size_t index = 0; index < table.formats.size(); ++index) {
    const ReportFormat& format = table.formats[index];
    const std::string word = format.word();
    const bool has_file = format.target == ReportFormat::Target::kFile;
    if (has_file ? value.starts_with(word) && value != word : value == word)
      return WantedReport{index, format, value.substr(word.size())};
  }
  return std::nullopt;
}

bool is_same_report_file(const std::string& a, const std::string& b) {
  std::error_code ignored;
  const auto whole = [&ignored](const std::string& path) {
    return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
  };
  return !a.empty() && !b.empty() && !is_device_or_pipe(a) && whole(a) == whole(b);
}

Result<void> naming_the_option(const WantedReport& report, Result<void> result) {
  if (!result) result.error().message().insert(0, "--report " + report.format.word());
  return result;
}

// A command that fails may not have come to read the file, which could be an input that another input names.
bool may_report_failure(const WantedReport& report) {
  return report.path.empty() || holds_at_most_earlier_result(report.path, ResultKind::kReport);
}

Result<void> write_wanted_report(const WantedReport& report, const std::string& text) {
  if (report.format.target == ReportFormat::Target::kWorkflowCommands) {
    print_workflow_commands(text);
  } else if (report.path.empty() || is_stdout_path(report.path)) {
    print_document(text, report.format.syntax);
  } else {
    std::string shown = without_confidential_values(text, report.format.syntax);
    if (report.format.syntax == Syntax::kText) shown = printable(shown);
    return naming_the_option(report, write_result_file(report.path, ResultKind::kReport, shown));
  }
  return {};  // main() tells of a stdout that has failed
}

}  // namespace

const ReportFormats* report_formats_of(std::string_view command) {
  const auto found = reporting_commands().find(command);
  return found == reporting_commands().end() ? nullptr : found->second;
}

void add_report_option(CommandLine& command, std::vector<std::string>& values, const ReportFormats& formats) {
  const ReportFormats* table = &formats;
  reporting_commands()[command.describe().path] = table;
  const bool replaces_text = table->formats.front().target == ReportFormat::Target::kStdout;
  const std::string help = replaces_text ? listed_formats(*table, true) + "; may be repeated (default: text)"
                                         : "also write " + listed_formats(*table, true);
  const auto check = [table](const std::string& value) {
    return parse_wanted_report(*table, value) ? ""
                                              : fmt::format("use {}, not \"{}\"", listed_formats(*table, false), value);
  };
  command.add("--report", values, help).checked(check, "FORMAT=FILE").repeatable();
}

std::expected<Reports, int> Reports::open(const ReportFormats& table, const std::vector<std::string>& values,
                                          const std::string& subject) {
  Reports reports;
  reports.table_ = &table;
  reports.subject_ = subject;
  std::vector<WantedReport> named;
  for (const std::string& value : values) {
    const auto report = parse_wanted_report(table, value);
    if (!report) continue;  // the parser has said so
    const auto is_same = [&report](const WantedReport& other) { return is_same_report_file(other.path, report->path); };
    if (std::ranges::any_of(named, is_same)) {
      Terminal().error("--report names the file " + report->path + " twice");
      return std::unexpected(kUsageCode);
    }
    named.push_back(*report);
  }
  int code = 0;
  std::vector<std::pair<std::string, std::string>> at_signal;
  for (const WantedReport& report : named) {
    const auto checked = report.path.empty() ? Result<void>() : check_result_file(report.path, ResultKind::kReport);
    if (!checked) {
      code = Terminal().fail(naming_the_option(report, checked).error());
      continue;
    }
    reports.wanted_.push_back(report);
    if (table.of_failure == nullptr || report.path.empty() || is_device_or_pipe(report.path)) continue;
    if (!may_report_failure(report)) continue;
    const std::string text = table.of_failure(report, {subject, kInterrupted, "interrupted"});
    at_signal.emplace_back(report.path, without_confidential_values(text, report.format.syntax));
  }
  reports.unwritten_ = std::make_shared<ReportsAtSignal>(at_signal);
  if (code != 0) return std::unexpected(reports.finish(code));
  return reports;
}

void Reports::print_too(std::string_view format) {
  const auto found = std::ranges::find(table_->formats, format, &ReportFormat::name);
  must_hold(found != table_->formats.end(), "-o names a format of the command's table");
  wanted_.insert(wanted_.begin(), {static_cast<std::size_t>(found - table_->formats.begin()), *found, ""});
}

Result<void> Reports::write(const std::function<std::string(const WantedReport&)>& text_of) const {
  Result<void> outcome;
  for (const WantedReport& report : wanted_) {
    auto written = write_wanted_report(report, text_of(report));
    if (outcome) outcome = std::move(written);
  }
  unwritten_.reset();
  return outcome;
}

int Reports::finish(int exit_code, std::vector<simulator::FileFinding> findings) const {
  if (!unwritten_ || table_->of_failure == nullptr || exit_code == kUsageCode) return exit_code;
  const std::string details(trim(end_of_stderr()));
  std::string message = exit_code == kInterrupted ? "interrupted" : Terminal::last_error();
  if (message.empty()) message = details.empty() ? "nothing was run" : details;
  const CommandFailure failure{subject_, exit_code, message, details, std::move(findings)};
  for (const WantedReport& report : wanted_) {
    // The error itself is the output for a person, or for a program that reads stdout.
    if (report.path.empty() && report.format.target != ReportFormat::Target::kWorkflowCommands) continue;
    if (!may_report_failure(report)) {
      Terminal().line("note: " + report.path + " is unchanged, because it is not an earlier report");
    } else if (const auto written = write_wanted_report(report, table_->of_failure(report, failure)); !written) {
      Terminal().error(written.error().message());
    }
  }
  unwritten_.reset();
  return exit_code;
}

}  // namespace kubeloop::cli
