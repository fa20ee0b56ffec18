// Orders questions by the learner's answers, logs and counts those, and lays out the texts.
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

bool is_forgotten(const LoggedAnswer& answer, std::int64_t now) {
  return answer.answered_at != 0 && now - answer.answered_at > std::int64_t{kDaysToForgetAnswer} * 24 * 3600;
}

LoggedAnswer merged_answer(const LoggedAnswer& one, const LoggedAnswer& other) {
  const bool is_one_first = std::pair(one.first_at, one.was_known) < std::pair(other.first_at, other.was_known);
  const LoggedAnswer& earlier = is_one_first ? one : other;
  const LoggedAnswer& later = is_one_first ? other : one;
  LoggedAnswer both = is_forgotten(earlier, later.first_at) ? later : earlier;
  const bool is_one_latest = std::pair(one.answered_at, !one.is_right) > std::pair(other.answered_at, !other.is_right);
  both.is_right = (is_one_latest ? one : other).is_right;
  both.answered_at = std::max(one.answered_at, other.answered_at);
  return both;
}

}  // namespace

void record_answer(AnswerLog& log, const std::string& key, bool is_right, std::int64_t now) {
  LoggedAnswer answer{key, is_right, now, is_right, now};
  if (const auto before = std::ranges::find(log, key, &LoggedAnswer::key); before != log.end()) {
    if (!is_forgotten(*before, now)) answer = {key, is_right, now, before->was_known, before->first_at};
    log.erase(before);
  }
  if (log.size() >= kMaxLoggedAnswers) log.erase(log.begin());
  log.push_back(std::move(answer));
}

void merge_answers(AnswerLog& log, const AnswerLog& added) {
  for (LoggedAnswer answer : added) {
    if (const auto own = std::ranges::find(log, answer.key, &LoggedAnswer::key); own != log.end()) {
      answer = merged_answer(*own, answer);
      if (answer == *own) continue;
      log.erase(own);
    }
    log.insert(std::ranges::upper_bound(log, answer.answered_at, {}, &LoggedAnswer::answered_at), answer);
    if (log.size() > kMaxLoggedAnswers) log.erase(log.begin());
  }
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
  rng.shuffle(questions);
  std::ranges::stable_sort(questions, {}, [&ranks](const Question& question) { return ranks[question.key]; });
  return questions;
}

std::vector<ObjectiveProgress> progress_by_objective(const std::vector<Question>& questions, const AnswerLog& log) {
  std::map<std::string, const LoggedAnswer*> answers;
  for (const auto& answer : log) answers[answer.key] = &answer;
  std::map<std::tuple<std::string, std::string, std::string>, ObjectiveProgress> sorted;
  for (const auto& question : questions) {
    ObjectiveProgress& row = sorted[{question.exam, question.domain, question.objective}];
    row.topic = {question.exam, question.domain, question.objective};
    ++row.questions;
    const auto answer = answers.find(question.key);
    if (answer == answers.end()) continue;
    ++(answer->second->is_right ? row.right : row.wrong);
    if (answer->second->was_known) ++row.known;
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
