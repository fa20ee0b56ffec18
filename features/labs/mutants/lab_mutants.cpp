// Reads the scripts of a lab without the values of its variables, and the records of its mutants.
#include "features/labs/mutants/lab_mutants.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/labs/mutants/operators.hpp"
#include "features/labs/trials/trial.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::lab {
namespace {

// `text` as the file has it, unless the lab has put it together from several.
std::string before_values(const Lab& lab, const std::string& file, const std::string& text) {
  const auto own = simulator::read_referenced_file(lab.folder + "/" + file);
  return own && with_values(*own, lab.variables) == text ? *own : text;
}

// Deletes the first Deployment that works, and that no right solution names. "" if there is none.
std::string damage_command(const simulator::ClusterView& start, const std::vector<Solution>& solutions) {
  for (const auto& [key, deployment] : start.objects("deployments")) {
    const std::string name = simulator::text_at(deployment, {"metadata", "name"});
    const std::string namespace_ = simulator::namespace_of(deployment);
    const bool is_named = std::ranges::any_of(solutions, [&](const auto& one) { return one.script.contains(name); });
    if (is_named || namespace_ == "kube-system" || !simulator::has_condition(deployment, "Available")) continue;
    return fmt::format("kubectl -n {} delete deployment {}", namespace_, name);
  }
  return "";
}

Result<std::map<std::string, int>> read_mutant_records(const std::string& path) {
  std::map<std::string, int> lines;
  const auto text = simulator::read_referenced_file(path);
  if (!text && text.error().code() == 404) return lines;
  if (!text) return failure(text.error());
  const auto document = simulator::read_scenario_document(path, *text);
  if (!document) return failure(400, "BadRequest", simulator::to_line(document.error()));
  const auto is_section = [](const auto& one) {
    return (one.key() == "right" || one.key() == "outOfScope") && one.value().is_object();
  };
  const auto sections = document->value.items();
  if (document->value.empty() || !std::all_of(sections.begin(), sections.end(), is_section))
    return failure(400, "BadRequest",
                   path + R"(:1: it needs the key "right" or "outOfScope", with a line ID: REASON for each mutant)");
  for (const auto& section : sections) {
    for (const auto& record : section.value().items()) {
      const auto place = document->key_positions.find(fmt::format("/{}/{}", section.key(), record.key()));
      const int line = lines[record.key()] = place == document->key_positions.end() ? 1 : place->second.line;
      if (record.value().is_string() && !trim(record.value().get<std::string>()).empty()) continue;
      return failure(400, "BadRequest", fmt::format("{}:{}: say why {} may earn all points", path, line, record.key()));
    }
  }
  return lines;
}

// Without `start`, the lab is taken to have something that can be damaged.
Result<LabMutants> mutants_of(const Lab& lab, const simulator::ClusterView* start) {
  const std::string path = lab.folder + "/" + kMutantRecords;
  auto recorded = read_mutant_records(path);
  if (!recorded) return failure(recorded.error());
  if (!start && recorded->empty()) return LabMutants();
  auto solutions = solutions_to_try(lab, "");
  if (!solutions) return failure(solutions.error());
  std::erase_if(*solutions, [](const Solution& solution) { return !solution.is_right; });
  MutationInput input{*solutions, before_values(lab, "task.md", lab.task), lab.variables,
                      start ? damage_command(*start, *solutions) : "true"};
  for (auto& solution : input.solutions) solution.script = before_values(lab, solution.file, solution.script);
  LabMutants mutants{derive_mutants(input), std::move(*recorded)};
  std::vector<std::string> stale;
  for (const auto& [id, line] : mutants.recorded) {
    if (std::ranges::count(mutants.all, id, &Mutant::id) == 0)
      stale.push_back(fmt::format("{}:{}: the solutions have no mutant {}; remove its record", path, line, id));
  }
  if (stale.empty()) return mutants;
  return failure(400, "BadRequest", fmt::format("{}", fmt::join(stale, "\n")));
}

}  // namespace

Result<LabMutants> load_mutants(const Lab& lab, const simulator::ClusterView& start) {
  return mutants_of(lab, &start);
}

Result<void> check_mutant_records(const Lab& lab) {
  const auto mutants = mutants_of(lab, nullptr);
  if (!mutants) return failure(mutants.error());
  return {};
}

}  // namespace kubeloop::lab
