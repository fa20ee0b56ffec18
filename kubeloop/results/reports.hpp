// The option --report of every command. A command declares its formats once, in a ReportTable; parsing, help,
// completion, the check of the paths, masking and writing follow from that.
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/results/value_mask.hpp"
#include "libs/base/command_line.hpp"
#include "scenario-runner/language/finding_rules.hpp"

namespace kubeloop::cli {

struct ReportFormat {
  enum class Target : std::uint8_t { kFile, kStdout, kWorkflowCommands };

  std::string_view name;
  Syntax syntax = Syntax::kText;
  std::string_view note{};  // for the help
  Target target = Target::kFile;

  // "json=" for a file, else "text".
  [[nodiscard]] std::string word() const { return std::string(name) + (target == Target::kFile ? "=" : ""); }
};

// Why a command has no result.
struct CommandFailure {
  std::string subject;  // what it was to check, or the command
  int exit_code = 1;
  std::string message;
  std::string details{};  // what it has printed on stderr
  std::vector<simulator::FileFinding> findings{};
};

struct WantedReport {
  std::size_t index = 0;  // in the table
  ReportFormat format;
  std::string path;  // "": stdout
};

// What a command's table has in common with all others.
struct ReportFormats {
  std::vector<ReportFormat> formats;
  // The report of a command without a result, which replaces an earlier one. Null: the earlier file stays.
  std::string (*of_failure)(const WantedReport& report, const CommandFailure& failure) = nullptr;
};

template <class Outcome>
struct ReportTable : ReportFormats {
  using Text = std::string (*)(const Outcome& outcome, const std::string& path);
  struct Row {
    ReportFormat format;
    Text text;
  };

  ReportTable(const std::vector<Row>& rows, decltype(of_failure) failure_text) {
    of_failure = failure_text;
    for (const Row& row : rows) {
      formats.push_back(row.format);
      texts.push_back(row.text);
    }
  }
  // For Reports::write(). `outcome` must outlive the result.
  [[nodiscard]] std::function<std::string(const WantedReport&)> of(const Outcome& outcome) const {
    return [this, &outcome](const WantedReport& report) { return texts[report.index](outcome, report.path); };
  }

  std::vector<Text> texts;
};

const ReportFormats& run_report_formats();

// Adds --report. `formats` must live as long as the program.
void add_report_option(CommandLine& command, std::vector<std::string>& values, const ReportFormats& formats);
// By the path of a command that has got that option, such as "kubeloop sched diff". Null for any other.
const ReportFormats* report_formats_of(std::string_view command);

class ReportsAtSignal;

// The reports that the user wants of one command. Until they are written, a signal that ends the process replaces
// earlier reports by those of an interruption. There may be only one at a time.
class Reports {
 public:
  // Parses the values of --report, and checks that their files can be written. `subject` is that of a CommandFailure.
  // On failure, prints the error and returns the exit code; the other files then report that.
  static std::expected<Reports, int> open(const ReportFormats& table, const std::vector<std::string>& values,
                                          const std::string& subject);

  // Adds a report on stdout, in the format of that name.
  void print_too(std::string_view format);
  [[nodiscard]] const std::vector<WantedReport>& wanted() const { return wanted_; }

  // Writes all, even if one of them fails, and returns the first failure.
  [[nodiscard]] Result<void> write(const std::function<std::string(const WantedReport&)>& text_of) const;
  // Ends a command with that exit code. Unless write() was called or the usage was wrong, writes reports of the last
  // error, but over nothing else than an earlier report. Returns the code.
  int finish(int exit_code, std::vector<simulator::FileFinding> findings = {}) const;

 private:
  Reports() = default;

  const ReportFormats* table_ = nullptr;
  std::string subject_;
  std::vector<WantedReport> wanted_;
  mutable std::shared_ptr<ReportsAtSignal> unwritten_;  // null once they are written
};

}  // namespace kubeloop::cli
