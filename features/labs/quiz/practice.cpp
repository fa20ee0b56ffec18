// Orders questions by the learner's latest answers, counts those, and lays out the texts.
#include "features/labs/quiz/practice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"

namespace kubeloop::quiz {
namespace {

constexpr std::size_t kQuizColumns = 80;

// A line with several spaces in a row belongs to a manifest or a table, and is not wrapped.
std::string hanging_text(std::string start, std::string_view text) {
  std::string lines;
  for (const auto line : split(text, '\n')) {
    const bool is_laid_out = line.starts_with(' ') || line.contains("  ");
    lines += is_laid_out ? concatenated({start, line, "\n"}) : wrap_words(start, line, start.size(), kQuizColumns);
    start.assign(start.size(), ' ');
  }
  return lines;
}

}  // namespace

void record_answer(AnswerLog& log, const std::string& key, bool is_right) {
  std::erase_if(log, [&key](const LatestAnswer& answer) { return answer.key == key; });
  if (log.size() >= kMaxLoggedAnswers) log.erase(log.begin());
  log.push_back({key, is_right});
}

std::vector<Question> questions_on(const Bank& bank, const Topic& topic) {
  const auto matches = [](const std::string& wanted, const std::string& key) {
    return wanted.empty() || wanted == key;
  };
  std::vector<Question> questions;
  for (const auto& [key, question] : bank.questions) {
    if (matches(topic.exam, question.exam) && matches(topic.domain, question.domain) &&
        matches(topic.objective, question.objective))
      questions.push_back(question);
  }
  return questions;
}

std::vector<Question> in_practice_order(std::vector<Question> questions, const AnswerLog& log, Rng& rng) {
  std::map<std::string, std::pair<int, int>> ranks;  // a new question gets {0, 0}
  for (int turn = 0; const auto& answer : log) ranks[answer.key] = {answer.is_right ? 1 : -1, ++turn};
  shuffle_portably(questions, rng);
  std::ranges::stable_sort(questions, {}, [&ranks](const Question& question) { return ranks[question.key]; });
  return questions;
}

std::vector<ObjectiveProgress> progress_by_objective(const std::vector<Question>& questions, const AnswerLog& log) {
  std::map<std::string, bool> is_right;
  for (const auto& answer : log) is_right[answer.key] = answer.is_right;
  std::map<std::tuple<std::string, std::string, std::string>, ObjectiveProgress> sorted;
  for (const auto& question : questions) {
    ObjectiveProgress& row = sorted[{question.exam, question.domain, question.objective}];
    row.topic = {question.exam, question.domain, question.objective};
    ++row.questions;
    if (is_right.contains(question.key)) ++(is_right.at(question.key) ? row.right : row.wrong);
  }
  std::vector<ObjectiveProgress> rows;
  rows.reserve(sorted.size());
  for (const auto& entry : sorted) rows.push_back(entry.second);
  return rows;
}

char letter_of_choice(std::size_t index) {
  return static_cast<char>('a' + index);
}

std::optional<std::size_t> choice_of_letter(const Question& question, std::string_view typed) {
  if (typed.ends_with(')')) typed.remove_suffix(1);
  if (typed.size() != 1) return std::nullopt;
  const auto index = static_cast<std::size_t>(typed[0] - 'a');
  return index < question.choices.size() ? std::optional(index) : std::nullopt;
}

std::string question_text(const Question& question) {
  std::string text = hanging_text("", question.ask) + "\n";
  for (std::size_t i = 0; const auto& choice : question.choices)
    text += hanging_text(fmt::format("  {}) ", letter_of_choice(i++)), choice.text);
  return text;
}

std::string explanation_text(const Question& question, const std::string& options) {
  std::string text;
  for (std::size_t i = 0; const auto& choice : question.choices) {
    const char* verdict = choice.is_right ? "RIGHT: " : "wrong: ";
    text += hanging_text(fmt::format("  {}) ", letter_of_choice(i++)), verdict + choice.why);
  }
  text += "Source: " + question.source + "\n";
  if (!question.scenario.empty()) text += "See it happen: kubeloop quiz play " + question.key + options + "\n";
  return text;
}

}  // namespace kubeloop::quiz
