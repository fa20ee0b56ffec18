// A multiple-choice exam: its draw, its pages, its result, and the file that keeps it beside the learner's answers.
// Pure functions.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/quiz/practice.hpp"
#include "features/labs/results/results.hpp"

namespace kubeloop::quiz {

// The format of the KCNA and the KCSA.
inline constexpr int kMockExamQuestions = 60;
inline constexpr int kMockExamMinutes = 90;

struct ExamQuestion {
  Question question;  // a copy, so that the exam outlasts a change of the bank
  std::string domain_title;
  std::string answer;  // a letter; "": none

  [[nodiscard]] bool is_right() const;
};

struct MockExam {
  std::string track, title;
  int pass_percent = 0;
  std::uint64_t seed = 0;
  std::int64_t started = 0, ends = 0;  // seconds since 1970
  std::vector<ExamQuestion> questions;
  std::size_t page = 0;  // the index of the open question; after the last one comes the overview
};

// The domains of `track`, which the bank must have, share the questions by their weights. If one has too few, the
// others make up for it as far as they can. The caller sets the times.
MockExam draw_mock_exam(const Bank& bank, const std::string& track, int count, std::uint64_t seed);

inline constexpr const char* kMockExamKeys =
    "Type a letter to answer, Enter to skip, `back` or a number to move, `list` for\n"
    "the unanswered questions, `finish` to be graded, or `q` to leave for now.\n";
// Answers or moves, as kMockExamKeys says. False for any other input, including `finish` and `q`.
bool apply_exam_input(MockExam& exam, std::string_view typed);
std::string exam_page_text(const MockExam& exam, std::int64_t now);

// Each question is a task of one point.
lab::Outcome outcome_of_mock_exam(const MockExam& exam);
// The mistakes with their explanations, the result by domain, and the verdict. `options`: as for explanation_text().
std::string exam_review_text(const MockExam& exam, const std::string& options);
lab::Table mock_exam_domains(const lab::Outcome& outcome);
std::string mock_exam_verdict(const lab::Outcome& outcome);

// The contents of quiz.json.
struct QuizState {
  AnswerLog answers;
  std::optional<MockExam> exam;
};
// Logs the answers of the exam, and ends it. `exam` may be that of `state`.
void close_mock_exam(QuizState& state, const MockExam& exam, std::int64_t now);
std::string quiz_state_text(const QuizState& state);
// 400 if the text is damaged or has a newer format. The message begins with `path`.
Result<QuizState> parse_quiz_state(const std::string& text, const std::string& path);

}  // namespace kubeloop::quiz
