// Shrinks a failing scenario: removes steps, faults, objects and nodes and lowers numbers, as long as it still fails in
// the same way. The result is a self-contained document: it refers to no other file, and it lists its faults.
// scenario_text() writes it as YAML.
#pragma once
#include <nlohmann/json.hpp>

#include <functional>
#include <string>

#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::simulator {

// How a run failed. A smaller scenario must fail in the same way.
struct FailureKind {
  Verdict verdict = Verdict::kPassed;
  std::string checker;  // of the violation, if there is one
  std::string step;     // the text of the step that failed

  bool operator==(const FailureKind&) const = default;
};
FailureKind kind_of(const RunReport& report);

struct Shrunk {
  nlohmann::json document;
  RunReport report;  // of the last run that failed
  std::size_t runs = 0;
  std::size_t steps = 0, faults = 0;
};

struct ShrinkOptions {
  std::size_t most_runs = 600;
  // Called after each run with the numbers of runs, steps and faults.
  std::function<void(std::size_t, std::size_t, std::size_t)> progress;
};

// `document` is the scenario's, with its parameters filled in; `scenario` and `run` are what failed, `failure` is its
// report.
Shrunk shrink(const nlohmann::json& document, const Scenario& scenario, const VirtualRunOptions& run,
              const RunReport& failure, const ShrinkOptions& options);

// Adds to the document everything that the run takes from elsewhere: manifests of other files, drawn faults, seeds.
nlohmann::json self_contained(const nlohmann::json& document, const Scenario& scenario, const VirtualRunOptions& run);

// The document as YAML with one line per step, below `comment`, whose lines are prefixed with "# ". Pure.
std::string scenario_text(const nlohmann::json& document, const std::string& comment);

}  // namespace kubeloop::simulator
