// Compares results with the teacher's labs, picks the one that counts for each learner, and adds them up.
#include "features/labs/results/class_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <set>
#include <tuple>

namespace kubeloop::lab {
namespace {

constexpr std::array kLabStateNames = {"same", "noDigest", "unknown", "otherRelease", "edited"};

LabState state_of_lab(const Outcome& outcome, const TaskResult& task, const Originals& originals) {
  if (task.digest.empty()) return LabState::kNoDigest;
  const auto original = originals.labs.find(task.id);
  if (original == originals.labs.end()) return LabState::kUnknown;
  if (original->second.digest == task.digest) return LabState::kSame;
  const bool may_have_changed = original->second.is_built_in && outcome.release != originals.release;
  return may_have_changed ? LabState::kOtherRelease : LabState::kEdited;
}

std::vector<std::string> remarks_on(const Outcome& outcome, const Originals& originals) {
  std::vector<std::string> remarks;
  if (outcome.saw_solution()) remarks.emplace_back("saw solution");
  if (outcome.seconds_late > 0) remarks.emplace_back("late");
  const LabState state = state_of_labs(outcome, originals);
  if (state == LabState::kOtherRelease) remarks.emplace_back("lab differs");
  if (state == LabState::kEdited) remarks.emplace_back("lab edited");
  return remarks;
}

std::int64_t hints_in(const Outcome& outcome) {
  std::int64_t hints = 0;
  for (const auto& task : outcome.tasks) hints += task.hints;
  return hints;
}

using BestResults = std::map<std::string, std::map<std::string, const Outcome*>>;  // by learner and id

BestResults best_results(const std::vector<Outcome>& outcomes, const Originals& originals) {
  const auto rank = [&originals](const Outcome& one) {
    return std::pair(remarks_on(one, originals).empty(), one.percent());
  };
  BestResults best;
  for (const auto& outcome : outcomes) {
    auto& known = best[outcome.learner][outcome.id];
    if (!known || rank(outcome) > rank(*known)) known = &outcome;
  }
  return best;
}

// `cell` gets the result that counts, or null.
Table grades_table(const BestResults& best, const std::function<std::string(const Outcome*)>& cell) {
  std::map<std::string, std::pair<int, int>> sums;  // by id: percentages, and their number
  for (const auto& [learner, own] : best) {
    for (const auto& [id, outcome] : own) {
      sums[id].first += outcome->percent();
      ++sums[id].second;
    }
  }
  Table table = {{"LEARNER"}};
  for (const auto& [learner, own] : best) {
    auto& row = table.emplace_back(1, learner);
    for (const auto& [id, sum] : sums) row.push_back(cell(own.contains(id) ? own.at(id) : nullptr));
  }
  table.push_back({"(mean)"});
  for (const auto& [id, sum] : sums) {
    table.front().push_back(id);
    table.back().push_back(fmt::format("{}%", sum.first / sum.second));
  }
  return table;
}

struct CheckTally {
  std::string lab, name;
  int failed = 0, results = 0;
};

// The name of a check may have the values of variables, so a check is known by its place in its lab.
std::vector<CheckTally> failed_checks(const std::vector<Outcome>& outcomes, const Originals& originals) {
  std::map<std::tuple<std::string, std::size_t, std::size_t>, CheckTally> tallies;
  for (const auto& [learner, own] : best_results(outcomes, originals)) {
    for (const auto& [id, outcome] : own) {
      for (const auto& task : outcome->tasks) {
        if (state_of_lab(*outcome, task, originals) >= LabState::kOtherRelease) continue;
        for (std::size_t i = 0; i < task.checks.size(); ++i) {
          const CheckResult& check = task.checks[i];
          if (check.name.empty()) continue;  // it says why the task could not be graded
          CheckTally& tally = tallies[{task.id, task.checks.size(), i}];
          if (tally.results++ == 0) tally.name = (check.is_constraint ? "Constraint: " : "") + check.name;
          tally.lab = task.id;
          tally.failed += check.holds ? 0 : 1;
        }
      }
    }
  }
  std::vector<CheckTally> failed;
  for (const auto& [place, tally] : tallies) {
    if (tally.failed > 0) failed.push_back(tally);
  }
  std::ranges::stable_sort(failed, {}, [](const CheckTally& one) { return std::pair(-one.failed, one.results); });
  return failed;
}

std::vector<std::string> lab_ids_in(const Outcome& outcome) {
  std::vector<std::string> ids;
  ids.reserve(outcome.tasks.size());
  for (const auto& task : outcome.tasks) ids.push_back(task.id);
  return ids;
}

}  // namespace

LabState state_of_labs(const Outcome& outcome, const Originals& originals) {
  LabState state = LabState::kSame;
  for (const auto& task : outcome.tasks) state = std::max(state, state_of_lab(outcome, task, originals));
  return state;
}

Table class_table(const std::vector<Outcome>& outcomes, const Originals& originals) {
  return grades_table(best_results(outcomes, originals), [&originals](const Outcome* outcome) -> std::string {
    if (!outcome) return "-";
    std::string cell = fmt::format("{}%", outcome->percent());
    for (const auto& remark : remarks_on(*outcome, originals)) cell += fmt::format(" ({})", remark);
    return cell;
  });
}

Table class_sheet(const std::vector<Outcome>& outcomes, const Originals& originals) {
  const BestResults best = best_results(outcomes, originals);
  Table table =
      grades_table(best, [](const Outcome* outcome) { return outcome ? fmt::format("{}%", outcome->percent()) : ""; });
  auto row = table.begin();
  row->emplace_back("REMARKS");
  for (const auto& [learner, own] : best) {
    std::vector<std::string> all;
    for (const auto& [id, outcome] : own) {
      auto remarks = remarks_on(*outcome, originals);
      if (const auto hints = hints_in(*outcome); hints > 0)
        remarks.push_back(fmt::format("{} hint{}", hints, hints == 1 ? "" : "s"));
      if (!remarks.empty()) all.push_back(fmt::format("{}: {}", id, fmt::join(remarks, ", ")));
    }
    (++row)->push_back(fmt::format("{}", fmt::join(all, " / ")));
  }
  table.back().emplace_back();
  return table;
}

Table failed_checks_table(const std::vector<Outcome>& outcomes, const Originals& originals) {
  Table table = {{"LAB", "FAILED", "RESULTS", "CHECK"}};
  for (const auto& one : failed_checks(outcomes, originals))
    table.push_back({one.lab, std::to_string(one.failed), std::to_string(one.results), one.name});
  return table;
}

std::vector<std::string> class_notes(const std::vector<Outcome>& outcomes, const Originals& originals) {
  std::set<std::string> notes;
  std::map<std::string, std::set<std::pair<std::uint64_t, std::vector<std::string>>>> exams;  // by id: seed and labs
  for (const auto& outcome : outcomes) {
    if (outcome.pass_percent > 0) exams[outcome.id].emplace(outcome.seed, lab_ids_in(outcome));
    for (const auto& task : outcome.tasks) {
      const LabState state = state_of_lab(outcome, task, originals);
      if (state == LabState::kEdited) {
        notes.insert(
            fmt::format("warning: {} used an edited copy of {}{}", outcome.learner, task.id,
                        originals.labs.at(task.id).is_built_in ? ", or a lab of yours that needs --labs" : ""));
      } else if (state == LabState::kOtherRelease) {
        notes.insert(fmt::format("warning: {} used a different {}: it was edited, or it differs in their release, {}",
                                 outcome.learner, task.id, outcome.release));
      } else if (state == LabState::kUnknown) {
        notes.insert(fmt::format("note: to check that {} was not edited, pass its directory with --labs", task.id));
      }
    }
  }
  for (const auto& [id, versions] : exams) {
    if (versions.size() == 1) continue;
    notes.insert(fmt::format("note: the results of {} have different labs or seeds; -o json shows them", id));
  }
  return {notes.begin(), notes.end()};
}

nlohmann::ordered_json class_json(const std::vector<Outcome>& outcomes, const Originals& originals) {
  auto results = nlohmann::ordered_json::array(), checks = nlohmann::ordered_json::array();
  for (const auto& outcome : outcomes) {
    results.push_back({{"learner", outcome.learner},
                       {"id", outcome.id},
                       {"percent", outcome.percent()},
                       {"sawSolution", outcome.saw_solution()},
                       {"finished", outcome.finished},
                       {"hints", hints_in(outcome)},
                       {"seed", outcome.seed},
                       {"labs", lab_ids_in(outcome)},
                       {"labState", kLabStateNames.at(static_cast<std::size_t>(state_of_labs(outcome, originals)))}});
  }
  for (const auto& one : failed_checks(outcomes, originals))
    checks.push_back({{"lab", one.lab}, {"check", one.name}, {"failed", one.failed}, {"results", one.results}});
  return {{"results", results}, {"failedChecks", checks}};
}

}  // namespace kubeloop::lab
