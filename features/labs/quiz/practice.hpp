// Chooses the questions to practice, and words a question and its explanation. Pure functions. Their texts contain
// those of the question's author, so a terminal must get them through printable().
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/quiz/bank.hpp"

namespace kubeloop::quiz {

struct LatestAnswer {
  std::string key;  // of the question
  bool is_right = false;
};
using AnswerLog = std::vector<LatestAnswer>;  // one for each answered question, the oldest first

inline constexpr std::size_t kMaxLoggedAnswers = 10'000;  // beyond it, the oldest is forgotten
void record_answer(AnswerLog& log, const std::string& key, bool is_right);

// An empty member matches everything.
struct Topic {
  std::string exam, domain, objective;
};
std::vector<Question> questions_on(const Bank& bank, const Topic& topic);

// Unlike std::shuffle, this gives the same order with every standard library.
template <class T>
void shuffle_portably(std::vector<T>& items, Rng& rng) {
  for (std::size_t left = items.size(); left > 1; --left) std::swap(items[left - 1], items[rng.below(left)]);
}

// First the questions with a wrong answer, then the new ones in random order, then the rest. Older answers come first.
std::vector<Question> in_practice_order(std::vector<Question> questions, const AnswerLog& log, Rng& rng);

struct ObjectiveProgress {
  Topic topic;
  int questions = 0, right = 0, wrong = 0;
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
