// The exams as a course: their objectives, the next lab, and the multiple-choice questions. The engine keeps nothing of
// this: the page stores the learner's progress, and passes it in. ../page/types.js describes the arguments.
#pragma once
#include <nlohmann/json.hpp>

#include "features/labs/results/results.hpp"
#include "features/playground/engine/library.hpp"

namespace kubeloop::playground {

// For the page's lists, from {quiz}: {exams, labs, broken}.
Result<nlohmann::json> describe_course(const Library& library, const nlohmann::json& given);
// What `kubeloop lab next` proposes, from {track, records}: {id, title, objective, reason}, or null without labs.
// An empty track is the one of which the learner has seen the most labs.
Result<nlohmann::json> propose_next_lab(const Library& library, const nlohmann::json& given);
// What `kubeloop exam standing` shows, from {track, records, pastExams, quiz}. An empty track is that of the last exam.
Result<nlohmann::json> describe_standing(const Library& library, const nlohmann::json& given);

// `quiz` has the format of quiz.json, and is null at first. These fail with 400 if it is damaged.
// From {quiz, track, domain, objective, seed}: the questions of a round, with shuffled choices.
Result<nlohmann::json> draw_practice_round(const nlohmann::json& given);
// From {quiz, key, isRight}: the new `quiz`.
Result<nlohmann::json> record_quiz_answer(const nlohmann::json& given);
// From {quiz, track, seed, now}: `quiz` with a mock exam, unless it has one.
Result<nlohmann::json> begin_mock_exam(const nlohmann::json& given);
// From {quiz}: `quiz` without its mock exam, whose answers it has recorded. 409 if it has none.
Result<nlohmann::json> end_mock_exam(const nlohmann::json& given);
Result<lab::Outcome> grade_mock_exam(const nlohmann::json& given);

}  // namespace kubeloop::playground
