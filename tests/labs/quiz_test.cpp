// Tests the order of practice, the draw of a mock exam, and the fairness of the shuffle.
#include <doctest/doctest.h>

#include <set>

#include "features/labs/quiz/mock_exam.hpp"

namespace kubeloop::quiz {
namespace {

using CountByDomain = std::map<std::string, int>;

// The exam "x", with the weights of the KCNA and that many questions: "a0", "a1", ...
Bank bank_of_sizes(const CountByDomain& sizes) {
  Bank bank;
  bank.tracks["x"] = {"X", 75, {{"a", {"a", 44}}, {"b", {"b", 28}}, {"c", {"c", 16}}, {"d", {"d", 12}}}};
  for (const auto& [domain, size] : sizes) {
    for (int i = 0; i < size; ++i) {
      const std::string key = domain + std::to_string(i);
      bank.questions[key] = {.key = key, .exam = "x", .domain = domain, .choices = {{.is_right = true}, {}, {}, {}}};
    }
  }
  return bank;
}

CountByDomain drawn_by_domain(const CountByDomain& sizes) {
  CountByDomain counts;
  std::set<std::string> keys;
  for (const auto& asked : draw_mock_exam(bank_of_sizes(sizes), "x", 60, 1).questions) {
    CHECK(keys.insert(asked.question.key).second);
    ++counts[asked.domain_title];
  }
  return counts;
}

TEST_CASE("quiz: domains share an exam by their weights, as far as they have questions") {
  CHECK(drawn_by_domain({{"a", 60}, {"b", 60}, {"c", 60}, {"d", 60}}) ==
        CountByDomain{{"a", 26}, {"b", 17}, {"c", 10}, {"d", 7}});
  CHECK(drawn_by_domain({{"a", 2}, {"d", 90}}) == CountByDomain{{"a", 2}, {"d", 58}});
  CHECK(drawn_by_domain({{"b", 3}}) == CountByDomain{{"b", 3}});
}

TEST_CASE("quiz: always typing the same letter gets a quarter of the points") {
  const MockExam drawn = draw_mock_exam(bank_of_sizes({{"a", 2000}}), "x", 2000, 1);
  for (const char* letter : {"a", "b", "c", "d"}) {
    MockExam exam = drawn;
    for (auto& asked : exam.questions) asked.answer = letter;
    CHECK(std::abs(outcome_of_mock_exam(exam).percent() - 25) <= 3);
  }
}

TEST_CASE("quiz: practice begins with mistakes, goes on with new questions, and then repeats the oldest") {
  AnswerLog log;
  for (const char* key : {"a0", "a3", "a1"}) record_answer(log, key, false, 1);
  for (const char* key : {"a4", "a0"}) record_answer(log, key, true, 2);
  Rng rng(1);
  std::string order;
  for (const auto& question : in_practice_order(questions_on(bank_of_sizes({{"a", 5}}), {}), log, rng))
    order += question.key + " ";
  CHECK(order == "a3 a1 a2 a4 a0 ");
}

TEST_CASE("quiz: a full log forgets its oldest answer") {
  AnswerLog log(kMaxLoggedAnswers, {"other"});
  log.front().key = "oldest";
  record_answer(log, "newest", true, 1);
  CHECK(log.size() == kMaxLoggedAnswers);
  CHECK(log.front().key == "other");
  CHECK(log.back().key == "newest");
}

TEST_CASE("quiz: no input leads out of an exam's pages") {
  MockExam exam = draw_mock_exam(bank_of_sizes({{"a", 2}}), "x", 2, 1);
  for (const char* typed : {"0", "3", "-1", "e", "ab", "?"}) CHECK_FALSE(apply_exam_input(exam, typed));
  CHECK(apply_exam_input(exam, "back"));
  CHECK(exam.page == 0);
  for (const char* typed : {"", "b", ""}) CHECK(apply_exam_input(exam, typed));
  CHECK(exam.page == 2);
  CHECK_FALSE(apply_exam_input(exam, "a"));
  CHECK(exam_page_text(exam, 0).contains("Unanswered: 1\n"));
}

}  // namespace
}  // namespace kubeloop::quiz
