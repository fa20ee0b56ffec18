// Plans an exam, and makes the files with the result of a lab or an exam, as the command line does.
// features/playground/page/types.js describes the arguments.
#pragma once
#include <nlohmann/json.hpp>

#include "features/playground/engine/library.hpp"

namespace kubeloop::playground {

// From {track, seed, isFull, seen}. 404 for a track without labs.
Result<nlohmann::json> plan_exam(const Library& library, const nlohmann::json& wanted);

// From {learner, finished, seconds} and either {graded}, the result that a lab's Work has given, or {exam, graded} with
// one such text for each task, "" if it was not opened, or {quiz} with a mock exam. Returns {json, html, percent}
// and `summary`, the entry for the list of past exams.
Result<nlohmann::json> write_result(const Library& library, const nlohmann::json& given);

}  // namespace kubeloop::playground
