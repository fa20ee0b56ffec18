// Rates the objectives of an exam by the learner's latest grades, and says why it has chosen one.
#include "features/labs/learner/next_lab.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <tuple>

#include "features/labs/learner/exam_plan.hpp"

namespace kubeloop::lab {
namespace {

// An objective, with the best lab for it.
struct RatedObjective {
  Proposal proposal;
  std::vector<std::string> grades;  // "40 % in ID"
  bool is_all_solved = false;
};

LabHistory history_or_none(const History& history, const std::string& id) {
  return history.contains(id) ? history.at(id) : LabHistory();
}

std::ptrdiff_t difficulty_of(const LabInfo& lab) {
  constexpr std::array<std::string_view, 3> kLevels = {"beginner", "intermediate", "advanced"};
  return std::ranges::find(kLevels, lab.level) - kLevels.begin();
}

RatedObjective rate_objective(const Catalogue& catalogue, const ObjectiveCoverage& objective, const History& history) {
  RatedObjective rated;
  rated.proposal.objective = objective;
  int sum = 0;
  for (const auto& id : objective.labs) {
    const LabHistory past = history_or_none(history, id);
    if (!past.percent) continue;
    sum += *past.percent;
    rated.grades.push_back(fmt::format("{} % in {}{}", *past.percent, id,
                                       past.saw_solution && *past.percent == 0 ? " (you saw its solution)" : ""));
  }
  if (!rated.grades.empty()) rated.proposal.percent = sum / static_cast<int>(rated.grades.size());
  rated.proposal.id = std::ranges::min(objective.labs, {}, [&](const std::string& id) {
    const LabHistory past = history_or_none(history, id);
    const LabInfo& lab = catalogue.labs.at(id);
    return std::tuple(past.is_solved, history.contains(id), past.saw_solution, past.percent.value_or(0), past.last_used,
                      difficulty_of(lab), lab.minutes);
  });
  rated.is_all_solved = history_or_none(history, rated.proposal.id).is_solved;
  return rated;
}

std::string why_this_objective(const RatedObjective& rated, int pass_percent) {
  const Proposal& proposal = rated.proposal;
  if (!proposal.percent) {
    return fmt::format("You have no grade in this objective yet, and its domain is {} % of the exam.\n",
                       proposal.objective.domain_weight);
  }
  return fmt::format(
      "This is your weakest objective{}: you have {} % in it, and the exam needs {} %.\n"
      "Your latest grades: {}.\n",
      rated.is_all_solved ? "" : " with an unsolved lab", *proposal.percent, pass_percent,
      fmt::join(rated.grades, ", "));
}

std::string why_this_lab(const RatedObjective& rated, const History& history) {
  if (rated.is_all_solved) return "You have solved every lab of this exam, so this one is a repeat.\n";
  if (history.contains(rated.proposal.id)) return "You have seen this lab, but not solved it.\n";
  return "This is the easiest of its labs that you have not seen.\n";
}

}  // namespace

std::string usual_exam(const Catalogue& catalogue, const History& history) {
  std::map<std::string, int> seen;  // by exam
  for (const auto& [exam, track] : catalogue.tracks) {
    for (const auto& [id, lab] : catalogue.labs) {
      if (!domain_in(lab, exam).empty()) seen[exam] += history.contains(id) ? 1 : 0;
    }
  }
  if (seen.empty()) return "";
  return std::ranges::max_element(seen, {}, [](const auto& one) { return one.second; })->first;
}

std::optional<Proposal> propose_lab(const Catalogue& catalogue, const std::string& exam, const History& history) {
  std::vector<RatedObjective> objectives;
  for (const auto& coverage : coverage_of(catalogue)) {
    for (const auto& objective : coverage.objectives) {
      if (coverage.exam == exam && !objective.labs.empty())
        objectives.push_back(rate_objective(catalogue, objective, history));
    }
  }
  if (objectives.empty()) return std::nullopt;
  const int pass_percent = catalogue.tracks.at(exam).pass_percent;
  RatedObjective weakest = std::ranges::min(objectives, {}, [&](const RatedObjective& one) {
    const Proposal& proposal = one.proposal;
    const double just_below_passing = pass_percent - 0.5;
    // A learner who has seen nothing yet begins with an easy lab.
    const auto difficulty = history.empty() ? difficulty_of(catalogue.labs.at(proposal.id)) : 0;
    return std::tuple(one.is_all_solved, proposal.percent ? *proposal.percent : just_below_passing, difficulty,
                      -proposal.objective.percent);
  });
  weakest.proposal.reason = why_this_objective(weakest, pass_percent) + why_this_lab(weakest, history);
  return std::move(weakest.proposal);
}

}  // namespace kubeloop::lab
