// Chooses the questions to practice, and words a question and its explanation. Pure functions. Their texts contain
// those of the question's author, so a terminal must get them through printable().
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/quiz/bank.hpp"

namespace kubeloop::quiz {

// Times are seconds since 1970, and 0 in a log of format 1.
struct LoggedAnswer {
  std::string key;        // of the question
  bool is_right = false;  // the latest answer, which decides when the question comes back
  std::int64_t answered_at = 0;
  bool was_known = false;  // the first answer, which decides the standing
  std::int64_t first_at = 0;

  bool operator==(const LoggedAnswer&) const = default;
};
using AnswerLog = std::vector<LoggedAnswer>;  // one for each answered question, the oldest first

inline constexpr std::size_t kMaxLoggedAnswers = 10'000;  // beyond it, the oldest is forgotten
// Each answer is followed by its explanation. So another one is a first answer only after so long a pause.
inline constexpr int kDaysToForgetAnswer = 30;
void record_answer(AnswerLog& log, const std::string& key, bool is_right, std::int64_t now);
// Keeps the first and the latest answer to each question of both logs. Of two with the same time, the wrong one stays.
void merge_answers(AnswerLog& log, const AnswerLog& added);

// An empty member matches everything.
struct Topic {
  std::string exam, domain, objective;
};
std::vector<Question> questions_on(const Bank& bank, const Topic& topic);

// First the questions with a wrong answer, then the new ones in random order, then the rest. Older answers come first.
std::vector<Question> in_practice_order(std::vector<Question> questions, const AnswerLog& log, Rng& rng);

struct ObjectiveProgress {
  Topic topic;
  int questions = 0, right = 0, wrong = 0;  // by the latest answers
  int known = 0;                            // right at the first answer
};
// For each objective of these questions, sorted by exam, domain and objective.
std::vector<ObjectiveProgress> progress_by_objective(const std::vector<Question>& questions, const AnswerLog& log);

char letter_of_choice(std::size_t index);
// The index of the choice that a lower-case letter names.
std::optional<std::size_t> choice_of_letter(const Question& question, std::string_view typed);
// The question with its choices.
std::string question_text(const Question& question);
// Why each choice is right or wrong, the source, and the command that plays the scenario, which ends in `options`.
std::string explanation_text(const Question& question, const std::string& options);

}  // namespace kubeloop::quiz
