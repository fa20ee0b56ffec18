// `kubeloop exam`: several labs against the clock, without hints or checks. A task gets its cluster when it is opened.
// The title and the id of a lab are hints, so only the result shows them.
#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/moved_state.hpp"
#include "features/labs/commands/exam-machine/exam_machine.hpp"
#include "features/labs/commands/exam_tasks.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/learner/coverage.hpp"
#include "features/labs/learner/exam_plan.hpp"
#include "features/labs/transcripts/typed_commands.hpp"
#include "features/labs/virtual-time/solution_run.hpp"
#include "libs/api/codec/format_mark.hpp"

namespace kubeloop::cli {
namespace {

// Format 2 adds the weights, and format 3 the review.
constexpr int kExamFormat = 3;
constexpr std::int64_t kSecondsToHandIn = 60;
constexpr Duration kTimeToRestart = 10s;  // for an API server whose manifest was changed at the last moment

struct ExamTask {
  std::string id, title, domain, folder;
  int points = 0;
  bool is_flagged = false;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ExamTask, id, title, domain, folder, points, is_flagged)

// What the result needs to tell the learner more than their points.
struct ExamReview {
  std::vector<std::int64_t> seconds;  // for each task, how long it has been the open one, up to `opened_at`
  std::vector<std::string> docs;      // for each task
  int open_task = 0;                  // from 1; 0: none
  std::int64_t opened_at = 0;
  bool hides_solutions = false;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ExamReview, seconds, docs, open_task, opened_at, hides_solutions)

// The contents of exam.json. Times are seconds since 1970.
struct Exam {
  std::string track, title;
  int pass_percent = 0;
  std::uint64_t seed = 0;
  std::int64_t started = 0, ends = 0;
  std::vector<ExamTask> tasks;
  std::vector<double> weights;  // of a full exam: for each task, its percentage of the score
  std::optional<KubernetesRelease> release;  // for the labs that name none
  std::optional<ExamReview> review;          // none if the exam was begun in format 1 or 2
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Exam, track, title, pass_percent, seed, started, ends, tasks)

Result<void> save_exam(const Exam& exam) {
  std::error_code ignored;
  std::filesystem::create_directories(lab::state_folder(), ignored);
  nlohmann::json file = exam;
  file["format"] = kExamFormat;
  if (exam.review) file["review"] = *exam.review;
  if (!exam.weights.empty()) file["weights"] = exam.weights;
  if (exam.release) file["kubernetesVersion"] = exam.release->text();
  return simulator::write_file(exam_file(), file.dump(2) + "\n");
}

// It must have a task with that number.
Result<Exam> load_exam(int number = 1) {
  const auto text = simulator::read_file(exam_file());
  if (!text) {
    return failure(404, "NotFound",
                   "no exam is running; start one with `kubeloop exam start --track ckad`\n"
                   "`kubeloop exam review` shows a finished one");
  }
  try {
    const auto file = nlohmann::json::parse(*text);
    if (auto known = api::check_format_mark(file, exam_file(), kExamFormat); !known) return failure(known.error());
    Exam exam = file;
    for (ExamTask& task : exam.tasks) task.folder = simulator::in_present_state_directory(task.folder);
    exam.weights = file.value("weights", std::vector<double>());
    if (!exam.weights.empty()) exam.weights.resize(exam.tasks.size());
    if (file.contains("review")) {
      exam.review = file.at("review").get<ExamReview>();
      exam.review->seconds.resize(exam.tasks.size());
      exam.review->docs.resize(exam.tasks.size());
    }
    if (const auto release = parse_release(file.value("kubernetesVersion", ""))) exam.release = *release;
    if (number >= 1 && number <= std::ssize(exam.tasks)) return exam;
    return failure(400, "BadRequest", fmt::format("the exam has tasks 1 to {}", exam.tasks.size()));
  } catch (const nlohmann::json::exception&) {
    return failure(500, "InternalError", exam_file() + " is damaged; `kubeloop exam start` begins a new exam");
  }
}

std::string time_left(const LabCall& call, const Exam& exam) {
  const auto left = exam.ends - seconds_now(call);
  return left > 0 ? fmt::format("Time left: {}:{:02}.", left / 60, left % 60) : "The time is up.";
}

// Adds the time since the last call to the task that was open, and makes `number` the open one; 0: none.
void switch_open_task(Exam& exam, int number, std::int64_t now) {
  if (!exam.review) return;
  ExamReview& review = *exam.review;
  if (review.open_task >= 1 && review.open_task <= std::ssize(review.seconds) && now > review.opened_at)
    review.seconds[static_cast<std::size_t>(review.open_task - 1)] += now - review.opened_at;
  review.open_task = number;
  review.opened_at = now;
}

// Reads the exam again, because another terminal may have changed or ended it while the task's cluster started.
void start_clock_of_task(LabCall& call, int number) {
  auto exam = load_exam(number);
  if (!exam || !exam->review || exam->review->open_task == number) return;
  switch_open_task(*exam, number, seconds_now(call));
  if (const auto saved = save_exam(*exam); !saved)
    call.terminal.line("warning: the time of this task is not recorded: " + saved.error().message());
}

enum class ReopenedTasks : std::uint8_t { kEnd, kStay };

awaitable<Result<void>> end_exam_clusters(LabCall& call, ReopenedTasks reopened = ReopenedTasks::kEnd) {
  for (const auto& cluster : lab::attempt_names()) {
    if (!cluster.starts_with(lab::kExamPrefix)) continue;
    if (reopened == ReopenedTasks::kStay && lab::is_reopened_task(cluster)) continue;
    const auto ended = co_await lab::end_attempt(call.host, cluster);
    if (!ended) co_return ended;
    point_to_own_files(call, cluster);
  }
  std::error_code ignored;
  std::filesystem::remove_all(home_of_exam_machine(), ignored);
  co_return Result<void>();
}

awaitable<Result<void>> end_exam(LabCall& call) {
  if (lab::attempt_in_environment().starts_with(lab::kExamPrefix)) print_way_back(call);
  // The exam ends before its clusters do. Otherwise an interruption would leave one whose solved tasks are gone.
  std::fflush(stdout);
  std::filesystem::remove(exam_file());
  auto ended = sync_path(lab::state_folder());
  if (ended) ended = co_await end_exam_clusters(call);
  co_return ended;
}

// Begun, or only planned. `number` counts from 1.
Result<lab::Attempt> attempt_of_task(const Exam& exam, int number) {
  const std::string cluster = cluster_of_task(number);
  if (lab::is_attempt(cluster)) return lab::load_attempt(cluster);
  auto attempt = lab::plan_attempt(cluster, exam.tasks[static_cast<std::size_t>(number - 1)].folder,
                                   exam.seed + static_cast<std::uint64_t>(number));
  if (attempt) attempt->lab.choose_release(exam.release);
  return attempt;
}

bool is_passing_error(const Status& error) {
  return error.reason() == "AddressInUse" || simulator::is_disk_full(error.message()) ||
         error.message().contains("I/O error");
}

// A task that cannot be graded gets no points and says why, so that the exam can still end. A full disk or another
// command that holds the cluster is an error instead: that passes, and the work must not be thrown away for it.
awaitable<Result<lab::TaskResult>> grade_exam_task(LabCall& call, const Exam& exam, int number) {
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
  const Instant deadline = call.host.env.clock.now() + kTimeToRestart;
  const lab::GoesOn waits = [&call, deadline](const lab::TaskResult& now, Instant) {
    return now.is_api_down && call.host.env.clock.now() < deadline;
  };
  if (attempt) graded = co_await lab::grade(call.host, *attempt, waits);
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

ExamTask task_of_lab(const lab::LabInfo& one, const lab::Track& track, const std::string& domain_name) {
  const auto domain = track.domains.find(domain_name);  // a teacher may name a lab of another exam
  return {one.id, one.title, domain == track.domains.end() ? "Other" : domain->second.title,
          std::filesystem::absolute(one.folder).string(), one.points};
}

}  // namespace

std::string exam_file() {
  return lab::state_folder() + "/exam.json";
}

std::string cluster_of_task(int number) {
  return lab::kExamPrefix + std::to_string(number);
}

std::string task_of_cluster(const std::string& cluster) {
  return cluster.substr(std::string_view(lab::kExamPrefix).size());
}

awaitable<Result<int>> exam_start(LabCall& call) {
  const LabCommand& command = call.command;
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
  auto begun = co_await end_exam_clusters(call);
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
    const auto left = std::max<std::int64_t>(0, exam->ends - seconds_now(call));
    print_json({{"track", exam->track}, {"secondsLeft", left}, {"tasks", tasks}});
    co_return 0;
  }
  print_text(fmt::format("{}\n{} `kubeloop exam task N` opens a task, `flag N` marks it, `finish` grades all.\n",
                         table_text(table), time_left(call, *exam)));
  co_return 0;
}

awaitable<Result<int>> exam_task(LabCall& call) {
  if (call.command.reopens) co_return co_await reopen_exam_task(call);
  if (call.command.exams_ago > 0) co_return failure(400, "BadRequest", "--ago needs --reopen");
  const int number = call.command.number;
  const auto exam = load_exam(number);
  if (!exam) co_return failure(exam.error());
  if (seconds_now(call) >= exam->ends)
    co_return failure(403, "Forbidden", "the time is up; `kubeloop exam finish` grades your work");
  auto attempt = attempt_of_task(*exam, number);
  if (!attempt) co_return failure(attempt.error());
  const auto runs = co_await lab::revive_attempt(call.host, *attempt);
  if (!runs) co_return failure(runs.error());
  start_clock_of_task(call, number);
  point_to_own_files(call, attempt->directory.name());
  call.offers_shell = !call.command.declines_shell;
  attempt->lab.title += fmt::format(" of {}", exam->tasks.size());
  print_task(call, *attempt);
  const std::string next = number < std::ssize(exam->tasks) ? fmt::format("task {}", number + 1) : "finish";
  const std::string advice =
      fmt::format("{} Each task has its own cluster. Next: kubeloop exam {}", time_left(call, *exam), next);
  co_return co_await enter(call, *attempt, advice);
}

awaitable<Result<int>> exam_flag(LabCall& call) {
  auto exam = load_exam(call.command.number);
  if (!exam) co_return failure(exam.error());
  bool& is_flagged = exam->tasks[static_cast<std::size_t>(call.command.number - 1)].is_flagged;
  is_flagged = !is_flagged;
  if (auto saved = save_exam(*exam); !saved) co_return failure(saved.error());
  fmt::print("Task {} is {}flagged.\n", call.command.number, is_flagged ? "" : "no longer ");
  co_return 0;
}

awaitable<Result<int>> exam_stop(LabCall& call) {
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

awaitable<Result<int>> exam_finish(LabCall& call) {
  auto exam = load_exam();
  if (!path_exists(exam_file()))
    std::ignore = co_await end_exam_clusters(call, ReopenedTasks::kStay);  // left by an interruption
  if (!exam) co_return failure(exam.error());
  switch_open_task(*exam, 0, seconds_now(call));
  const auto late = seconds_now(call) - exam->ends;
  lab::Outcome outcome{.id = "exam-" + exam->track,
                       .title = "Practice exam: " + exam->title,
                       .seed = exam->seed,
                       .seconds_late = late > kSecondsToHandIn ? late : 0,
                       .pass_percent = exam->pass_percent};
  for (int number = 1; number <= std::ssize(exam->tasks); ++number) {
    auto result = co_await grade_exam_task(call, *exam, number);
    if (!result) co_return failure(result.error());
    outcome.tasks.push_back(std::move(*result));
  }
  if (isatty(STDERR_FILENO) == 1) call.terminal.line("Preparing the review ...");
  add_transcripts(*exam, outcome);
  if (auto kept = hand_in(call, outcome, exam->started); !kept) co_return failure(kept.error());
  if (auto kept = remember_exam(call, outcome); !kept) co_return failure(kept.error());
  call.terminal.line("`kubeloop exam review [N]` shows what was wrong, and the solutions, now and later.");
  call.terminal.line("`kubeloop exam task N --reopen` lets you repair a task. `exam standing` shows your progress.");
  std::fflush(stdout);
  co_await keep_tasks(call, attempts_of_exam(*exam, outcome));
  const auto ended = co_await end_exam(call);
  if (!ended) co_return failure(ended.error());
  co_return outcome.is_passed() ? 0 : kNotPassed;
}

}  // namespace kubeloop::cli
