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

// The verdicts of the runs that have not passed for a reason that is neither a finding nor an entry of `left_out`.
std::vector<std::string> unexplained_failures(const std::vector<RunReport>& reports) {
  std::vector<std::string> lines;
  for (const RunReport& report : reports) {
    const StepOutcome* step = report.last_diagnosed_step();
    const bool has_findings = step != nullptr && step->diagnosis && step->verdict != Verdict::kPassed;
    const bool is_left_out = report.verdict == Verdict::kCannotTell && count_open(report.left_out) > 0;
    if (report.verdict != Verdict::kPassed && !has_findings && !is_left_out && !report.has_unreadable_file())
      lines.push_back(verdict_line(report));
  }
  return lines;
}

std::vector<std::string> unexplained_failures(const Judgement& judgement, const std::vector<PlacedFinding>& findings) {
  const bool is_explained = !judgement.is_broken && !std::ranges::all_of(findings, &PlacedFinding::is_warning);
  if (judgement.found == Verdict::kPassed || is_explained) return {};
  return {judgement.headline()};
}

std::vector<PlacedFinding> with_left_out(std::vector<PlacedFinding> findings, const Judgement& judgement) {
  for (PlacedFinding& finding : placed_left_out(judgement.left_out, judgement.name))
    findings.push_back(std::move(finding));
  return findings;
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

std::string sarif_log(const Judgement& judgement, std::vector<PlacedFinding> findings,
                      const std::vector<std::string>& failures) {
  nlohmann::ordered_json log = {{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"}, {"version", "2.1.0"}};
  auto& run = log["runs"][0];
  run["tool"]["driver"]["name"] = "kubeloop";
  for (const auto& rule : finding_rules())
    run["tool"]["driver"]["rules"].push_back({{"id", rule.id}, {"shortDescription", {{"text", rule.summary}}}});
  run["tool"]["driver"]["rules"].push_back(
      {{"id", kLeftOutRule}, {"shortDescription", {{"text", "An input was not read, applied, run or judged."}}}});
  auto& invocation = run["invocations"][0];
  invocation["executionSuccessful"] = !judgement.is_broken;
  for (const std::string& line : failures)
    invocation["toolExecutionNotifications"].push_back({{"level", "error"}, {"message", {{"text", line}}}});
  run["results"] = nlohmann::ordered_json::array();
  for (const auto& finding : with_left_out(std::move(findings), judgement))
    run["results"].push_back(sarif_result(finding));
  return log.dump(2) + "\n";
}

std::string workflow_commands(const Judgement& judgement, std::vector<PlacedFinding> findings,
                              const std::vector<std::string>& failures) {
  std::string out;
  int errors = 0;
  int warnings = 0;
  for (const auto& finding : with_left_out(std::move(findings), judgement)) {
    const std::string file = workflow_escaped(printable_line(finding.place.file), "%:,");
    const std::string place = finding.has_file ? fmt::format("file={},line={},", file, finding.place.line) : "";
    out += fmt::format("::{} {}title={}::{}\n", finding_level(finding), place, finding.rule,
                       workflow_escaped(finding.message));
    ++(finding.is_warning ? warnings : errors);
  }
  for (const std::string& line : failures) {
    out += "::error::" + workflow_escaped(line) + "\n";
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

}  // namespace

std::string to_sarif(const std::vector<RunReport>& reports) {
  return sarif_log(judgement_of(reports), placed_findings(reports), unexplained_failures(reports));
}

std::string to_sarif(const Judgement& judgement, std::vector<PlacedFinding> findings) {
  const auto failures = unexplained_failures(judgement, findings);
  return sarif_log(judgement, std::move(findings), failures);
}

std::string to_github_annotations(const std::vector<RunReport>& reports) {
  return workflow_commands(judgement_of(reports), placed_findings(reports), unexplained_failures(reports));
}

std::string to_github_annotations(const Judgement& judgement, std::vector<PlacedFinding> findings) {
  const auto failures = unexplained_failures(judgement, findings);
  return workflow_commands(judgement, std::move(findings), failures);
}

}  // namespace kubeloop::simulator
