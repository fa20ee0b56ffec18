// Chooses the place of each finding, merges equal ones, and computes their fingerprints.
#include "scenario-runner/views/report/placed_findings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <tuple>

#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/host_access.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxNamedRuns = 10;

std::string path_in_repository(const std::string& file) {
  std::error_code ignored;
  const fs::path real = fs::canonical(file, ignored);
  const std::optional<std::string> current = fs::current_path(ignored).string();
  for (const auto& root : {git_root_of("."), git_root_of(file), current}) {
    const fs::path below = root ? real.lexically_relative(*root) : "";
    if (!below.empty() && *below.begin() != "..") return below.string();
  }
  return fs::path(file).lexically_normal().string();
}

bool is_name_of_pipe(const std::string& file) {
  return file == "stdin" || file.starts_with("/dev/") || file.starts_with("/proc/");
}

// Nothing for an object that is in no file. The lines of a pipe mean nothing in the template that Helm has named.
std::optional<SourceLine> repository_place(const FaultyField& field) {
  if (field.file.empty() || (is_name_of_pipe(field.file) && field.helm_template.empty())) return std::nullopt;
  if (is_name_of_pipe(field.file)) return SourceLine{path_in_repository(field.helm_template), 1};
  return SourceLine{path_in_repository(field.file), std::max(field.line, 1)};
}

struct FindingOfRuns {
  PlacedFinding finding;
  std::string identity;  // of the object and the field
  std::vector<std::string> runs;
};

FindingOfRuns finding_of_run(const RunReport& report, const ObjectDiagnosis& object, const RootCause& cause) {
  const std::string name = printable_line(diagnosed_object_name(object));
  const auto first = std::ranges::find_if(cause.fields, [](const FaultyField& other) { return !other.file.empty(); });
  const FaultyField& field = first == cause.fields.end() ? object.place : *first;
  PlacedFinding finding{finding_rule_id(cause.rule), cause.is_warning, name, name + ": " + printable_line(cause.text)};
  const auto place = repository_place(field);
  finding.has_file = place.has_value();
  finding.place = place.value_or(SourceLine{field.file.empty() ? report.scenario : "stdin", std::max(field.line, 1)});
  if (first != cause.fields.end()) finding.message += "\nField: " + printable_line(faulty_field_name(field));
  if (!cause.remedy.empty()) finding.message += "\nRemedy: " + printable_line(cause.remedy);
  if (field.template_line > 0 && field.helm_template != field.file) {
    finding.related.emplace_back(SourceLine{path_in_repository(field.helm_template), field.template_line},
                                 "the template that uses it");
  }
  for (const FaultyField& other : cause.fields) {
    if (const auto other_place = &other == &field ? std::nullopt : repository_place(other))
      finding.related.emplace_back(*other_place, printable_line(faulty_field_name(other)));
  }
  // The name of a file as an object depends on the current directory.
  const std::string identity = fmt::format("{}\n{} {}\n{}", object.kind == "File" ? "" : name, field.kind, field.name,
                                           field.named_pointer);
  return {std::move(finding), identity, {printable_line(report.scenario)}};
}

// An overlay may rename an object and move its list items, so neither tells whether the fault is the same.
using SharedLine = std::tuple<std::string, std::string, int, std::string, int>;  // rule, file, line, kind, occurrence

std::vector<FindingOfRuns> merged_findings(const std::vector<RunReport>& reports) {
  std::vector<FindingOfRuns> merged;
  std::map<SharedLine, std::size_t> index_of;
  for (const RunReport& report : reports) {
    const StepOutcome* step = report.last_diagnosed_step();
    if (step == nullptr) continue;
    std::map<SharedLine, int> occurrences;
    for (const auto& object : step->findings()->objects) {
      for (const auto& cause : object.causes) {
        if (cause.is_note() || cause.is_repetition) continue;
        FindingOfRuns found = finding_of_run(report, object, cause);
        SharedLine key{found.finding.rule, found.finding.place.file, found.finding.place.line, object.kind, 0};
        std::get<4>(key) = occurrences[key]++;
        const auto [known, is_new] = index_of.try_emplace(key, merged.size());
        if (is_new) {
          merged.push_back(std::move(found));
          continue;
        }
        FindingOfRuns& same = merged[known->second];
        if (same.finding.is_warning && !found.finding.is_warning) same.finding = found.finding;
        same.identity = std::min(same.identity, found.identity);  // whatever the order of the runs
        if (std::ranges::count(same.runs, found.runs.front()) == 0) same.runs.push_back(found.runs.front());
      }
    }
  }
  return merged;
}

std::string named_runs(std::vector<std::string> runs) {
  const std::string more = runs.size() > kMaxNamedRuns ? fmt::format(" and {} more", runs.size() - kMaxNamedRuns) : "";
  runs.resize(std::min(runs.size(), kMaxNamedRuns));
  return fmt::format("{}{}", fmt::join(runs, ", "), more);
}

}  // namespace

std::vector<PlacedFinding> placed_findings(const std::vector<RunReport>& reports) {
  std::vector<PlacedFinding> findings;
  std::map<std::uint64_t, int> uses_of_hash;
  for (auto& [finding, identity, runs] : merged_findings(reports)) {
    if (reports.size() > 1) finding.message += "\nFound in: " + named_runs(runs);
    const std::uint64_t hash = fnv1a(concatenated({finding.rule, "\n", finding.place.file, "\n", identity}));
    finding.fingerprint = fmt::format("{:016x}:{}", hash, ++uses_of_hash[hash]);
    findings.push_back(std::move(finding));
  }
  return findings;
}

std::vector<PlacedFinding> placed_left_out(const std::vector<LeftOut>& left_out, const std::string& name) {
  std::vector<PlacedFinding> findings;
  std::map<std::uint64_t, int> uses_of_hash;
  for (const LeftOut& entry : left_out) {
    if (entry.accepted) continue;
    PlacedFinding finding{kLeftOutRule, false, printable_line(entry.subject), entry.sentence()};
    if (!entry.remedy.empty()) finding.message += "\nRemedy: " + printable_line(entry.remedy);
    finding.has_file = !entry.file.empty() && !is_name_of_pipe(entry.file);
    finding.place = {finding.has_file ? path_in_repository(entry.file) : name, std::max(entry.line, 1)};
    const std::uint64_t hash = fnv1a(concatenated({entry.subject, "\n", entry.cause, "\n", entry.scope}));
    finding.fingerprint = fmt::format("{:016x}:{}", hash, ++uses_of_hash[hash]);
    findings.push_back(std::move(finding));
  }
  return findings;
}

}  // namespace kubeloop::simulator
