// Tests the rules of a learner's record: what is an attempt, what is knowledge, and that a merge loses nothing.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "features/labs/learner/whole_record.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::int64_t kRecordDay = 86'400, kRecordNoon = 1'798'891'200;  // 2027-01-02T12:00:00Z

// An exam that has begun at noon, and was handed in so many minutes later.
Review review_at_minute(int minute, int percent, std::uint64_t seed = 1) {
  return {{.id = "exam-x",
           .finished = fmt::format("2027-01-02T12:{:02}:00Z", minute),
           .seed = seed,
           .seconds = std::int64_t{60} * minute,
           .percent = percent,
           .started = kRecordNoon},
          fmt::format("result {}", minute)};
}

TEST_CASE("record: only work is graded, and the latest work counts") {
  LabHistory past;
  note_grade(past, {.percent = 0});
  note_grade(past, grade_of({.max_points = 10}, 5));  // a task that was never opened
  CHECK(past == LabHistory());
  note_grade(past, {.percent = 0, .is_handed_in = false, .worked_at = 5});
  CHECK(past.percent == 0);
  note_grade(past, {.percent = 100, .is_solved = true, .worked_at = 10});
  note_grade(past, {.percent = 0, .is_handed_in = false, .worked_at = 20});
  CHECK(past.percent == 100);
  note_grade(past, {.percent = 40, .worked_at = 20});
  note_grade(past, {.percent = 100, .is_solved = true, .worked_at = 10});  // the solved attempt is opened again
  CHECK(past == LabHistory{.percent = 40, .graded_at = 20, .best = 100, .was_solved = true});
}

TEST_CASE("record: the solution spoils only its own attempt, and use does not prolong help") {
  LabHistory past;
  note_help(past, 1, true, kRecordDay);
  note_grade(past, {.percent = 100, .is_solved = true, .saw_solution = true, .worked_at = kRecordDay});
  CHECK((past.percent == 0 && !past.best));
  note_help(past, 1, false, 30 * kRecordDay);
  note_grade(past, {.percent = 90, .is_solved = true, .worked_at = 30 * kRecordDay});
  note_grade(past, {.percent = 100, .is_solved = true, .saw_solution = true, .worked_at = 31 * kRecordDay});
  CHECK((past.percent == 90 && past.best == 90 && past.saw_solution));
  expire_help(past, 32 * kRecordDay);
  CHECK((past.hints == 0 && !past.saw_solution));
}

TEST_CASE("record: every format of a lab's record is read") {
  const auto read = [](const char* text) { return parse_history(nlohmann::json::parse(text), "it"); };
  const LabHistory solved{7, 1, false, 90, true, 7, 0, 90, true};
  CHECK(read(R"({"lastUsed": 7, "hints": 1, "sawSolution": false, "sawDebrief": true, "best": 90})").value() == solved);
  CHECK(read(R"({"last_used": 7, "hints": 1, "saw_solution": false, "solved": true, "percent": 90})") == solved);
  const LabHistory full{9, 2, true, 40, false, 3, 8, 100, true};
  CHECK(parse_history(history_json(full), "it").value() == full);
  CHECK(read(R"({"lastUsed": "x"})").error().message() == "it is damaged");
}

TEST_CASE("record: the first answer is knowledge, until the question has rested for 30 days") {
  quiz::AnswerLog log;
  const auto known_after = [&log](bool is_right, std::int64_t day) {
    quiz::record_answer(log, "q", is_right, day * kRecordDay);
    return quiz::progress_by_objective({{.key = "q"}}, log).at(0).known;
  };
  CHECK(known_after(false, 1) == 0);
  const quiz::AnswerLog exported = log;
  CHECK(known_after(true, 1) == 0);
  CHECK(known_after(true, 31) == 0);
  CHECK(known_after(true, 62) == 1);
  const quiz::AnswerLog before = log;
  quiz::merge_answers(log, exported);
  CHECK(log == before);
}

TEST_CASE("record: a merge keeps what either side has, in either order, and can be repeated") {
  WholeRecord one{.labs = {{"a", {.hints = 1, .percent = 100, .graded_at = 1, .best = 100}}, {"b", {.percent = 7}}},
                  .quiz = {{{"p", true, 1, true, 1}, {"q", true, 9, true, 9}}}};
  WholeRecord other{.labs = {{"a", {.saw_solution = true, .percent = 40, .graded_at = 2, .best = 40}}},
                    .quiz = {{{"q", false, 2, false, 2}, {"r", false, 3, false, 3}}}};
  add_review(one, review_at_minute(5, 50));
  add_review(other, review_at_minute(4, 60, 2));
  const WholeRecord first = one;
  merge_into(one, other);
  merge_into(other, first);
  merge_into(other, one);
  for (const WholeRecord& both : {one, other}) {
    CHECK(both.labs.at("a") ==
          LabHistory{.hints = 1, .saw_solution = true, .percent = 40, .graded_at = 2, .best = 100});
    CHECK(both.labs.at("b").percent == 7);
    CHECK(both.quiz.answers ==
          quiz::AnswerLog{{"p", true, 1, true, 1}, {"r", false, 3, false, 3}, {"q", true, 9, false, 2}});
    CHECK(both.exams == std::vector{review_at_minute(4, 60, 2).exam, review_at_minute(5, 50).exam});
    CHECK(both.reviews.size() == 2);
  }
}

TEST_CASE("record: an exam is listed once, and only the oldest reviews are deleted") {
  WholeRecord record;
  for (const auto& [minute, percent] : {std::pair(5, 10), {9, 80}, {30, 20}})
    add_review(record, review_at_minute(minute, percent));
  Review of_format_1 = review_at_minute(40, 0);
  of_format_1.exam.started = 0;
  of_format_1.exam.seconds -= 50;  // the grading took that long
  add_review(record, of_format_1);
  REQUIRE((record.exams.size() == 1 && record.reviews.size() == 1));
  CHECK(record.reviews[0].result == "result 9");
  for (std::uint64_t seed = 2; seed <= kMaxReviews + 1; ++seed) add_review(record, review_at_minute(50, 0, seed));
  CHECK(record.exams.size() == kMaxReviews + 1);
  CHECK((record.reviews.size() == kMaxReviews && record.reviews[0].exam.seed == 2));
}

TEST_CASE("record: a merge ends no running mock exam, and revives no finished one") {
  const auto running = [](std::int64_t started, const char* first, const char* second) {
    const quiz::MockExam exam{
        .track = "x", .seed = 1, .started = started, .questions = {{.answer = first}, {.answer = second}}};
    return WholeRecord{.quiz = {.exam = exam}};
  };
  WholeRecord record = running(kRecordNoon, "a", "");
  CHECK(merge_into(record, {}) == RunningExam::kTaken);
  CHECK(merge_into(record, running(kRecordNoon + 1, "c", "c")) == RunningExam::kLeftOut);
  CHECK(merge_into(record, running(kRecordNoon, "", "b")) == RunningExam::kTaken);
  const quiz::MockExam kept = record.quiz.exam.value_or(quiz::MockExam());
  CHECK(kept.questions.at(0).answer + kept.questions.at(1).answer == "ab");
  WholeRecord finished{.exams = {review_at_minute(5, 50).exam}};
  finished.exams[0].id = "quiz-x";
  CHECK(merge_into(finished, record) == RunningExam::kFinished);
  CHECK_FALSE(finished.quiz.exam);
}

}  // namespace
}  // namespace kubeloop::lab
