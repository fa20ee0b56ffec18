// Draws a mock exam, takes the learner's input, grades it, and converts it to and from JSON.
#include "features/labs/quiz/mock_exam.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "libs/api/codec/format_mark.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::quiz {

void to_json(nlohmann::json& out, const LoggedAnswer& answer) {
  out["key"] = answer.key;
  out["is_right"] = answer.is_right;
  out["answered_at"] = answer.answered_at;
  out["was_known"] = answer.was_known;
  out["first_at"] = answer.first_at;
}

void from_json(const nlohmann::json& in, LoggedAnswer& answer) {
  in.at("key").get_to(answer.key);
  in.at("is_right").get_to(answer.is_right);
  answer.answered_at = std::max<std::int64_t>(in.value("answered_at", std::int64_t{0}), 0);
  answer.was_known = in.value("was_known", answer.is_right);
  answer.first_at = std::max<std::int64_t>(in.value("first_at", std::int64_t{0}), 0);
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(AnswerChoice, text, why, is_right)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Question, key, ask, choices, source, scenario)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ExamQuestion, question, domain_title, answer)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(MockExam, track, title, pass_percent, seed, started, ends, questions, page)

namespace {

constexpr int kQuizStateFormat = 2;  // format 1 has only the latest answers, without times

struct QuestionPool {
  const lab::Domain* domain = nullptr;
  std::vector<Question> left;
  int drawn = 0;

  // The Sainte-Laguë quotient: always drawing from the highest one rounds each share to the nearest number.
  [[nodiscard]] double priority() const { return left.empty() ? 0 : domain->weight / (drawn + 0.5); }
};

std::string given_answer_line(const ExamQuestion& asked) {
  return asked.answer.empty() ? "Not answered" : "Your answer: " + asked.answer;
}

}  // namespace

bool ExamQuestion::is_right() const {
  const auto index = choice_of_letter(question, answer);
  return index && question.choices[*index].is_right;
}

MockExam draw_mock_exam(const Bank& bank, const std::string& track, int count, std::uint64_t seed) {
  const lab::Track& about = bank.tracks.at(track);
  MockExam exam{.track = track, .title = about.title, .pass_percent = about.pass_percent, .seed = seed};
  Rng rng(seed);
  std::vector<QuestionPool> pools;
  for (const auto& [name, domain] : about.domains) {
    pools.push_back({&domain, questions_on(bank, {track, name})});
    rng.shuffle(pools.back().left);
  }
  while (std::ssize(exam.questions) < count) {
    const auto pool = std::ranges::max_element(pools, {}, &QuestionPool::priority);
    if (pool == pools.end() || pool->left.empty()) break;
    rng.shuffle(pool->left.back().choices);
    exam.questions.push_back({pool->left.back(), pool->domain->title});
    pool->left.pop_back();
    ++pool->drawn;
  }
  rng.shuffle(exam.questions);
  return exam;
}

bool apply_exam_input(MockExam& exam, std::string_view typed) {
  const std::size_t overview = exam.questions.size();
  const std::size_t number = parse_number<std::size_t>(typed).value_or(0);
  if (typed.empty()) {
    exam.page = std::min(exam.page + 1, overview);
  } else if (typed == "back") {
    if (exam.page > 0) --exam.page;
  } else if (typed == "list") {
    exam.page = overview;
  } else if (number >= 1 && number <= overview) {
    exam.page = number - 1;
  } else if (exam.page < overview && choice_of_letter(exam.questions[exam.page].question, typed)) {
    exam.questions[exam.page++].answer = typed.substr(0, 1);
  } else {
    return false;
  }
  return true;
}

std::string exam_page_text(const MockExam& exam, std::int64_t now) {
  const std::string time = fmt::format("{}:{:02} left", (exam.ends - now) / 60, (exam.ends - now) % 60);
  if (exam.page < exam.questions.size()) {
    const ExamQuestion& asked = exam.questions[exam.page];
    return fmt::format("\n# Question {} of {} ({})\n{}{}", exam.page + 1, exam.questions.size(), time,
                       question_text(asked.question), asked.answer.empty() ? "" : given_answer_line(asked) + "\n");
  }
  std::string open;
  for (std::size_t i = 0; i < exam.questions.size(); ++i) {
    if (exam.questions[i].answer.empty()) open += fmt::format(" {}", i + 1);
  }
  return fmt::format("\n# Overview ({})\nUnanswered:{}\nType the number of a question, or `finish`.\n", time,
                     open.empty() ? " none" : open);
}

lab::Outcome outcome_of_mock_exam(const MockExam& exam) {
  lab::Outcome outcome{.id = "quiz-" + exam.track,
                       .title = "Mock exam: " + exam.title,
                       .seed = exam.seed,
                       .pass_percent = exam.pass_percent};
  for (const auto& asked : exam.questions) {
    const lab::CheckResult check{
        .name = "The answer is right", .holds = asked.is_right(), .sentence = given_answer_line(asked)};
    outcome.tasks.push_back({.id = asked.question.key,
                             .title = fmt::format("Question {}", outcome.tasks.size() + 1),
                             .domain = asked.domain_title,
                             .points = check.holds ? 1.0 : 0.0,
                             .max_points = 1,
                             .checks = {check},
                             .task = question_text(asked.question),
                             .debrief = explanation_text(asked.question, "")});
  }
  return outcome;
}

std::string exam_review_text(const MockExam& exam, const std::string& options) {
  std::string text;
  for (int number = 0; const auto& asked : exam.questions) {
    ++number;
    if (asked.is_right()) continue;
    text += fmt::format("\n# Question {} ({})\n{}\n{}\n{}", number, asked.question.key, question_text(asked.question),
                        given_answer_line(asked), explanation_text(asked.question, options));
  }
  const lab::Outcome outcome = outcome_of_mock_exam(exam);
  return fmt::format("{}\n{}\n{}\n", text, table_text(mock_exam_domains(outcome)), mock_exam_verdict(outcome));
}

lab::Table mock_exam_domains(const lab::Outcome& outcome) {
  std::map<std::string, int> all;  // by domain
  std::map<std::string, int> right;
  for (const auto& task : outcome.tasks) {
    ++all[task.domain];
    if (task.is_solved()) ++right[task.domain];
  }
  lab::Table table = {{"DOMAIN", "RIGHT", "RESULT"}};
  for (const auto& [domain, count] : all) {
    table.push_back(
        {domain, fmt::format("{} of {}", right[domain], count), fmt::format("{} %", 100 * right[domain] / count)});
  }
  return table;
}

std::string mock_exam_verdict(const lab::Outcome& outcome) {
  return fmt::format("{} %: {}passed (pass mark: {} %)", outcome.percent(), outcome.is_passed() ? "" : "not ",
                     outcome.pass_percent);
}

void close_mock_exam(QuizState& state, const MockExam& exam, std::int64_t now) {
  for (const auto& asked : exam.questions) {
    if (!asked.answer.empty()) record_answer(state.answers, asked.question.key, asked.is_right(), now);
  }
  state.exam.reset();
}

std::string quiz_state_text(const QuizState& state) {
  nlohmann::json file = {{"format", kQuizStateFormat}, {"answers", state.answers}};
  if (state.exam) file["exam"] = *state.exam;
  return file.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

Result<QuizState> parse_quiz_state(const std::string& text, const std::string& path) {
  try {
    const auto file = nlohmann::json::parse(text);
    if (const auto known = api::check_format_mark(file, path, kQuizStateFormat); !known) return failure(known.error());
    QuizState state{.answers = file.at("answers").get<AnswerLog>()};
    if (file.contains("exam")) state.exam = file.at("exam").get<MockExam>();
    return state;
  } catch (const nlohmann::json::exception&) {
    return failure(400, "BadRequest", path + " is damaged; delete it to start over");
  }
}

}  // namespace kubeloop::quiz
