// The report of all applications of a repository, and its formats. The verdict comes first, and each cause once. Pure.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "features/manifests/find/file_classes.hpp"
#include "features/manifests/provided/needs.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

// In the order in which they are counted.
enum class ApplicationOutcome : std::uint8_t { kFailed, kUnreadable, kReady, kCannotTell, kNoWorkload, kNotChecked };

struct ApplicationReport {
  RunReport run;  // `scenario` is the name of the application; it has no story
  bool is_checked = true;
  std::string deployed_by{};               // "Kustomization flux-system/shop"
  std::vector<std::string> assumptions{};  // such as made-up values
  std::string cluster{};                   // "" if it was checked alone

  [[nodiscard]] ApplicationOutcome outcome() const;
};

struct RepositoryReport {
  std::string name;
  std::vector<ApplicationReport> applications;
  std::vector<ClassedFile> files;
  std::vector<LeftOut> unread;  // of `files`
  Needs needs{};                // of the clusters that have failed; with --declare, of all

  // Its summary is like "12 applications: 1 failed, 9 ready, 2 not checked".
  [[nodiscard]] Judgement judgement() const;
  // For the formats of scenarios. A last run has the files that were not checked.
  [[nodiscard]] std::vector<RunReport> runs() const;
};

// Long lists are cut unless `is_verbose`.
std::string repository_text(const RepositoryReport& report, bool is_verbose);
// Only the applications that cannot be rendered, by their messages.
std::string errors_text(const RepositoryReport& report, bool is_verbose);
// That of to_json_text(), with the keys `applications`, `files` and `skippedFiles`.
std::string repository_json(const RepositoryReport& report);
std::string repository_html(const RepositoryReport& report);

}  // namespace kubeloop::simulator
