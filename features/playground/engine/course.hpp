// The exams as a course: their objectives, the next lab, and the multiple-choice questions. The engine keeps nothing of
// this: the page passes the learner's record as `notes` (record.hpp). ../page/types.js describes the answers.
#pragma once
#include <nlohmann/json.hpp>

#include "features/playground/engine/library.hpp"

namespace kubeloop::playground {

// For the page's lists, from {notes}: {exams, labs, broken}.
Result<nlohmann::json> describe_course(const Library& library, const nlohmann::json& given);
// What `kubeloop lab next` proposes, from {track, notes}: {id, title, objective, reason, isRepeat}, or null.
// An empty track is the one of which the learner has seen the most labs.
Result<nlohmann::json> propose_next_lab(const Library& library, const nlohmann::json& given);
// What `kubeloop exam standing` shows, from {track, notes}. An empty track is that of the last exam.
Result<nlohmann::json> describe_standing(const Library& library, const nlohmann::json& given);

// From {notes, track, domain, objective, seed}: the questions of a round, with shuffled choices.
Result<nlohmann::json> draw_practice_round(const nlohmann::json& given);
// From {notes, track, seed, now}: {notes} with a mock exam, unless they have one.
Result<nlohmann::json> begin_mock_exam(const nlohmann::json& given);

}  // namespace kubeloop::playground
