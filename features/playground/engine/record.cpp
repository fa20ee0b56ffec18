// Converts between the page's notes and a WholeRecord.
#include "features/playground/engine/record.hpp"

#include <array>

namespace kubeloop::playground {
namespace {

using nlohmann::json;

Result<lab::Review> review_of_result(const std::string& text, std::int64_t started) {
  const auto outcome = lab::parse_outcome(text);
  if (!outcome) return failure(400, "BadRequest", "the review of an exam cannot be read: " + outcome.error().message());
  lab::Review review{lab::past_exam_of(*outcome), text};
  review.exam.started = started;
  return review;
}

// The page's own reviews were checked when it stored them.
Result<void> check_reviews(const json& notes) {
  json texts = notes.value("reviews", json::array());
  if (notes.contains("examResult")) texts.push_back(json::object({{"result", notes.at("examResult").at("json")}}));
  for (const json& entry : texts) {
    if (const auto review = review_of_result(entry.at("result"), 0); !review) return failure(review.error());
  }
  return {};
}

std::optional<lab::PastExam> running_exam_of(const json& notes) {
  if (!notes.contains("exam")) return std::nullopt;
  const json& exam = notes.at("exam");
  return lab::PastExam{.id = "exam-" + exam.at("track").get<std::string>(),
                       .seed = exam.at("seed"),
                       .started = exam.at("started").get<std::int64_t>() / 1000};
}

const char* name_of_fate(lab::RunningExam fate) {
  constexpr std::array kNames = {"taken", "finished", "leftOut"};
  return kNames.at(static_cast<std::size_t>(fate));
}

}  // namespace

Result<lab::WholeRecord> record_of_notes(const json& notes) {
  lab::WholeRecord record;
  const json labs = notes.value("labs", json::object());
  for (const auto& [id, stored] : labs.items()) {
    const auto past = lab::parse_history(stored, "the record of the lab " + id);
    if (!past) return failure(past.error());
    record.labs[id] = *past;
  }
  if (notes.contains("quiz")) {
    auto state = quiz::parse_quiz_state(notes.at("quiz").dump(), "the progress in the questions");
    if (!state) return failure(state.error());
    record.quiz = std::move(*state);
  }
  for (const json& exam : notes.value("pastExams", json::array())) record.exams.push_back(exam);
  for (const json& entry : notes.value("reviews", json::array()))
    record.reviews.push_back({entry.at("exam"), entry.at("result")});
  if (notes.contains("examResult")) {
    // An import of format 1 took a result whose checksum is wrong. That must not block all later exams.
    if (auto last = review_of_result(notes.at("examResult").at("json"), 0)) lab::add_review(record, std::move(*last));
  }
  return record;
}

json stored_record(const lab::WholeRecord& record) {
  json answer;
  json& notes = answer["notes"];
  notes["labs"] = json::object();
  for (const auto& [id, past] : record.labs) notes["labs"][id] = lab::history_json(past);
  notes["quiz"] = json::parse(quiz::quiz_state_text(record.quiz));
  notes["pastExams"] = record.exams;
  notes["reviews"] = json::array();
  for (const auto& [exam, result] : record.reviews) notes["reviews"].push_back({{"exam", exam}, {"result", result}});
  return answer;
}

Result<json> record_lab(const json& given) {
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  lab::LabHistory& past = record->labs[given.at("id")];
  past.last_used = given.at("now");
  const bool saw_solution = given.value("sawSolution", false);
  lab::note_help(past, given.value("hints", 0), saw_solution || given.value("sawPlay", false), past.last_used);
  if (given.contains("points") && given.contains("workedAt")) {
    const lab::TaskResult task{.points = given.at("points"),
                               .max_points = given.at("maxPoints"),
                               .saw_solution = saw_solution,
                               .checks = {{.holds = given.at("solved")}}};
    lab::Grade grade = lab::grade_of(task, given.at("workedAt").get<std::int64_t>());
    grade.is_handed_in = given.value("isHandedIn", false);
    lab::note_grade(past, grade);
  }
  return stored_record(*record);
}

Result<json> record_quiz_answer(const json& given) {
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  quiz::record_answer(record->quiz.answers, given.at("key"), given.at("isRight"), given.at("now"));
  return stored_record(*record);
}

Result<json> record_exam(const json& given) {
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  const auto outcome = lab::parse_outcome(given.at("result"));
  if (!outcome) return failure(outcome.error());
  const std::int64_t now = given.at("now");
  lab::Review review{lab::past_exam_of(*outcome), given.at("result")};
  review.exam.started = given.at("started");
  if (given.contains("worked")) {
    for (std::size_t i = 0; const auto& task : outcome->tasks) {
      lab::LabHistory& past = record->labs[task.id];
      past.last_used = now;  // the review shows every task
      if (given.at("worked").at(i++).get<bool>()) lab::note_grade(past, lab::grade_of(task, now));
    }
  } else if (const auto& exam = record->quiz.exam; exam && exam->started == review.exam.started) {
    quiz::close_mock_exam(record->quiz, *exam, now);
  } else {
    return failure(409, "Conflict", "Another tab has ended this exam.");
  }
  lab::add_review(*record, std::move(review));
  return stored_record(*record);
}

Result<json> merge_records(const json& given) {
  auto record = record_of_notes(given.at("notes"));
  if (!record) return failure(record.error());
  auto added = record_of_notes(given.at("added"));
  if (!added) return failure(added.error());
  if (const auto checked = check_reviews(given.at("added")); !checked) return failure(checked.error());
  for (lab::History* labs : {&record->labs, &added->labs}) {
    for (auto& [id, past] : *labs) lab::expire_help(past, given.at("now"));
  }
  const lab::RunningExam mock_fate = lab::merge_into(*record, *added);
  json answer = stored_record(*record);
  answer["mockFate"] = name_of_fate(mock_fate);
  const auto exam = running_exam_of(given.at("added"));
  answer["examFate"] = name_of_fate(exam ? lab::fate_of_running_exam(*record, *exam, running_exam_of(given.at("notes")))
                                         : lab::RunningExam::kTaken);
  return answer;
}

}  // namespace kubeloop::playground
