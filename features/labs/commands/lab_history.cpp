// Keeps the learner's history up to date, and has `kubeloop lab next`, `lab status` and `exam standing`, which read it.
#include "features/labs/commands/lab_history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "features/labs/learner/next_lab.hpp"
#include "features/labs/learner/standing.hpp"
#include "features/labs/own_files.hpp"
#include "kubeloop/run/run.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::cli {
namespace {

// The command that starts the lab or, if it runs, goes on with it.
std::string command_for_lab(const LabCommand& command, const std::string& id) {
  if (lab::is_attempt(lab::kLabPrefix + id)) return "kubeloop lab task " + id;
  std::string line = "kubeloop lab start " + id;
  for (const auto& folder : command.labs) line.append(" --labs ").append(shell_word(folder));
  return line;
}

lab::HistoryStore history_store_at(LabCall& call, std::int64_t now) {
  return {lab::state_folder(), now, [&call](const std::string& problem) { call.terminal.line("warning: " + problem); }};
}

// When the labs of the exam that ends now count as used. A draw goes by the order of these times, so exams that end
// within one second get consecutive seconds.
std::int64_t time_of_ending_exam(const LabCall& call) {
  std::int64_t latest = 0;
  const auto exams = lab::load_past_exams(lab::state_folder()).value_or(std::vector<lab::PastExam>());
  for (const lab::PastExam& exam : exams) {
    const std::int64_t finished = api::parse_time(exam.finished).value_or(WallTime()).time_since_epoch() / 1s;
    latest = std::max(latest + 1, finished);
  }
  return std::max(latest + 1, seconds_now(call));
}

}  // namespace

lab::HistoryStore history_store(LabCall& call) {
  return history_store_at(call, seconds_now(call));
}

void recall_help(LabCall& call, lab::Attempt& attempt) {
  lab::LabHistory help;
  history_store(call).update(attempt.lab.id, [&help](const lab::LabHistory& past) { help = past; });
  attempt.progress.hints = std::min(help.hints, static_cast<int>(attempt.lab.hints.size()));
  if (attempt.progress.hints > 0) {
    call.terminal.line(
        fmt::format("note: you have used hints before. They cost their points for {} days.", lab::kDaysHelpCounts));
  }
  if (help.saw_solution)
    call.terminal.line("note: you have seen the solution. This attempt counts, but its result file will say so.");
}

lab::Outcome with_earlier_solution(LabCall& call, lab::Outcome outcome) {
  if (outcome.pass_percent > 0) return outcome;
  const lab::HistoryStore quiet(lab::state_folder(), seconds_now(call), [](const std::string&) {});
  for (auto& task : outcome.tasks) task.saw_solution |= quiet.find(task.id).value_or(lab::LabHistory()).saw_solution;
  return outcome;
}

void remember_help(LabCall& call, const std::string& cluster, AttemptState state) {
  const auto directory = simulator::ClusterDirectory::of(cluster);
  if (!directory || !cluster.starts_with(lab::kLabPrefix)) return;
  const auto progress = lab::load_progress(*directory);
  if (!progress) return;
  const std::string id = cluster.substr(std::string_view(lab::kLabPrefix).size());
  history_store(call).update(id, [&](lab::LabHistory& past) {
    const bool knows_answers = progress->saw_solution || (progress->saw_play && state == AttemptState::kEnds);
    lab::note_help(past, progress->hints, knows_answers, seconds_now(call));
  });
}

void remember_grades(LabCall& call, const lab::Outcome& outcome) {
  const bool is_exam = outcome.pass_percent > 0;
  const std::int64_t now = is_exam ? time_of_ending_exam(call) : seconds_now(call);
  const lab::HistoryStore store = history_store_at(call, now);
  for (const auto& task : outcome.tasks) {
    store.update(task.id, [&](lab::LabHistory& past) {
      if (is_exam) past.last_used = now;  // so that it is saved even if nothing else has changed
      // This is the latest work, even if the clock has been set back.
      lab::note_grade(past, lab::grade_of(task, std::max(seconds_now(call), past.graded_at)));
    });
  }
}

Result<void> remember_exam(LabCall& call, const lab::Outcome& outcome) {
  const auto damaged = lab::set_damaged_past_exams_aside(lab::state_folder());
  if (!damaged) return failure(damaged.error());
  if (!damaged->empty()) call.terminal.line("warning: your past exams were damaged, and are kept as " + *damaged);
  auto added = lab::add_past_exam(lab::state_folder(), lab::past_exam_of(outcome));
  if (!added) added.error().message() += "\nThe exam has not ended, so that its grade is not lost.";
  return added;
}

const lab::LabInfo* easy_first_lab(std::vector<const lab::LabInfo*> labs) {
  const lab::LabInfo* first = labs.front();
  std::erase_if(labs, [](const auto* one) { return best_percent(one->id) || !lab::missing_program(*one).empty(); });
  if (labs.empty()) return first;
  first = labs.front();
  std::erase_if(labs,
                [first](const auto* one) { return one->level != first->level || one->position != first->position; });
  return std::ranges::min(labs, {}, &lab::LabInfo::minutes);
}

void point_to_own_files(LabCall& call, const std::string& cluster) {
  const auto directory = simulator::ClusterDirectory::of(cluster);
  if (!directory) return;
  const std::string work = directory->file(lab::kWorkDirectory);
  const std::string kept = directory->file(lab::kKeptDirectory);
  if (!lab::is_attempt(cluster) && lab::has_files_below(work)) call.terminal.line("Your own files stay in " + work);
  if (lab::has_files_below(kept)) call.terminal.line("Your files of earlier attempts are in " + kept);
}

awaitable<Result<int>> exam_standing(LabCall& call) {
  const LabCommand& command = call.command;
  auto catalogue = catalogue_of(command);
  if (!catalogue) co_return failure(catalogue.error());
  lab::LearnerRecord record{.labs = history_store(call).of_labs(*catalogue)};
  std::erase_if(catalogue->labs, [](const auto& one) { return !lab::missing_program(one.second).empty(); });
  auto exams = lab::load_past_exams(lab::state_folder());
  if (!exams) call.terminal.line("warning: " + exams.error().message());
  if (exams) record.exams = std::move(*exams);
  const std::string exam = command.track.empty() ? lab::present_exam(*catalogue, record) : command.track;
  if (exam.empty()) co_return failure(404, "NotFound", "no exam has labs; name one with --track");
  if (lab::is_multiple_choice(exam)) {
    auto questions = question_progress(command);
    if (!questions) co_return failure(questions.error());
    record.questions = std::move(*questions);
  }
  const lab::Standing standing = lab::standing_in(*catalogue, exam, record);
  if (command.output == "json") {
    print_json(lab::standing_json(standing));
    co_return 0;
  }
  print_text(lab::standing_text(standing));
  std::fflush(stdout);
  if (!standing.next_lab.empty()) {
    call.terminal.line("\nNext: " + command_for_lab(command, standing.next_lab));
  } else if (!standing.next_domain.empty()) {
    call.terminal.line("\nNext: kubeloop quiz start --track " + exam + " --domain " + standing.next_domain);
  }
  if (command.track.empty()) call.terminal.line("For another exam than " + exam + ", add --track.");
  co_return 0;
}

awaitable<Result<int>> lab_status(LabCall& call) {
  const auto catalogue = catalogue_of(call.command);
  if (!catalogue) co_return failure(catalogue.error());
  std::map<std::string, bool> is_running;  // by the ID of each lab that runs or has a result
  for (const auto& [id, info] : catalogue->labs) {
    if (best_percent(id)) is_running[id] = false;
  }
  for (const auto& cluster : running_labs())
    is_running[cluster.substr(std::string_view(lab::kLabPrefix).size())] = true;
  lab::Table table = {{"ID", "STATE", "BEST"}};
  auto labs = nlohmann::ordered_json::array();
  for (const auto& [id, runs] : is_running) {
    const auto best = best_percent(id);
    table.push_back({id, runs ? "running" : "ended", best ? fmt::format("{}%", *best) : "-"});
    labs.push_back({{"id", id}, {"running", runs}});
    if (best) labs.back()["bestPercent"] = *best;
  }
  if (call.command.output == "json") {
    print_json({{"labs", labs}});
    co_return 0;
  }
  std::string text = labs.empty() ? "" : table_text(table);
  for (const auto& cluster : lab::attempt_names()) {
    if (!lab::is_reopened_task(cluster)) continue;
    text += fmt::format("Task {} of a finished exam is reopened; `kubeloop lab stop --all` ends it too.\n",
                        task_of_cluster(cluster));
  }
  print_text(text.empty() ? "No lab is running, and none has a result yet.\n" : text);
  call.terminal.line(running_labs().empty() ? "\n`kubeloop lab next` suggests a lab."
                                            : "\n`kubeloop lab task ID` continues a running lab.");
  co_return 0;
}

awaitable<Result<int>> lab_next(LabCall& call) {
  const LabCommand& command = call.command;
  auto catalogue = catalogue_of(command);
  if (!catalogue) co_return failure(catalogue.error());
  std::erase_if(catalogue->labs, [](const auto& one) { return !lab::missing_program(one.second).empty(); });
  const lab::History history = history_store(call).of_labs(*catalogue);
  const std::string exam = command.track.empty() ? lab::usual_exam(*catalogue, history) : command.track;
  const auto proposal = lab::propose_lab(*catalogue, exam, history);
  if (!proposal) co_return failure(404, "NotFound", "no labs match");
  const lab::LabInfo& next = catalogue->labs.at(proposal->id);
  const lab::ObjectiveCoverage& objective = proposal->objective;
  if (command.output == "json") {
    nlohmann::ordered_json out = {{"id", next.id},
                                  {"title", next.title},
                                  {"track", exam},
                                  {"domain", objective.domain},
                                  {"objective", objective.key},
                                  {"reason", proposal->reason}};
    if (proposal->percent) out["percent"] = *proposal->percent;
    print_json(out);
    co_return 0;
  }
  print_text(fmt::format("{}: {} ({}, about {} minutes)\n\nExam objective ({}, {}): {}\n{}", next.id, next.title,
                         next.level, next.minutes, exam, objective.domain_title, objective.info.title,
                         proposal->reason));
  std::fflush(stdout);
  call.terminal.line("\nNext: " + command_for_lab(command, next.id));
  if (command.track.empty()) call.terminal.line("For another exam than " + exam + ", add --track.");
  co_return 0;
}

}  // namespace kubeloop::cli
