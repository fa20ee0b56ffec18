// `kubeloop exam finish`. It fixes the time, grades the tasks, stores the grade, and only then shows it and ends the
// exam. A repeat after an interruption goes on with the time and the grade that are stored.
#include <fmt/format.h>
#include <unistd.h>

#include "clusters/launcher/cluster_health.hpp"
#include "features/labs/commands/exam_state.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "features/labs/commands/settled_grade.hpp"
#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/transcripts/typed_commands.hpp"
#include "features/labs/virtual-time/solution_run.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::int64_t kSecondsToHandIn = 60;

bool is_passing_error(const Status& error) {
  return error.reason() == "AddressInUse" || simulator::is_disk_full(error.message()) ||
         error.message().contains("I/O error");
}

// A task that cannot be graded gets no points and says why, so that the exam can still end. A full disk or another
// command that holds the cluster is an error instead: that passes, and the work must not be thrown away for it.
awaitable<Result<lab::TaskResult>> grade_exam_task(LabCall& call, const Exam& exam, int number,
                                                   WallTime& last_command) {
  const ExamTask& task = exam.tasks[static_cast<std::size_t>(number - 1)];
  lab::TaskResult result{.id = task.id, .title = task.title, .domain = task.domain, .max_points = task.points};
  if (!exam.weights.empty()) result.weight = exam.weights[static_cast<std::size_t>(number - 1)];
  result.digest = lab::digest_of_lab(task.folder);
  if (exam.review) {
    result.seconds = exam.review->seconds[static_cast<std::size_t>(number - 1)];
    result.docs = exam.review->docs[static_cast<std::size_t>(number - 1)];
  }
  auto attempt = attempt_of_task(exam, number);
  if (attempt) {
    if (exam.review && !exam.review->hides_solutions) result.solution = lab::with_plain_ssh(attempt->lab.solution);
    result.task = lab::with_plain_ssh(task_text(*attempt));
    result.debrief = lab::with_plain_ssh(attempt->lab.debrief);
  }
  if (!lab::is_attempt(cluster_of_task(number))) co_return result;
  Result<lab::TaskResult> graded = failure(attempt ? Status() : attempt.error());
  Result<void> revived;  // if that fails, so does the grading
  if (attempt) revived = co_await lab::revive_attempt(call.host, *attempt);
  if (!revived && is_passing_error(revived.error())) co_return failure(revived.error());
  if (attempt) graded = co_await grade_when_settled(call, *attempt, lab::Patience::kForAnyEffect, &last_command);
  if (graded) {
    result.points = graded->points;
    result.checks = graded->checks;
    result.is_api_down = graded->is_api_down;
  } else {
    if (is_passing_error(graded.error())) co_return failure(graded.error());
    if (!revived || graded.error().reason() == lab::kStateLost) result.max_points = 0;  // not the learner's fault
    result.checks.push_back({.sentence = "The task could not be graded.", .detail = graded.error().message()});
  }
  co_return result;
}

void add_transcripts(const Exam& exam, lab::Outcome& outcome) {
  for (int number = 0; auto& task : outcome.tasks) {
    auto attempt = attempt_of_task(exam, ++number);
    if (!attempt || task.solution.empty()) continue;
    attempt->lab.id = task.id;
    task.transcript = lab::shown_solution(attempt->lab, attempt->progress.seed);
  }
}

// The unsolved ones come first.
std::vector<lab::Attempt> attempts_of_exam(const Exam& exam, const lab::Outcome& outcome) {
  std::vector<lab::Attempt> attempts;
  for (const bool is_solved : {false, true}) {
    for (int number = 0; const auto& task : outcome.tasks) {
      ++number;
      if (task.is_solved() != is_solved) continue;
      if (auto attempt = attempt_of_task(exam, number)) attempts.push_back(std::move(*attempt));
    }
  }
  return attempts;
}

awaitable<Result<lab::Outcome>> grade_exam(LabCall& call, Exam exam, std::int64_t handed_in) {
  switch_open_task(exam, 0, handed_in);
  lab::Outcome outcome{.id = "exam-" + exam.track,
                       .title = "Practice exam: " + exam.title,
                       .seed = exam.seed,
                       .pass_percent = exam.pass_percent};
  WallTime last_command{};
  for (int number = 1; number <= std::ssize(exam.tasks); ++number) {
    auto result = co_await grade_exam_task(call, exam, number, last_command);
    if (!result) co_return failure(result.error());
    outcome.tasks.push_back(std::move(*result));
  }
  // After an interruption, the clusters still take commands. The grade includes these, so the time must too.
  const auto worked_until = std::chrono::floor<std::chrono::seconds>(last_command.time_since_epoch()).count();
  if (worked_until > handed_in + 1) {
    call.terminal.line("note: you have worked on after handing in, so the time of your last command counts");
    handed_in = worked_until;
  }
  if (const auto late = handed_in - exam.ends; late > kSecondsToHandIn) outcome.seconds_late = late;
  sign_outcome(call, outcome, exam.started, handed_in);
  co_return outcome;
}

// Returns the stored grade, or else grades the exam and stores that.
awaitable<Result<lab::Outcome>> final_grade(LabCall& call, const Exam& exam, std::int64_t handed_in) {
  const std::string path = file_of_grade(handed_in);
  const auto stored = read_file(path);
  if (!stored) co_return failure(stored.error());
  if (stored->empty()) {
    auto outcome = co_await grade_exam(call, exam, handed_in);
    const auto written = outcome ? write_file(path, to_json_text(*outcome)) : Result<void>();
    if (!written) co_return failure(written.error());
    co_return outcome;
  }
  auto outcome = lab::parse_outcome(*stored);
  if (!outcome || !std::ranges::equal(outcome->tasks, exam.tasks, {}, &lab::TaskResult::id, &ExamTask::id))
    co_return failure(500, "InternalError", path + " is damaged; `kubeloop exam stop --force` ends the exam");
  if (!call.command.learner.empty()) outcome->learner = call.command.learner;
  co_return outcome;
}

}  // namespace

awaitable<Result<int>> exam_finish(LabCall& call) {
  const auto fixed = load_exam() ? fix_time_of_hand_in(seconds_now(call)) : Result<void>();
  if (!fixed) co_return failure(fixed.error());
  const auto lock = co_await lock_exam(call);
  if (!lock) co_return failure(lock.error());
  const auto exam = load_exam();
  if (!path_exists(exam_file())) std::ignore = co_await remove_remains_of_exam(call, ReopenedTasks::kStay);
  if (!exam) co_return failure(exam.error());
  const auto handed_in = time_of_hand_in();
  if (!handed_in) co_return failure(409, "Conflict", "that exam has ended, and another one has just begun");
  auto outcome = co_await final_grade(call, *exam, *handed_in);
  if (!outcome) co_return failure(outcome.error());
  if (isatty(STDERR_FILENO) == 1) call.terminal.line("Preparing the review ...");
  add_transcripts(*exam, *outcome);
  if (auto kept = hand_in(call, *outcome); !kept) co_return failure(kept.error());
  if (auto kept = remember_exam(call, *outcome); !kept) co_return failure(kept.error());
  call.terminal.line("`kubeloop exam review [N]` shows what was wrong, and the solutions, now and later.");
  call.terminal.line("`kubeloop exam task N --reopen` lets you repair a task. `exam standing` shows your progress.");
  std::fflush(stdout);
  co_await keep_tasks(call, attempts_of_exam(*exam, *outcome));
  const auto ended = co_await end_exam(call);
  if (!ended) co_return failure(ended.error());
  co_return outcome->is_passed() ? 0 : kNotPassed;
}

}  // namespace kubeloop::cli
