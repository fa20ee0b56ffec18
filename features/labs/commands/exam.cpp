// `kubeloop exam`: several labs against the clock, without hints or checks. A task gets its cluster when it is opened.
// The title and the id of a lab are hints, so only the result shows them.
#include <fmt/format.h>

#include <filesystem>

#include "features/labs/commands/exam_state.hpp"
#include "features/labs/commands/exam_tasks.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "features/labs/learner/coverage.hpp"
#include "features/labs/learner/exam_plan.hpp"

namespace kubeloop::cli {
namespace {

std::string time_left(const LabCall& call, const Exam& exam) {
  if (time_of_hand_in()) return "The exam has been handed in.";
  const auto left = exam.ends - seconds_now(call);
  return left > 0 ? fmt::format("Time left: {}:{:02}.", left / 60, left % 60) : "The time is up.";
}

ExamTask task_of_lab(const lab::LabInfo& one, const lab::Track& track, const std::string& domain_name) {
  const auto domain = track.domains.find(domain_name);  // a teacher may name a lab of another exam
  return {one.id, one.title, domain == track.domains.end() ? "Other" : domain->second.title,
          std::filesystem::absolute(one.folder).string(), one.points};
}

// Starts the cluster of the task if that is needed, and its clock. Returns the exam and the task's attempt.
awaitable<Result<std::pair<Exam, lab::Attempt>>> open_exam_task(LabCall& call, int number) {
  const auto lock = co_await lock_exam(call);
  auto exam = lock ? load_exam(number) : failure(lock.error());
  if (!exam) co_return failure(exam.error());
  if (auto is_open = check_not_handed_in(); !is_open) co_return failure(is_open.error());
  if (seconds_now(call) >= exam->ends)
    co_return failure(403, "Forbidden", "the time is up; `kubeloop exam finish` grades your work");
  auto attempt = attempt_of_task(*exam, number);
  if (!attempt) co_return failure(attempt.error());
  const auto runs = co_await lab::revive_attempt(call.host, *attempt);
  if (!runs) co_return failure(runs.error());
  if (exam->review && exam->review->open_task != number) {
    switch_open_task(*exam, number, seconds_now(call));
    if (const auto saved = save_exam(*exam); !saved)
      call.terminal.line("warning: the time of this task is not recorded: " + saved.error().message());
  }
  co_return std::pair(std::move(*exam), std::move(*attempt));
}

}  // namespace

awaitable<Result<int>> exam_start(LabCall& call) {
  const LabCommand& command = call.command;
  const auto lock = co_await lock_exam(call);
  if (!lock) co_return failure(lock.error());
  if (load_exam())
    co_return failure(409, "Conflict",
                      "an exam is running: `kubeloop exam status` shows it, `kubeloop exam finish` ends it");
  const auto catalogue = catalogue_of(command);
  if (!catalogue) co_return failure(catalogue.error());
  if (command.track.empty()) co_return failure(400, "BadRequest", "--track is not a known exam");
  if (lab::is_multiple_choice(command.track)) call.terminal.line("note: " + lab::quiz_advice(command.track));
  const lab::Track& track = catalogue->tracks.at(command.track);
  const std::uint64_t seed = seed_of(command);
  const auto chosen = choose_tasks(call, *catalogue, seed);
  if (!chosen) co_return failure(chosen.error());
  const auto now = seconds_now(call);
  Exam exam{command.track, track.title, track.pass_percent, seed, now, now + std::int64_t{chosen->minutes} * 60};
  ExamReview review{.seconds = std::vector<std::int64_t>(chosen->tasks.size()),
                    .hides_solutions = command.hides_solutions};
  for (const auto& planned : chosen->tasks) {
    const lab::LabInfo& info = catalogue->labs.at(planned.id);
    exam.tasks.push_back(task_of_lab(info, track, planned.domain));
    review.docs.push_back(lab::documentation_of(info, catalogue->tracks));
  }
  exam.review = std::move(review);
  exam.release = command.release;
  if (command.is_full) exam.weights = lab::task_weights(*catalogue, exam.track, chosen->tasks);
  auto begun = co_await remove_remains_of_exam(call, ReopenedTasks::kEnd);
  if (begun) begun = save_exam(exam);
  if (!begun) co_return failure(begun.error());
  print_text(fmt::format("Practice exam: {} (seed {}). You pass with {} % of the {}.\n{}\n", exam.title, exam.seed,
                         exam.pass_percent, command.is_full ? "weighted score" : "points", chosen->notes));
  co_return co_await exam_status(call);
}

awaitable<Result<int>> exam_status(LabCall& call) {
  const auto exam = load_exam();
  if (!exam) co_return failure(exam.error());
  const auto opened = lab::attempt_names();
  lab::Table table = {{"TASK", "POINTS", "DOMAIN", "STATE"}};
  if (!exam->weights.empty()) table[0].insert(table[0].begin() + 2, "WEIGHT");
  auto tasks = nlohmann::ordered_json::array();
  for (int number = 0; const auto& task : exam->tasks) {
    const std::string state = std::ranges::count(opened, cluster_of_task(++number)) > 0 ? "opened" : "new";
    table.push_back({std::to_string(number), std::to_string(task.points), task.domain,
                     state + (task.is_flagged ? ", flagged" : "")});
    tasks.push_back({{"number", number},
                     {"points", task.points},
                     {"title", fmt::format("Task {}", number)},
                     {"domain", task.domain},
                     {"state", state},
                     {"flagged", task.is_flagged}});
    if (exam->weights.empty()) continue;
    const double weight = exam->weights[static_cast<std::size_t>(number - 1)];
    table.back().insert(table.back().begin() + 2, fmt::format("{:.1f} %", weight));
    tasks.back()["weight"] = weight;
  }
  if (call.command.output == "json") {
    const auto left = time_of_hand_in() ? 0 : std::max<std::int64_t>(0, exam->ends - seconds_now(call));
    print_json({{"track", exam->track}, {"secondsLeft", left}, {"tasks", tasks}});
    co_return 0;
  }
  const char* next = time_of_hand_in() ? "`kubeloop exam finish` shows its result."
                                       : "`kubeloop exam task N` opens a task, `flag N` marks it, `finish` grades all.";
  print_text(fmt::format("{}\n{} {}\n", table_text(table), time_left(call, *exam), next));
  co_return 0;
}

awaitable<Result<int>> exam_task(LabCall& call) {
  if (call.command.reopens) co_return co_await reopen_exam_task(call);
  if (call.command.exams_ago > 0) co_return failure(400, "BadRequest", "--ago needs --reopen");
  const int number = call.command.number;
  auto opened = co_await open_exam_task(call, number);
  if (!opened) co_return failure(opened.error());
  auto& [exam, attempt] = *opened;
  point_to_own_files(call, attempt.directory.name());
  call.offers_shell = !call.command.declines_shell;
  attempt.lab.title += fmt::format(" of {}", exam.tasks.size());
  print_task(call, attempt);
  const std::string next = number < std::ssize(exam.tasks) ? fmt::format("task {}", number + 1) : "finish";
  const std::string advice =
      fmt::format("{} Each task has its own cluster. Next: kubeloop exam {}", time_left(call, exam), next);
  co_return co_await enter(call, attempt, advice);
}

awaitable<Result<int>> exam_flag(LabCall& call) {
  const auto lock = co_await lock_exam(call);
  auto exam = lock ? load_exam(call.command.number) : failure(lock.error());
  if (!exam) co_return failure(exam.error());
  bool& is_flagged = exam->tasks[static_cast<std::size_t>(call.command.number - 1)].is_flagged;
  is_flagged = !is_flagged;
  if (auto saved = save_exam(*exam); !saved) co_return failure(saved.error());
  fmt::print("Task {} is {}flagged.\n", call.command.number, is_flagged ? "" : "no longer ");
  co_return 0;
}

awaitable<Result<int>> exam_stop(LabCall& call) {
  const auto lock = co_await lock_exam(call);
  if (!lock) co_return failure(lock.error());
  if (!path_exists(exam_file())) co_return failure(load_exam().error());
  const auto is_task = [](const std::string& cluster) { return cluster.starts_with(lab::kExamPrefix); };
  if (!call.command.is_forced && std::ranges::any_of(lab::attempt_names(), is_task)) {
    co_return failure(409, "Conflict",
                      "you have opened tasks: `kubeloop exam finish` grades them, and `kubeloop exam stop --force` "
                      "discards them");
  }
  const auto ended = co_await end_exam(call);
  if (!ended) co_return failure(ended.error());
  call.terminal.line("The exam has ended without a grade.");
  co_return 0;
}

}  // namespace kubeloop::cli
