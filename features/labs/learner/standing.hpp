// Where a learner stands in one exam: their grades by domain, their past exams, and what to practice next. The terminal
// and the playground show the same tables. Pure functions.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "features/labs/learner/history.hpp"
#include "features/labs/learner/past_exams.hpp"
#include "features/labs/quiz/practice.hpp"

namespace kubeloop::lab {

inline constexpr const char* kStandingCaveat =
    "These figures describe your practice here. The real exam has other tasks, so they do not say whether you will "
    "pass it.";

struct DomainStanding {
  std::string key, title;
  int weight = 0;
  int items = 0;               // its labs, or its questions
  int graded = 0;              // those of them that the learner has a grade for
  std::optional<int> percent;  // the mean of these grades
};

struct Standing {
  std::string exam, title;
  int pass_percent = 0;
  bool is_of_questions = false;         // the real exam is multiple choice, so questions count, and labs do not
  std::vector<DomainStanding> domains;  // the heaviest first
  std::vector<PastExam> exams;          // the oldest first
  std::string next_domain, next_lab;    // what to practice; no lab with questions, and neither if there is nothing
  std::string advice;                   // names that, and says why; sentences, one to a line
};

// What is known of the learner, for all exams.
struct LearnerRecord {
  History labs;
  std::vector<quiz::ObjectiveProgress> questions;
  std::vector<PastExam> exams;
};

// The exam that the learner finished last, else usual_exam().
std::string present_exam(const Catalogue& catalogue, const LearnerRecord& record);
// `exam` must be in the catalogue. A lab counts in each domain that it trains.
Standing standing_in(const Catalogue& catalogue, const std::string& exam, const LearnerRecord& record);

Table domains_table(const Standing& standing);
// The latest ten. Only the headings if there are none.
Table past_exams_table(const Standing& standing);
std::string standing_text(const Standing& standing);
nlohmann::ordered_json standing_json(const Standing& standing);

}  // namespace kubeloop::lab
