// The result of a lab or an exam, and its forms: text for the terminal, HTML, and JSON with a checksum.
// Pure functions.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/base/text_table.hpp"

namespace kubeloop::lab {

struct CheckResult {
  std::string name;
  bool holds = false, is_constraint = false;
  std::string sentence, detail;  // what is wrong, and what was found; `detail` may be empty
  // It has not been judged. Then a constraint holds, and any other check does not. Files do not have this.
  bool is_pending = false;
  int cost = 0;  // of a broken constraint; 0: all points
  bool operator==(const CheckResult&) const = default;
};

struct TaskResult {
  std::string id, title, domain;  // `domain`: only in an exam
  double points = 0;
  int max_points = 0, hints = 0, hint_cost = 0;
  bool saw_solution = false;
  std::vector<CheckResult> checks;  // none: the task was never opened
  std::string task, debrief;        // only in an exam
  bool is_api_down = false;         // so no object could be looked at; files do not have this
  std::string digest;               // of the lab (lab_contents.hpp); "" in the results of earlier releases
  double weight = 0;                // its percentage of the score of a full exam; 0: its points count
  // Only in an exam; each may be missing.
  std::optional<std::int64_t> seconds;  // for which the task was open
  std::string solution, docs;           // the lab's solution.sh; the URL of a page that helps
  std::string transcript;               // the solution as the review shows it

  bool is_solved() const;
  bool is_void() const;  // a constraint without a cost is broken
  int constraint_cost() const;
};

inline constexpr const char* kNoName = "anonymous";  // the learner of a result that was written without a name

struct Outcome {
  std::string id, title;  // of the lab, or "exam-ckad"
  std::string learner, finished;
  std::uint64_t seed = 0;
  std::int64_t seconds = 0, seconds_late = 0;
  int pass_percent = 0;  // 0: this is a lab
  std::vector<TaskResult> tasks;
  std::string release;  // of kubeloop: "0.1.0 (commit 74e0bea)"; "" in the results of earlier releases

  int percent() const;
  bool is_passed() const;
  bool saw_solution() const;
};

// How a result names this program.
std::string release_in_results();
std::string points_text(int points);  // "1 point"
// The name of a check that holds, else what is wrong.
std::string check_line(const CheckResult& check);
// A text of a lab without the empty lines around it, and with one newline at its end.
std::string paragraph(std::string text);
struct Hint;
// The first `taken` hints, with their costs.
std::string hints_text(const std::vector<Hint>& hints, int taken);
// A line for each check, and one with the points. While a check fails, the constraints that hold share a line.
std::string to_text(const TaskResult& task, bool has_color);
std::string to_text(const Outcome& outcome, bool has_color);
// Parts of that text of an exam: the verdict with the points by task and domain, and one task. `number` counts from 1.
std::string summary_text(const Outcome& exam);
std::string review_text(const Outcome& exam, std::size_t number, bool has_color);
// A self-contained page. That of an exam begins with the summary.
std::string to_html(const Outcome& outcome);
std::string to_json_text(const Outcome& outcome);
// 400 when the text is no result, or its checksum is wrong.
Result<Outcome> parse_outcome(const std::string& text);

using Table = TextTable;

}  // namespace kubeloop::lab
