// Lints one scenario file: parses it and runs all lint passes, once per combination of its parameters.
#include "scenario-runner/language/lint.hpp"

#include <algorithm>

#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/matrix.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/language/parse_check.hpp"
#include "scenario-runner/language/workload.hpp"
#include "scenario-runner/lint/lint_passes.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxFindings = 1000;
constexpr std::size_t kMaxPairs = 1'000'000;

bool is_of_kind(const nlohmann::json& value, const char* kind) {
  return value.is_object() && value.contains("kind") && value["kind"] == kind;
}

// Whether the file is a Kubernetes manifest instead of a scenario.
bool is_served_manifest(const nlohmann::json& value) {
  if (!value.is_object() || !value.contains("kind") || !value["kind"].is_string()) return false;
  const auto* kind = find_served_kind(value["kind"].get<std::string>());
  return kind && value.contains("apiVersion") && value["apiVersion"] == kind->api_version();
}

// Checks one combination of the matrix's parameters.
void lint_document(Source& source) {
  read_scenario(source);
  check_manifests(source);
  check_expectations(source);
  // The following passes would misunderstand steps that cannot be parsed.
  if (source.has_error()) return;
  Inventory inventory = build_inventory(source);
  // These passes compare every object with every step, which takes too long for huge generated files.
  if (inventory.objects.size() * inventory.steps.size() <= kMaxPairs) {
    check_selectors(source, inventory);
    check_existence(source, inventory);
  }
  check_cluster_flow(source, inventory);
  check_timing(source, inventory.steps);
}

}  // namespace

std::vector<LintFinding> lint_scenario(const InputFile& file, std::string_view text, const Definitions* installed) {
  const std::string& path = file.path();
  auto document = read_scenario_document(path, text);
  if (!document) return {document.error()};
  Source as_written(path, *document);
  if (is_workload_file(document->value)) {
    if (admit_document(file, as_written)) parse_workloads(as_written, {});
    return as_written.findings();
  }
  if (is_served_manifest(document->value)) {
    as_written.fail("KL106", "/kind", "kind must be Scenario; this is a manifest",
                    "a scenario applies it: apply: {file: NAME}");
    return as_written.findings();
  }
  if (is_of_kind(document->value, "Checks")) {
    read_check_file(as_written);
    check_expectations(as_written);
    return as_written.findings();
  }
  auto combinations = expand_matrix(as_written, {});
  std::vector<LintFinding> found;
  for (const auto& combination : combinations) {
    Source source(path, combination.document);
    source.installed = installed;
    if (admit_document(file, source)) lint_document(source);
    for (auto& finding : source.findings()) {
      if (std::ranges::find(found, finding) == found.end()) found.push_back(std::move(finding));
    }
    if (found.size() > kMaxFindings) break;
  }
  for (auto& finding : found) as_written.add(std::move(finding));
  if (!as_written.has_error()) check_purpose(as_written, list_steps(as_written));
  return as_written.findings();
}

std::vector<LintFinding> lint_scenario_file(const InputFile& file, const Definitions* installed) {
  auto text = read_input(file);
  if (!text) return {unreadable_finding(file.path(), text.error())};
  return lint_scenario(file, *text, installed);
}

bool has_errors(const std::vector<LintFinding>& findings) {
  return std::ranges::any_of(findings, [](const LintFinding& finding) { return !finding.is_warning; });
}

}  // namespace kubeloop::simulator
