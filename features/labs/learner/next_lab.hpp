// Proposes the lab that a learner should take next, from the weakest objective of an exam. Pure functions.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "features/labs/learner/coverage.hpp"
#include "features/labs/learner/history.hpp"

namespace kubeloop::lab {

struct Proposal {
  std::string id;
  ObjectiveCoverage objective;
  std::optional<int> percent;  // the mean of the latest grades in the objective; nothing: none of its labs has one
  std::string reason;          // sentences, one to a line
};

// The exam for which the learner has seen the most labs; "" if no exam has labs.
std::string usual_exam(const Catalogue& catalogue, const History& history);

// Objectives below the pass mark come first, the lowest first; then those without a grade, the heaviest first; then the
// others. One whose labs are all solved comes last. Within it, a new lab comes first, the easiest first. Nothing if the
// exam has no labs.
std::optional<Proposal> propose_lab(const Catalogue& catalogue, const std::string& exam, const History& history);

}  // namespace kubeloop::lab
