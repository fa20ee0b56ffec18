// Plans an exam, and makes the files with the result of a lab or an exam, as the command line does.
// features/playground/page/types.js describes the arguments.
#pragma once
#include <nlohmann/json.hpp>

#include "features/playground/engine/library.hpp"

namespace kubeloop::playground {

// From {track, seed, isFull, notes}. 404 for a track without labs.
Result<nlohmann::json> plan_exam(const Library& library, const nlohmann::json& wanted);

// From {learner, finished, seconds, notes}: the text of the result file. It needs one of:
// - {graded}, the result that a lab's Work has given;
// - {exam, graded, transcripts}, with a text for each task: "" if it was not opened, or has no transcript;
// - a mock exam in `notes`; 409 if there is none.
Result<nlohmann::json> write_result(const Library& library, const nlohmann::json& given);
// From {result, finished}, where `finished` is the date to show: {html}, or for a mock exam {verdict, domains}.
Result<nlohmann::json> describe_review(const nlohmann::json& given);
// From {lab, seed}: its solution as a transcript.
Result<nlohmann::json> transcribe_solution(const Library& library, const nlohmann::json& given);

}  // namespace kubeloop::playground
