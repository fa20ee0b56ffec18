// The findings of runs as a pull request shows them: each at a file of the repository, and each fault once.
#pragma once
#include <string>
#include <utility>
#include <vector>

#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

struct PlacedFinding {
  std::string rule;
  bool is_warning = false;
  std::string object;
  std::string message;
  SourceLine place{};     // relative to the Git repository, or else to the current directory, if it lies there
  bool has_file = false;  // otherwise `place` has the name of the pipe or the run
  std::vector<std::pair<SourceLine, std::string>> related{};  // other lines that may be at fault, and their fields
  // From the rule, the file, the object and the field, so it stays when lines move. No two findings share one.
  std::string fingerprint{};
};

// Those of each run's last diagnosis, except ignored ones and those that only say what was not checked. What several
// runs find at the same line, as the overlays of one base do, is one finding, whose message names these runs.
std::vector<PlacedFinding> placed_findings(const std::vector<RunReport>& reports);
// The open entries, as errors of the rule `left-out`. One that is in no file has `name` as its place.
std::vector<PlacedFinding> placed_left_out(const std::vector<LeftOut>& left_out, const std::string& name);

inline constexpr const char* kLeftOutRule = "left-out";

}  // namespace kubeloop::simulator
