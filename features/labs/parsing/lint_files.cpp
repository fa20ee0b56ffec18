// Runs the parsers of labs and cluster files, and returns what they report as findings.
#include "features/labs/parsing/lint_files.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/cluster_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/lint/finding_of_line.hpp"

namespace kubeloop::lab {
namespace {

using simulator::finding_of_line;
using simulator::LintFinding;

bool has_key_of(const nlohmann::json& mapping, const std::set<std::string>& keys) {
  return std::ranges::any_of(keys, [&mapping](const std::string& key) { return mapping.contains(key); });
}

}  // namespace

bool looks_like_lab(const std::string& folder) {
  constexpr std::array kOtherFiles = {"setup.yaml", "task.md", "checks.yaml", "hints.md", "solution.sh", "debrief.md"};
  const auto has = [&folder](const char* name) { return path_exists(folder + "/" + name); };
  return std::ranges::count_if(kOtherFiles, has) >= (has("lab.yaml") ? 1 : 4);
}

std::string lab_of_file(const std::string& path) {
  const std::filesystem::path file = path;
  const std::string folder = file.has_parent_path() ? file.parent_path().string() : ".";
  constexpr std::array<std::string_view, 4> kYamlFiles = {"lab.yaml", "checks.yaml", "setup.yaml", "play.yaml"};
  return std::ranges::count(kYamlFiles, file.filename().string()) > 0 && looks_like_lab(folder) ? folder : "";
}

std::vector<LintFinding> lint_lab_folder(const std::string& folder, const Tracks& tracks) {
  const auto lab = load_lab(folder, 1, &tracks);
  const auto solutions = lab ? load_other_solutions(*lab) : failure(lab.error());
  std::vector<LintFinding> findings;
  if (!solutions) {
    for (const auto line : split(solutions.error().message(), '\n')) findings.push_back(finding_of_line(folder, line));
  }
  if (!lab) return findings;
  for (const auto& [file, text] : {std::pair("/setup.yaml", lab->setup), std::pair("/play.yaml", lab->play)}) {
    const auto input = simulator::InputFile::found(folder + file, folder);
    if (!text.empty()) std::ranges::move(simulator::lint_scenario(input, text), std::back_inserter(findings));
  }
  // A setup breaks things on purpose, which is what the warnings about scenarios point out.
  std::erase_if(findings, [](const LintFinding& finding) { return finding.is_warning; });
  return findings;
}

std::optional<std::vector<LintFinding>> lint_file_without_kind(const std::string& path) {
  const auto document = simulator::read_scenario_document(path, simulator::read_input_file(path).value_or(""));
  if (!document || has_key_of(document->value, {"apiVersion", "kind", "metadata", "spec", "steps"}))
    return std::nullopt;
  const nlohmann::json& value = document->value;
  simulator::Source source(path, *document);
  if (has_key_of(value, {"title", "level", "tracks"})) {
    parse_lab_info(source);
  } else if (value.contains("checks")) {
    source.definitions.is_open = true;
    parse_lab_checks(source, Rng(1));
  } else {
    simulator::read_cluster_file(source);
    const auto keys = source.known_keys().find("cluster");
    const bool has_cluster_key = keys != source.known_keys().end() && has_key_of(value, keys->second);
    if (!has_cluster_key && !has_key_of(value, {"cluster", "podPorts"})) return std::nullopt;
  }
  return source.findings();
}

}  // namespace kubeloop::lab
