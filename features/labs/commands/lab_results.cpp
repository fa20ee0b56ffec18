// `kubeloop lab results`: reads what a class has handed in, compares it with the teacher's labs, and prints the tables.
#include <fmt/format.h>

#include <algorithm>

#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/results/class_report.hpp"
#include "features/labs/results/csv.hpp"
#include "features/labs/results/handed_in.hpp"
#include "kubeloop/built_in_files.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::size_t kShownFailedChecks = 10;

// Only those labs that the results have a digest of.
Result<lab::Originals> originals_for(LabCall& call, const std::vector<lab::Outcome>& outcomes) {
  std::set<std::string> ids;
  for (const auto& outcome : outcomes) {
    for (const auto& task : outcome.tasks) {
      if (!task.digest.empty()) ids.insert(task.id);
    }
  }
  lab::Originals originals{.release = lab::release_in_results()};
  if (ids.empty()) return originals;
  const auto catalogue = catalogue_of(call.command);
  if (!catalogue) return failure(catalogue.error());
  for (const auto& id : ids) {
    if (catalogue->broken.contains(id)) return failure(400, "BadRequest", catalogue->broken.at(id));
    if (!catalogue->labs.contains(id)) continue;
    const std::string& folder = catalogue->labs.at(id).folder;
    const auto files = lab::read_lab_contents(folder);
    if (!files) return failure(files.error());
    originals.labs[id] = {.digest = lab::digest_of(*files), .is_built_in = folder.starts_with(built_in_folder("labs"))};
  }
  return originals;
}

std::string class_text(const std::vector<lab::Outcome>& outcomes, const lab::Originals& originals) {
  std::string text = table_text(lab::class_table(outcomes, originals));
  lab::Table failed = lab::failed_checks_table(outcomes, originals);
  if (failed.size() == 1) return text;
  failed.resize(std::min(failed.size(), kShownFailedChecks + 1));
  return text + "\nMost frequently failed checks:\n" + table_text(failed);
}

std::string class_excel(const std::vector<lab::Outcome>& outcomes, const lab::Originals& originals, char separator) {
  lab::Table sheet = lab::class_sheet(outcomes, originals);
  sheet.emplace_back();
  std::ranges::move(lab::failed_checks_table(outcomes, originals), std::back_inserter(sheet));
  return lab::to_excel_csv(sheet, separator);
}

}  // namespace

awaitable<Result<int>> lab_results(LabCall& call) {
  const auto found = lab::read_handed_in(call.command.folder);
  for (const auto& line : found.others) call.terminal.line("note: " + line);
  for (const auto& line : found.merged) call.terminal.line("note: " + printable_line(line));
  for (const auto& line : found.damaged) call.terminal.error(line);
  if (found.outcomes.empty())
    co_return failure(404, "NotFound",
                      call.command.folder +
                          ": no result files found; learners create one with `kubeloop lab check --report json=FILE`");
  const auto originals = originals_for(call, found.outcomes);
  if (!originals) co_return failure(originals.error());
  for (const auto& line : lab::class_notes(found.outcomes, *originals)) call.terminal.line(printable_line(line));
  const std::string& output = call.command.output;
  if (output == "json") {
    print_json(lab::class_json(found.outcomes, *originals));
  } else if (output == "csv") {
    fmt::print("{}", lab::to_csv(lab::class_table(found.outcomes, *originals)));
  } else if (output == "text") {
    fmt::print("{}", class_text(found.outcomes, *originals));
  } else {
    fmt::print("{}", class_excel(found.outcomes, *originals, output == "excel" ? ',' : ';'));
  }
  co_return found.damaged.empty() ? 0 : 1;
}

}  // namespace kubeloop::cli
