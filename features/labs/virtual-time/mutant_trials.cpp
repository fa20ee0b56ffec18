// Runs each right solution as its mutants will be run, and then the mutants, each in a VirtualLab of its own. On
// daemons, the mutants follow the solutions in the same trials.
#include "features/labs/virtual-time/mutant_trials.hpp"

#include <fmt/format.h>

#include "features/labs/mutants/lab_mutants.hpp"

namespace kubeloop::lab {
namespace {

// A mutant may wait for something that never comes. Its commands get twice the time of the slowest right one, and this.
constexpr Duration kMutantExtraTime = 5s;

awaitable<Result<void>> record_careless_run(VirtualLab& lab, std::string script, Duration patience, CarelessRun& run) {
  run = co_await run_carelessly(lab, std::move(script), patience);
  co_return Result<void>();
}

Result<CarelessRun> run_script_once(const LabStart& start, const std::string& script, Duration patience) {
  CarelessRun run;
  const auto ran =
      run_virtual_lab(start, [&](VirtualLab& lab) { return record_careless_run(lab, script, patience, run); });
  if (!ran) return failure(ran.error());
  if (!run.grade && run.grade.error().code() == 400) return failure(run.grade.error());  // a mistake of the lab
  return run;
}

// "" if it has all points.
std::string why_points_are_lost(const Result<TaskResult>& grade) {
  if (!grade) return grade.error().message();
  for (const auto& check : grade->checks) {
    if (!check.holds) return sentence_of(check);
  }
  return "";
}

// By the file of the right solution: how long a command of its mutants may take.
Result<std::map<std::string, Duration>> find_patience(const LabStart& start, const std::vector<Mutant>& mutants) {
  const auto solutions = solutions_to_try(start.lab, "");
  if (!solutions) return failure(solutions.error());
  std::map<std::string, Duration> patience;
  for (const Solution& solution : *solutions) {
    if (std::ranges::count(mutants, solution.file, &Mutant::file) == 0) continue;
    const auto run = run_script_once(start, solution.script, kCommandTimeout);
    if (!run) return failure(run.error());
    if (const std::string loss = why_points_are_lost(run->grade); !loss.empty()) {
      return failure(400, "BadRequest",
                     fmt::format("{}/{}:1: a minute after this right solution, points are missing: {}",
                                 start.lab.folder, solution.file, loss));
    }
    patience[solution.file] = 2 * run->longest_command + kMutantExtraTime;
  }
  return patience;
}

Result<std::vector<Mutant>> mutants_to_try(const Lab& lab, const LabMutants& mutants, const std::string& only) {
  if (only.empty()) {
    std::set<std::string> recorded;
    for (const auto& [id, line] : mutants.recorded) recorded.insert(id);
    return choose_mutants(mutants.all, recorded, kMaxTriedMutants);
  }
  const auto found = std::ranges::find(mutants.all, only, &Mutant::id);
  if (found != mutants.all.end()) return std::vector{*found};
  return failure(404, "NotFound",
                 fmt::format("{}: there is no mutant \"{}\"; --mutate --verbose lists them", lab.folder, only));
}

// `loss` says why it loses points, or is "".
void count_mutant(const Lab& lab, const LabMutants& mutants, const Mutant& mutant, const std::string& loss,
                  const std::function<void(const std::string&)>& note, MutantResults& results) {
  const auto record = mutants.recorded.find(mutant.id);
  const bool is_recorded = record != mutants.recorded.end();
  if (!loss.empty()) note(describe_mutant(lab, mutant, "loses points: " + loss));
  if (!loss.empty() && is_recorded) {
    results.stale_records.push_back(fmt::format("{}/{}:{}: {} is recorded, but loses points: {}", lab.folder,
                                                kMutantRecords, record->second, mutant.id, loss));
  } else if (is_recorded) {
    note(describe_mutant(lab, mutant, "is recorded"));
    ++results.recorded;
  } else if (loss.empty()) {
    results.survivors.push_back(mutant);
  }
}

}  // namespace

Result<MutantResults> try_mutants(const LabStart& start, const std::string& only,
                                  const std::function<void(const std::string&)>& note) {
  const Lab& lab = start.lab;
  const auto mutants = load_mutants(lab, *start.objects);
  const auto chosen = mutants ? mutants_to_try(lab, *mutants, only) : failure(mutants.error());
  const auto patience = chosen ? find_patience(start, *chosen) : failure(chosen.error());
  if (!patience) return failure(patience.error());
  MutantResults results{.derived = mutants->all.size(), .tried = chosen->size()};
  for (const Mutant& mutant : *chosen) {
    if (!only.empty()) note(fmt::format("the script of {}:\n{}", mutant.id, mutant.script));
    const auto run = run_script_once(start, mutant.script, patience->at(mutant.file));
    if (!run)
      return failure(run.error().code(), run.error().reason(), describe_mutant(lab, mutant, run.error().message()));
    count_mutant(lab, *mutants, mutant, why_points_are_lost(run->grade), note, results);
  }
  return results;
}

awaitable<Result<MutantResults>> try_mutants_on_daemons(Host host, const Lab& lab, TrialPlan plan, std::string only) {
  const auto start = prepare_lab(lab, plan.seed);
  if (!start) co_return failure(start.error());
  auto mutants = load_mutants(lab, *start->objects);
  if (!mutants) co_return failure(mutants.error());
  MutantResults results{.derived = mutants->all.size()};
  std::erase_if(mutants->all, [](const Mutant& mutant) { return !mutant.may_run_on_host; });
  const auto chosen = mutants_to_try(lab, *mutants, only);
  if (!chosen) co_return failure(chosen.error());
  results.tried = chosen->size();
  for (const Mutant& mutant : *chosen) {
    if (!only.empty()) plan.note(fmt::format("the script of {}:\n{}", mutant.id, mutant.script));
    plan.mutants.push_back({mutant.id, mutant.script, false});
  }
  std::vector<Result<TaskResult>> grades(chosen->size());
  plan.take_grade = [&grades](std::size_t index, Result<TaskResult> grade) { grades[index] = std::move(grade); };
  const auto tried = co_await try_lab(host, lab, plan);
  if (!tried) co_return failure(tried.error());
  for (std::size_t i = 0; i < grades.size(); ++i) {
    const Mutant& mutant = (*chosen)[i];
    if (!grades[i] && grades[i].error().code() == 400)  // a mistake of the lab
      co_return failure(400, "BadRequest", describe_mutant(lab, mutant, grades[i].error().message()));
    count_mutant(lab, *mutants, mutant, why_points_are_lost(grades[i]), plan.note, results);
  }
  co_return results;
}

std::string describe_mutant(const Lab& lab, const Mutant& mutant, const std::string& verdict) {
  std::string text =
      fmt::format("{}/{}:{}: the mutant {} {}", lab.folder, mutant.file, mutant.line, mutant.id, verdict);
  if (!mutant.before.empty()) text += "\n    - " + mutant.before;
  if (!mutant.after.empty()) text += "\n    + " + mutant.after;
  return text;
}

}  // namespace kubeloop::lab
