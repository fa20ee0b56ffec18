// Writes the results of labs and exams for people and for programs, and reads them back for the table of a class.
#include "features/labs/results/results.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>

#include "features/labs/lab.hpp"
#include "features/labs/results/prose.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/api/codec/json_file.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/version.hpp"

namespace kubeloop::lab {

void to_json(nlohmann::json& out, const CheckResult& check) {
  out = {{"name", check.name},
         {"holds", check.holds},
         {"is_constraint", check.is_constraint},
         {"sentence", check.sentence},
         {"detail", check.detail}};
  if (check.cost > 0) out["cost"] = check.cost;
}

void from_json(const nlohmann::json& in, CheckResult& check) {
  in.at("name").get_to(check.name);
  in.at("holds").get_to(check.holds);
  in.at("is_constraint").get_to(check.is_constraint);
  in.at("sentence").get_to(check.sentence);
  in.at("detail").get_to(check.detail);
  check.cost = std::clamp(in.value("cost", 0), 0, kMaxCheckPoints);
}

// The checksum covers every member, so a result of format 1 must get no new one when it is written again.
void to_json(nlohmann::json& out, const TaskResult& task) {
  out = {{"id", task.id},
         {"title", task.title},
         {"domain", task.domain},
         {"points", task.points},
         {"max_points", task.max_points},
         {"hints", task.hints},
         {"hint_cost", task.hint_cost},
         {"saw_solution", task.saw_solution},
         {"checks", task.checks}};
  if (!task.task.empty()) out.update({{"task", task.task}, {"debrief", task.debrief}});
  if (!task.digest.empty()) out["digest"] = task.digest;
  if (task.weight > 0) out["weight"] = task.weight;
  if (task.seconds) out["seconds"] = *task.seconds;
  if (!task.solution.empty()) out["solution"] = task.solution;
  if (!task.transcript.empty()) out["transcript"] = task.transcript;
  if (!task.docs.empty()) out["docs"] = task.docs;
}

void from_json(const nlohmann::json& in, TaskResult& task) {
  in.at("id").get_to(task.id);
  in.at("title").get_to(task.title);
  in.at("domain").get_to(task.domain);
  in.at("points").get_to(task.points);
  in.at("max_points").get_to(task.max_points);
  in.at("hints").get_to(task.hints);
  in.at("hint_cost").get_to(task.hint_cost);
  in.at("saw_solution").get_to(task.saw_solution);
  in.at("checks").get_to(task.checks);
  task.task = in.value("task", "");
  task.debrief = in.value("debrief", "");
  task.digest = in.value("digest", "");
  task.weight = in.value("weight", 0.0);
  if (in.contains("seconds")) task.seconds = in.at("seconds").get<std::int64_t>();
  task.solution = in.value("solution", "");
  task.transcript = in.value("transcript", "");
  task.docs = in.value("docs", "");
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Outcome, id, title, learner, finished, seed, seconds, seconds_late, pass_percent,
                                   tasks)

namespace {

// Format 2 adds the texts of tasks; format 3 the release, digests and weights; format 4 the costs of constraints;
// format 5 the times, solutions and pages of tasks; format 6 their transcripts.
constexpr int kResultFormat = 6;

constexpr std::string_view kResultStyle = R"(
:root { color-scheme: light dark; --good: #1f9254; --bad: #d9423a; --quiet: #7b8190 }
body { font: 16px/1.5 system-ui, sans-serif; max-width: 48rem; margin: 2rem auto; padding: 0 1rem }
h1 { margin-bottom: 0 } h2 { font-size: 1.1rem; margin: 0 } small { color: var(--quiet); display: block }
section { border: 1px solid #8884; border-radius: 8px; padding: 1rem; margin: 1rem 0; overflow-wrap: anywhere }
progress { appearance: none; width: 100%; height: 1.5rem; border: 1px solid var(--quiet); background: none }
::-webkit-progress-bar { background: none } ::-webkit-progress-value { background: var(--good) }
::-moz-progress-bar { background: var(--good) } ul { padding-left: 1.4rem; margin: .5rem 0 }
.holds::marker { content: "✓  "; color: var(--good) } .fails::marker { content: "✗  "; color: var(--bad) }
.pending::marker { content: "?  "; color: var(--quiet) } summary { cursor: pointer; margin-top: .5rem }
pre { white-space: pre-wrap; font-size: .85rem } li p { margin: 0 } code { background: #8882; font-size: .85rem }
details h3 { font-size: 1rem; margin: .75rem 0 0 } details > p { margin: .5rem 0 }
table { margin: 1rem 0 } th, td { text-align: left; padding-right: 1.5rem } th { color: var(--quiet) }
)";

std::string dump_safely(const nlohmann::json& value, int indent) {
  return value.dump(indent, ' ', false, nlohmann::json::error_handler_t::replace);
}

// The oldest one that has all its members, so that the checksum of an earlier release's result comes out the same.
int format_of_result(const Outcome& outcome) {
  const auto has_review = [](const TaskResult& one) {
    return one.seconds || !one.solution.empty() || !one.docs.empty();
  };
  if (!std::ranges::all_of(outcome.tasks, [](const TaskResult& one) { return one.transcript.empty(); })) return 6;
  if (std::ranges::any_of(outcome.tasks, has_review)) return 5;
  if (std::ranges::any_of(outcome.tasks, [](const TaskResult& one) { return one.constraint_cost() > 0; })) return 4;
  if (!outcome.release.empty()) return 3;
  return std::ranges::any_of(outcome.tasks, [](const TaskResult& one) { return !one.task.empty(); }) ? 2 : 1;
}

nlohmann::json with_checksum(const Outcome& outcome) {
  nlohmann::json document = outcome;
  if (!outcome.release.empty()) document["release"] = outcome.release;
  document["format"] = format_of_result(outcome);
  document["percent"] = outcome.percent();
  const std::string sum = crypto::sha256_hex(dump_safely(document, -1));
  document["checksum"] = "sha256:" + sum;
  return document;
}

std::string painted(std::string_view text, int color, bool has_color) {
  return has_color ? fmt::format("\x1b[{}m{}\x1b[0m", color, printable(text)) : printable(text);
}

std::string html_details(std::string_view heading, const std::string& html) {
  return fmt::format("<details open><summary>{}</summary>{}</details>\n", heading, html);
}

// The first row is the heading.
std::string html_of_table(const Table& table) {
  std::string html = "<table>";
  for (const auto& row : table) {
    html += "<tr>";
    for (const auto& cell : row)
      html += fmt::format("<{0}>{1}</{0}>", &row == table.data() ? "th" : "td", html_text(cell));
    html += "</tr>\n";
  }
  return html + "</table>\n";
}

const std::string& solution_in_review(const TaskResult& task) {
  return task.transcript.empty() ? task.solution : task.transcript;
}

// What follows the checks of a task.
std::string html_review(const TaskResult& task) {
  std::string html;
  if (!task.solution.empty())
    html += html_details("Solution", "<pre>" + html_text(paragraph(solution_in_review(task))) + "</pre>");
  if (!task.debrief.empty()) html += html_details("Debrief", prose_html(task.debrief));
  if (task.docs.starts_with("https://") && !task.docs.contains('"'))
    html += fmt::format("<p>Documentation: <a href=\"{0}\" target=\"_blank\">{0}</a></p>\n", html_text(task.docs));
  return html;
}

// Indented, after an empty line; "" for an empty text.
std::string quoted_block(const std::string& text) {
  if (text.empty()) return "";
  std::string block = "\n";
  const std::string lines = printable(paragraph(text));
  for (auto line : split(lines, '\n')) block += concatenated({before_any("    ", line), line, "\n"});
  return block;
}

std::string points_line(const TaskResult& task) {
  std::string line = fmt::format("{:g} of {} points", task.points, task.max_points);
  if (task.checks.empty()) return line + ": the task was not opened";
  if (task.is_void()) return line + ": a broken constraint sets the score to zero";
  if (task.hints > 0)
    line += fmt::format(" ({} deducted for {})", task.hint_cost, task.hints == 1 ? "a hint" : "hints");
  return line + (task.saw_solution ? "; the solution was shown" : "");
}

std::string minutes_and_seconds(std::int64_t seconds) {
  return fmt::format("{} min {} s", seconds / 60, seconds % 60);
}

// "" if it is not known, or the task was not opened.
std::string time_of_task(const TaskResult& task) {
  return task.seconds && !task.checks.empty() ? minutes_and_seconds(*task.seconds) : "";
}

// What follows the points of a task.
std::string text_review(const TaskResult& task) {
  std::string text;
  if (const std::string time = time_of_task(task); !time.empty()) text += "Time taken: " + time + "\n";
  if (!task.solution.empty()) text += "\nA solution:" + quoted_block(solution_in_review(task));
  text += task.debrief.empty() ? "\n" : quoted_block(task.debrief);
  if (!task.docs.empty()) text += "Documentation: " + printable_line(task.docs) + "\n\n";
  return text;
}

Table table_of_tasks(const Outcome& outcome) {
  Table table = {{"TASK", "LAB", "POINTS", "TIME"}};
  for (const auto& task : outcome.tasks) {
    const std::string time = time_of_task(task);
    table.push_back({std::to_string(table.size()), task.id, fmt::format("{:g} of {}", task.points, task.max_points),
                     time.empty() ? "-" : time});
  }
  return table;
}

std::string verdict_line(const Outcome& outcome) {
  const std::string line = fmt::format("{} % in {}", outcome.percent(), minutes_and_seconds(outcome.seconds));
  if (outcome.pass_percent == 0) return line;
  if (outcome.seconds_late > 0)
    return fmt::format("{}: not passed, handed in {} min late", line, outcome.seconds_late / 60);
  return fmt::format("{}: {}passed (pass mark: {} %)", line, outcome.is_passed() ? "" : "not ", outcome.pass_percent);
}

// A task without max_points could not be graded, and does not count.
int weighted_percent(const std::vector<TaskResult>& tasks) {
  constexpr double kRoundingError = 1e-9;
  double earned = 0, all = 0;
  for (const auto& task : tasks) {
    if (task.max_points <= 0) continue;
    earned += task.weight * task.points / task.max_points;
    all += task.weight;
  }
  const double percent = all > 0 ? 100 * earned / all + kRoundingError : 0;
  return percent > 0 ? static_cast<int>(std::min(percent, 100.0)) : 0;
}

bool has_weights(const std::vector<TaskResult>& tasks) {
  return std::ranges::any_of(tasks, [](const TaskResult& task) { return task.weight > 0; });
}

Table table_of_domains(const Outcome& outcome) {
  std::map<std::string, Outcome> by_domain;
  for (const auto& task : outcome.tasks) by_domain[task.domain].tasks.push_back(task);
  Table table = {{"DOMAIN", "TASKS", "RESULT"}};
  if (has_weights(outcome.tasks)) table.back().emplace_back("WEIGHT");
  for (const auto& [domain, part] : by_domain) {
    table.push_back({domain, std::to_string(part.tasks.size()), fmt::format("{} %", part.percent())});
    double weight = 0;
    for (const auto& task : part.tasks) weight += task.weight;
    if (weight > 0) table.back().push_back(fmt::format("{:.0f} %", weight));
  }
  return table;
}

}  // namespace

bool TaskResult::is_solved() const {
  return !checks.empty() && std::ranges::all_of(checks, &CheckResult::holds);
}

bool TaskResult::is_void() const {
  return std::ranges::any_of(
      checks, [](const CheckResult& check) { return check.is_constraint && !check.holds && check.cost == 0; });
}

int TaskResult::constraint_cost() const {
  int sum = 0;
  for (const CheckResult& check : checks) sum += check.cost;
  return sum;
}

int Outcome::percent() const {
  if (has_weights(tasks)) return weighted_percent(tasks);
  double tenths = 0, all = 0;
  for (const auto& task : tasks) {
    tenths += std::round(task.points * 10);
    all += task.max_points;
  }
  return all > 0 ? static_cast<int>(std::clamp(tenths * 10 / all, 0.0, 100.0)) : 0;
}

bool Outcome::is_passed() const {
  return pass_percent == 0 ? std::ranges::all_of(tasks, &TaskResult::is_solved)
                           : seconds_late == 0 && percent() >= pass_percent;
}

bool Outcome::saw_solution() const {
  return std::ranges::any_of(tasks, &TaskResult::saw_solution);
}

std::string release_in_results() {
  return fmt::format("{} (commit {})", release_version(), release_commit());
}

std::string points_text(int points) {
  return fmt::format("{} point{}", points, points == 1 ? "" : "s");
}

std::string hints_text(const std::vector<Hint>& hints, int taken) {
  std::string text;
  for (int number = 1; number <= taken; ++number) {
    const Hint& hint = hints[static_cast<std::size_t>(number - 1)];
    text += fmt::format("Hint {} of {}: {} ({})\n{}\n", number, hints.size(), hint.title, points_text(hint.cost),
                        paragraph(hint.text));
  }
  return text;
}

std::string check_line(const CheckResult& check) {
  if (check.cost > 0) return fmt::format("Constraint: {} (costs {})", check.sentence, points_text(check.cost));
  return (check.is_constraint ? "Constraint: " : "") + (check.holds ? check.name : check.sentence);
}

std::string paragraph(std::string text) {
  while (!text.empty() && is_space(text.back())) text.pop_back();
  return text.erase(0, text.find_first_not_of('\n')) + "\n";
}

std::string to_text(const TaskResult& task, bool has_color) {
  constexpr int kGreen = 32, kRed = 31, kYellow = 33, kDim = 2;
  std::string text;
  const auto is_kept = [](const CheckResult& one) { return one.is_constraint && one.holds && !one.is_pending; };
  const auto kept = std::ranges::count_if(task.checks, is_kept);
  const bool counts_kept = kept > 1 && !task.is_solved();
  for (const auto& check : task.checks) {
    if (counts_kept && is_kept(check)) continue;
    const char* mark = check.holds ? " ✓ " : " ✗ ";
    const int color = check.holds ? kGreen : kRed;
    text +=
        painted((check.is_pending ? " ? " : mark) + check_line(check), check.is_pending ? kYellow : color, has_color) +
        "\n";
    if (!check.detail.empty()) text += painted("   (" + check.detail + ")", kDim, has_color) + "\n";
  }
  if (counts_kept) text += painted(fmt::format(" ✓ {} constraints hold", kept), kGreen, has_color) + "\n";
  if (task.is_api_down) text += "The API server is not responding, so no objects could be checked.\n";
  return text + points_line(task) + "\n";
}

std::string to_text(const Outcome& outcome, bool has_color) {
  if (outcome.pass_percent == 0) return to_text(outcome.tasks.at(0), has_color);
  // The review fills many screens. A pager shows its start and a terminal its end, so both have the verdict.
  std::string text = summary_text(outcome);
  for (std::size_t number = 1; number <= outcome.tasks.size(); ++number)
    text += review_text(outcome, number, has_color);
  return text + verdict_line(outcome) + "\n";
}

std::string summary_text(const Outcome& exam) {
  return fmt::format("{}\n\n{}\n{}\n", verdict_line(exam), table_text(table_of_tasks(exam)),
                     table_text(table_of_domains(exam)));
}

std::string review_text(const Outcome& exam, std::size_t number, bool has_color) {
  const TaskResult& task = exam.tasks.at(number - 1);
  return fmt::format("Task {}: {} ({})\n{}{}{}", number, printable_line(task.title), printable_line(task.id),
                     quoted_block(task.task), to_text(task, has_color), text_review(task));
}

std::string to_html(const Outcome& outcome) {
  std::string page = fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" "
      "content=\"width=device-width\">\n"
      "<title>{0}</title><style>{1}</style>\n<h1>{0}</h1><small>{2}, {3}, seed {4}</small>\n<p><b>{5}</b><progress "
      "max=\"100\" value=\"{6}\"></progress></p>\n",
      html_text(outcome.title), kResultStyle, html_text(outcome.learner), html_text(outcome.finished), outcome.seed,
      verdict_line(outcome), outcome.percent());
  const bool is_exam = outcome.pass_percent > 0;
  if (is_exam) page += html_of_table(table_of_domains(outcome)) + html_of_table(table_of_tasks(outcome));
  for (int number = 0; const auto& task : outcome.tasks) {
    const std::string time = time_of_task(task);
    page += fmt::format("<section><h2>{}</h2><small>{}{}{}{}</small>{}<ul>\n", html_text(task.title),
                        is_exam ? fmt::format("Task {}: ", ++number) : "", html_text(task.id),
                        task.domain.empty() ? "" : ", " + html_text(task.domain), time.empty() ? "" : ", " + time,
                        task.task.empty() ? "" : html_details("Task", prose_html(task.task)));
    for (const auto& check : task.checks) {
      const char* state = check.holds ? "holds" : "fails";
      page += fmt::format("<li class=\"{}\">{}<small>{}</small></li>\n", check.is_pending ? "pending" : state,
                          html_text(check_line(check)), html_text(check.detail));
    }
    page += "</ul><b>" + points_line(task) + "</b>" + html_review(task) + "</section>\n";
  }
  return page + "</html>\n";
}

std::string to_json_text(const Outcome& outcome) {
  return dump_safely(with_checksum(outcome), 2) + "\n";
}

Result<Outcome> parse_outcome(const std::string& text) {
  const std::string refusal = "not a lab or exam result file";
  const auto parsed = api::parse_json_file(text);
  if (!parsed) return failure(400, "BadRequest", refusal + ": " + parsed.error().message());
  try {
    const nlohmann::json& document = *parsed;
    if (auto known = api::check_format_mark(document, "it", kResultFormat); !known) return failure(known.error());
    auto outcome = document.get<Outcome>();
    outcome.release = document.value("release", "");
    if (with_checksum(outcome) == document) return outcome;
    return failure(400, "BadRequest", "its checksum is wrong: the file was changed");
  } catch (const nlohmann::json::exception&) {
    return failure(400, "BadRequest", refusal);
  }
}

}  // namespace kubeloop::lab
