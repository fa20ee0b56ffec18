// The report of all applications of a repository, and its formats. Failures come first, and each cause once. Pure.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "features/manifests/find/repository.hpp"
#include "features/manifests/provided/needs.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

// In the order in which they are counted.
enum class ApplicationOutcome : std::uint8_t { kFailed, kUnreadable, kReady, kCannotTell, kNoWorkload, kNotChecked };

struct ApplicationReport {
  RunReport run;  // `scenario` is the name of the application; it has no story
  bool is_checked = true;
  std::string deployed_by{};               // "Kustomization flux-system/shop"
  std::vector<std::string> assumptions{};  // made-up values, and the objects of other applications

  [[nodiscard]] ApplicationOutcome outcome() const;
};

struct RepositoryReport {
  std::string name;
  std::vector<ApplicationReport> applications;
  std::vector<SkippedFile> skipped;  // with the paths as they are shown
  bool fails_on_warnings = false;
  Needs needs{};  // of the applications that have failed; with --declare, of all

  // With `fails_on_warnings`, it also fails if no workload ran in any application.
  [[nodiscard]] Verdict verdict() const;
  // For the formats of scenarios. A last run has the skipped files, as notes.
  [[nodiscard]] std::vector<RunReport> runs() const;
};

// "12 applications: 1 failed, 9 ready, 2 not checked; 3 files skipped"
std::string counts_line(const RepositoryReport& report);
// Long lists are cut unless `is_verbose`.
std::string repository_text(const RepositoryReport& report, bool is_verbose);
// Only the applications that cannot be rendered.
std::string unrendered_text(const RepositoryReport& report);
// That of to_json_text(), with the keys `applications` and `skippedFiles`.
std::string repository_json(const RepositoryReport& report);
std::string repository_html(const RepositoryReport& report);

}  // namespace kubeloop::simulator
