// Joins the parts of two records.
#include "features/labs/learner/whole_record.hpp"

#include <algorithm>
#include <functional>

namespace kubeloop::lab {
namespace {

// `exam_of` gives the PastExam of an entry.
template <class Entry, class Projection>
void add_sitting(std::vector<Entry>& entries, Entry added, std::size_t limit, Projection exam_of) {
  const PastExam exam = std::invoke(exam_of, added);
  const auto same =
      std::ranges::find_if(entries, [&exam](const PastExam& one) { return is_same_sitting(one, exam); }, exam_of);
  if (same != entries.end()) {
    const PastExam& known = std::invoke(exam_of, *same);
    if (known.percent > exam.percent || (known.percent == exam.percent && known.finished <= exam.finished)) return;
    entries.erase(same);
  }
  const auto is_later = [&exam](const PastExam& one) { return one.finished > exam.finished; };
  entries.insert(std::ranges::find_if(entries, is_later, exam_of), std::move(added));
  if (entries.size() > limit) entries.erase(entries.begin());
}

std::optional<PastExam> sitting_of_mock_exam(const std::optional<quiz::MockExam>& exam) {
  if (!exam) return std::nullopt;
  return PastExam{.id = "quiz-" + exam->track, .seed = exam->seed, .started = exam->started};
}

RunningExam merge_mock_exam(WholeRecord& record, const quiz::MockExam& added) {
  auto& own = record.quiz.exam;
  const RunningExam fate = fate_of_running_exam(record, *sitting_of_mock_exam(added), sitting_of_mock_exam(own));
  if (fate != RunningExam::kTaken) return fate;
  if (!own) own = added;
  for (std::size_t i = 0; i < std::min(own->questions.size(), added.questions.size()); ++i) {
    if (own->questions[i].answer.empty()) own->questions[i].answer = added.questions[i].answer;
  }
  return fate;
}

}  // namespace

void add_review(WholeRecord& record, Review review) {
  add_sitting(record.exams, review.exam, kMaxPastExams, std::identity());
  add_sitting(record.reviews, std::move(review), kMaxReviews, &Review::exam);
}

RunningExam fate_of_running_exam(const WholeRecord& record, const PastExam& added, const std::optional<PastExam>& own) {
  if (own && is_same_sitting(*own, added)) return RunningExam::kTaken;
  if (std::ranges::any_of(record.exams, [&added](const PastExam& past) { return is_same_sitting(past, added); }))
    return RunningExam::kFinished;
  return own ? RunningExam::kLeftOut : RunningExam::kTaken;
}

RunningExam merge_into(WholeRecord& record, const WholeRecord& added) {
  for (const auto& [id, past] : added.labs) record.labs[id] = merged(record.labs[id], past);
  quiz::merge_answers(record.quiz.answers, added.quiz.answers);
  for (const PastExam& exam : added.exams) add_sitting(record.exams, exam, kMaxPastExams, std::identity());
  for (const Review& review : added.reviews) add_review(record, review);
  return added.quiz.exam ? merge_mock_exam(record, *added.quiz.exam) : RunningExam::kTaken;
}

}  // namespace kubeloop::lab
