// Writes the findings of runs as SARIF 2.1.0 and as workflow commands of GitHub Actions. Declared in formats.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/views/report/formats.hpp"
#include "scenario-runner/views/report/placed_findings.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kAnnotationsKeptByGitHub = 10;  // of each level, in one step of a job

// Whether the run has failed for another reason than its findings.
bool has_other_failure(const RunReport& report) {
  const StepOutcome* step = report.last_diagnosed_step();
  return report.verdict != Verdict::kPassed &&
         (step == nullptr || !step->diagnosis || step->verdict == Verdict::kPassed);
}

// Whether a finding in a file says why the run could not begin.
bool has_unreadable_file(const RunReport& report) {
  const StepOutcome* step = report.last_diagnosed_step();
  const auto is_unreadable = [](const ObjectDiagnosis& object) { return object.kind == "File" && !object.is_ready(); };
  return step != nullptr && std::ranges::any_of(step->findings()->objects, is_unreadable);
}

std::string sarif_uri(const std::string& path) {
  std::string uri = path.starts_with('/') ? "file://" : "";
  for (const auto segment : split(path, '/')) uri += http::url_encode(segment) + "/";
  uri.pop_back();
  return uri;
}

const char* finding_level(const PlacedFinding& finding) {
  return finding.is_warning ? "warning" : "error";
}

nlohmann::ordered_json sarif_result(const PlacedFinding& finding) {
  nlohmann::ordered_json result = {{"ruleId", finding.rule}, {"level", finding_level(finding)}};
  std::string text;
  for (const char c : finding.message) {
    if (c == '(' && text.ends_with(']')) text += ' ';  // [text](target) would be a link
    text += c;
  }
  result["message"]["text"] = text;
  const auto physical_location = [](const SourceLine& place) -> nlohmann::ordered_json {
    return {{"artifactLocation", {{"uri", sarif_uri(place.file)}}}, {"region", {{"startLine", place.line}}}};
  };
  auto& location = result["locations"][0];
  location["physicalLocation"] = physical_location(finding.place);
  location["logicalLocations"][0] = {{"name", finding.object}, {"kind", "resource"}};
  for (const auto& [place, what] : finding.related) {
    auto& related = result["relatedLocations"];
    related.push_back(
        {{"id", related.size() + 1}, {"physicalLocation", physical_location(place)}, {"message", {{"text", what}}}});
  }
  // GitHub reads no other key.
  result["partialFingerprints"]["primaryLocationLineHash"] = finding.fingerprint;
  return result;
}

std::string workflow_escaped(std::string_view text, std::string_view special = "%\r\n") {
  std::string escaped;
  for (const char c : text)
    escaped += special.contains(c) ? fmt::format("%{:02X}", static_cast<int>(c)) : std::string(1, c);
  return escaped;
}

}  // namespace

std::string to_sarif(const std::vector<RunReport>& reports) {
  nlohmann::ordered_json log = {{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"}, {"version", "2.1.0"}};
  auto& run = log["runs"][0];
  run["tool"]["driver"]["name"] = "kubeloop";
  for (const auto& rule : finding_rules())
    run["tool"]["driver"]["rules"].push_back({{"id", rule.id}, {"shortDescription", {{"text", rule.summary}}}});
  auto& invocation = run["invocations"][0];
  invocation["executionSuccessful"] = std::ranges::none_of(reports, has_other_failure);
  for (const RunReport& report : reports) {
    if (has_other_failure(report))
      invocation["toolExecutionNotifications"].push_back(
          {{"level", "error"}, {"message", {{"text", verdict_line(report)}}}});
  }
  run["results"] = nlohmann::ordered_json::array();
  for (const auto& finding : placed_findings(reports)) run["results"].push_back(sarif_result(finding));
  return log.dump(2) + "\n";
}

std::string to_github_annotations(const std::vector<RunReport>& reports) {
  std::string out;
  int errors = 0;
  int warnings = 0;
  for (const auto& finding : placed_findings(reports)) {
    const std::string file = workflow_escaped(printable_line(finding.place.file), "%:,");
    const std::string place = finding.has_file ? fmt::format("file={},line={},", file, finding.place.line) : "";
    out += fmt::format("::{} {}title={}::{}\n", finding_level(finding), place, finding.rule,
                       workflow_escaped(finding.message));
    ++(finding.is_warning ? warnings : errors);
  }
  for (const RunReport& report : reports) {
    if (!has_other_failure(report) || has_unreadable_file(report)) continue;
    out += "::error::" + workflow_escaped(verdict_line(report)) + "\n";
    ++errors;
  }
  for (const auto& [count, level] : {std::pair(errors, "errors"), std::pair(warnings, "warnings")}) {
    if (count <= kAnnotationsKeptByGitHub) continue;
    out += fmt::format("::notice title=kubeloop::GitHub annotates only the first {} of these {} {}. The log of this "
                       "step has all, and so does --report sarif=FILE\n",
                       kAnnotationsKeptByGitHub, count, level);
  }
  return out;
}

}  // namespace kubeloop::simulator
