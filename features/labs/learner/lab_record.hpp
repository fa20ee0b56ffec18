// What a learner has done with one lab, and the rules by which help and grades change that. The terminal and the
// playground both follow them. Pure functions; all times are seconds since 1970.
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "features/labs/results/results.hpp"

namespace kubeloop::lab {

inline constexpr int kDaysHelpCounts = 30;  // after the last new help with a lab

struct LabHistory {
  std::int64_t last_used = 0;
  int hints = 0;               // later attempts begin with them
  bool saw_solution = false;   // later attempts count, but their result files say so
  std::optional<int> percent;  // the grade that counts for the standing
  bool is_solved = false;      // at that grading
  std::int64_t helped_at = 0;
  std::int64_t graded_at = 0;  // 0 if a record of format 1 has given the grade
  std::optional<int> best;     // of all attempts without the solution
  bool was_solved = false;     // in any attempt

  bool operator==(const LabHistory&) const = default;
};
using History = std::map<std::string, LabHistory>;  // by the id of the lab

struct Grade {
  int percent = 0;
  bool is_solved = false;
  bool saw_solution = false;  // in this attempt
  bool is_handed_in = true;   // false: the learner has not asked for it, and may be in the middle of the work
  std::optional<std::int64_t> worked_at;  // nothing if the learner has only looked at the lab
};
// A task that was not opened, or could not be graded, gets no `worked_at`.
Grade grade_of(const TaskResult& task, std::optional<std::int64_t> worked_at);

// Forgets the help that was taken more than kDaysHelpCounts ago.
void expire_help(LabHistory& past, std::int64_t now);
// Only help that is new starts those days again.
void note_help(LabHistory& past, int hints, bool saw_solution, std::int64_t now);
// The latest work counts. A grade that was not handed in does not lower an earlier one. An attempt with the solution
// leaves the earlier grade, or else gets 0.
void note_grade(LabHistory& past, const Grade& grade);
// Keeps all help, the best grade and the latest one. The order of the two does not matter.
LabHistory merged(const LabHistory& one, const LabHistory& other);

// A file of lab.history/, or an entry of the playground's note "labs".
inline constexpr int kHistoryFormat = 2;
nlohmann::json history_json(const LabHistory& past);
// Also reads format 1 of both. 400 if it is damaged or has a newer format; the message begins with `name`.
Result<LabHistory> parse_history(const nlohmann::json& stored, const std::string& name);

}  // namespace kubeloop::lab
