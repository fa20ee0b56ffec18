// Applies help and grades to the record of a lab, and converts it to and from JSON.
#include "features/labs/learner/lab_record.hpp"

#include <algorithm>
#include <tuple>

#include "libs/api/codec/format_mark.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;

constexpr std::int64_t kSecondsHelpCounts = std::int64_t{kDaysHelpCounts} * 24 * 3600;

std::optional<int> stored_percent(const json& stored, const char* name) {
  if (!stored.contains(name)) return std::nullopt;
  return std::clamp(stored.at(name).get<int>(), 0, 100);
}

std::int64_t stored_time(const json& time) {
  return std::max<std::int64_t>(time.get<std::int64_t>(), 0);
}

// Format 1 of the playground has only the best grade.
LabHistory history_of_browser(const json& stored) {
  const bool saw_play = stored.value("sawPlay", false);
  LabHistory past{.last_used = stored_time(stored.at("lastUsed")),
                  .hints = std::max(stored.at("hints").get<int>(), 0),
                  .saw_solution = stored.at("sawSolution").get<bool>() || saw_play,
                  .percent = stored_percent(stored, "best")};
  past.helped_at = past.last_used;
  past.best = past.percent;
  past.is_solved = stored.value("isSolved", stored.value("sawDebrief", false) && !saw_play) || past.best == 100;
  past.was_solved = past.is_solved;
  if (past.is_solved && !past.percent) past.percent = 0;  // with the solution
  return past;
}

LabHistory history_of_file(const json& stored) {
  LabHistory past{.last_used = stored_time(stored.at("last_used")),
                  .hints = std::max(stored.at("hints").get<int>(), 0),
                  .saw_solution = stored.at("saw_solution").get<bool>(),
                  .percent = stored_percent(stored, "percent"),
                  .is_solved = stored.at("solved").get<bool>()};
  const bool is_first_format = stored.value("format", 1) == 1;
  past.helped_at = is_first_format ? past.last_used : stored_time(stored.at("helped_at"));
  past.graded_at = is_first_format ? 0 : stored_time(stored.at("graded_at"));
  past.best = is_first_format ? past.percent : stored_percent(stored, "best");
  past.was_solved = stored.value("was_solved", past.is_solved);
  return past;
}

}  // namespace

Grade grade_of(const TaskResult& task, std::optional<std::int64_t> worked_at) {
  if (task.checks.empty() || task.max_points == 0) return {};
  return {.percent = Outcome{.tasks = {task}}.percent(),
          .is_solved = task.is_solved(),
          .saw_solution = task.saw_solution,
          .worked_at = worked_at};
}

void expire_help(LabHistory& past, std::int64_t now) {
  if (now - past.helped_at <= kSecondsHelpCounts) return;
  past.hints = 0;
  past.saw_solution = false;
}

void note_help(LabHistory& past, int hints, bool saw_solution, std::int64_t now) {
  expire_help(past, now);
  if (hints > past.hints || (saw_solution && !past.saw_solution)) past.helped_at = now;
  past.hints = std::max(past.hints, hints);
  past.saw_solution |= saw_solution;
}

void note_grade(LabHistory& past, const Grade& grade) {
  if (!grade.worked_at) return;
  past.was_solved |= grade.is_solved;
  if (!grade.saw_solution) past.best = std::max(past.best, std::optional(grade.percent));
  if (*grade.worked_at < past.graded_at) return;
  if (grade.saw_solution) {
    past.percent = past.percent.value_or(0);
    past.is_solved |= grade.is_solved;
  } else if (grade.is_handed_in || grade.is_solved || grade.percent > past.percent) {
    past.percent = grade.percent;
    past.is_solved = grade.is_solved;
    past.graded_at = *grade.worked_at;
  }
}

LabHistory merged(const LabHistory& one, const LabHistory& other) {
  const auto rank = [](const LabHistory& past) { return std::tuple(past.graded_at, past.percent, past.is_solved); };
  LabHistory both = rank(one) < rank(other) ? other : one;
  both.last_used = std::max(one.last_used, other.last_used);
  both.hints = std::max(one.hints, other.hints);
  both.saw_solution = one.saw_solution || other.saw_solution;
  both.helped_at = std::max(one.helped_at, other.helped_at);
  both.best = std::max(one.best, other.best);
  both.was_solved = one.was_solved || other.was_solved;
  return both;
}

json history_json(const LabHistory& past) {
  json stored;
  stored["format"] = kHistoryFormat;
  stored["last_used"] = past.last_used;
  stored["hints"] = past.hints;
  stored["saw_solution"] = past.saw_solution;
  stored["solved"] = past.is_solved;
  stored["helped_at"] = past.helped_at;
  stored["graded_at"] = past.graded_at;
  stored["was_solved"] = past.was_solved;
  if (past.percent) stored["percent"] = *past.percent;
  if (past.best) stored["best"] = *past.best;
  return stored;
}

Result<LabHistory> parse_history(const json& stored, const std::string& name) {
  if (const auto known = api::check_format_mark(stored, name, kHistoryFormat); !known) return failure(known.error());
  try {
    return stored.contains("lastUsed") ? history_of_browser(stored) : history_of_file(stored);
  } catch (const json::exception&) {
    return failure(400, "BadRequest", name + " is damaged");
  }
}

}  // namespace kubeloop::lab
