// A learner's whole record as one value, as the playground stores, exports and imports it: labs, answers, past exams
// and their reviews. The terminal keeps the same parts in files of their own. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "features/labs/learner/lab_record.hpp"
#include "features/labs/learner/past_exams.hpp"
#include "features/labs/quiz/mock_exam.hpp"

namespace kubeloop::lab {

struct Review {
  PastExam exam;
  std::string result;  // as to_json_text() writes it
};

struct WholeRecord {
  History labs;
  quiz::QuizState quiz;
  std::vector<PastExam> exams;  // the oldest first; at most kMaxPastExams
  std::vector<Review> reviews;  // likewise, of the last kMaxReviews of them
};

// Adds a finished exam, without its grades. Of two results of the same sitting, the better one stays.
void add_review(WholeRecord& record, Review review);

// What has become of an exam that was running in the added record.
enum class RunningExam : std::uint8_t {
  kTaken,     // or there was none
  kFinished,  // the record has its result
  kLeftOut,   // the record has another one running
};

// The exam's `finished` is not looked at.
RunningExam fate_of_running_exam(const WholeRecord& record, const PastExam& added, const std::optional<PastExam>& own);

// Adds all of `added`, within the limits. Merging the same again changes nothing. Returns the fate of its mock exam.
RunningExam merge_into(WholeRecord& record, const WholeRecord& added);

}  // namespace kubeloop::lab
