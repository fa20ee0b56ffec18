// Connects the commands of labs and exams with the learner's history (features/labs/learner/history.hpp).
#pragma once
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/learner/history.hpp"
#include "features/labs/quiz/practice.hpp"

namespace kubeloop::cli {

// `call` must outlive the result, which prints its warnings there.
lab::HistoryStore history_store(LabCall& call);

// Gives a new attempt the hints that earlier ones have taken, and says so.
void recall_help(LabCall& call, lab::Attempt& attempt);
// The reverse, for the attempt with this cluster. Does nothing for the task of an exam. A play gives the answers away
// only to later attempts, so it is noted when this one ends.
enum class AttemptState : std::uint8_t { kEnds, kGoesOn };
void remember_help(LabCall& call, const std::string& cluster, AttemptState state = AttemptState::kEnds);
// The result of a lab for a teacher, who is also told if an earlier attempt has shown the solution.
lab::Outcome with_earlier_solution(LabCall& call, lab::Outcome outcome);
void remember_grades(LabCall& call, const lab::Outcome& outcome);
// Adds a finished exam, of labs or of questions, to the learner's past exams. If that fails, the exam must not end.
Result<void> remember_exam(LabCall& call, const lab::Outcome& outcome);
// Says where the learner's own files from the attempts with this cluster are, if there are any.
void point_to_own_files(LabCall& call, const std::string& cluster);
// The learner's answers to the built-in questions (quiz.cpp).
Result<std::vector<quiz::ObjectiveProgress>> question_progress(const LabCommand& command);
// `labs` are in their order, and not none. Of the first level that has a lab without a result, the shortest one.
const lab::LabInfo* easy_first_lab(std::vector<const lab::LabInfo*> labs);

}  // namespace kubeloop::cli
