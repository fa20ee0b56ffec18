// Changes the learner's record by the rules of features/labs/learner/. The page passes `notes`, those of its stored
// notes "labs", "quiz", "pastExams", "reviews" and "examResult" that a call needs, and stores them from the answer.
// `now` is in seconds since 1970. All calls fail with 400 if a note is damaged or has a newer format.
#pragma once
#include <nlohmann/json.hpp>

#include "features/labs/learner/whole_record.hpp"

namespace kubeloop::playground {

// A note that is missing is empty. "examResult", the only review of format 1, joins the reviews.
Result<lab::WholeRecord> record_of_notes(const nlohmann::json& notes);
// The answer of a call that has changed the record: {notes}.
nlohmann::json stored_record(const lab::WholeRecord& record);

// From {notes, id, now}, and if the lab runs {hints, sawSolution, sawPlay, points, maxPoints, solved, isHandedIn}, with
// {workedAt} once the learner has worked in it.
Result<nlohmann::json> record_lab(const nlohmann::json& given);
// From {notes, key, isRight, now}.
Result<nlohmann::json> record_quiz_answer(const nlohmann::json& given);
// From {notes, result, started, now}, and for an exam of labs {worked}, a flag for each task. Ends a mock exam; 409 if
// that is no longer running.
Result<nlohmann::json> record_exam(const nlohmann::json& given);
// From {notes, added, now}. In both, "exam" may be the running exam of labs. Also returns `examFate` and `mockFate`,
// "taken", "finished" or "leftOut", for the exams that are running in `added`.
Result<nlohmann::json> merge_records(const nlohmann::json& given);

}  // namespace kubeloop::playground
