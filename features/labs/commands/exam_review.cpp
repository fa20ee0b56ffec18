// Stores the result of each exam as exam.reviews/NUMBER.json, and its tasks in NUMBER.tasks/ beside that. Has
// `kubeloop exam review` and `exam task --reopen`, which read them.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "features/labs/commands/exam-machine/stored_tasks.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/learner/past_exams.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

std::string file_of_review(std::int64_t number) {
  return fmt::format("{}/{}.json", folder_of_reviews(), number);
}

std::string folder_of_tasks(std::int64_t number) {
  return fmt::format("{}/{}.tasks", folder_of_reviews(), number);
}

// The newest comes first.
std::vector<std::int64_t> numbers_of_reviews() {
  std::vector<std::int64_t> numbers;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder_of_reviews(), ignored)) {
    const auto number = parse_number<std::uint32_t>(entry.path().stem().string());
    if (number && entry.path().extension() == ".json") numbers.push_back(*number);
  }
  std::ranges::sort(numbers, std::greater());
  return numbers;
}

Result<lab::Outcome> read_review(std::int64_t number) {
  const auto text = read_file(file_of_review(number));
  if (!text) return failure(text.error());
  auto exam = lab::parse_outcome(*text);
  if (!exam) return failure(500, "InternalError", file_of_review(number) + ": " + exam.error().message());
  return exam;
}

bool is_handed_in_again(const lab::Outcome& one, const lab::Outcome& other) {
  return lab::is_same_sitting(lab::past_exam_of(one), lab::past_exam_of(other)) &&
         std::ranges::equal(one.tasks, other.tasks, {}, &lab::TaskResult::id, &lab::TaskResult::id);
}

simulator::ClusterDirectory stored_task(std::int64_t review, int number) {
  const std::string name = cluster_of_task(number);
  return simulator::ClusterDirectory::at(name, folder_of_tasks(review) + "/" + name);
}

struct ChosenReview {
  std::int64_t number = 0;
  lab::Outcome exam;
};

// It has the task that the command names.
Result<ChosenReview> chosen_review(const LabCommand& command) {
  if (path_exists(exam_file()))
    return failure(403, "Forbidden", "an exam shows no solutions; `kubeloop exam finish` ends it");
  const auto numbers = numbers_of_reviews();
  if (numbers.empty()) return failure(404, "NotFound", "no review is stored yet; `kubeloop exam finish` stores one");
  if (command.exams_ago >= std::ssize(numbers))
    return failure(404, "NotFound", fmt::format("the oldest stored review is --ago {}", numbers.size() - 1));
  const std::int64_t number = numbers[static_cast<std::size_t>(command.exams_ago)];
  auto exam = read_review(number);
  if (!exam) return failure(exam.error());
  if (command.number < (command.reopens ? 1 : 0) || command.number > std::ssize(exam->tasks))
    return failure(400, "BadRequest", fmt::format("that exam has tasks 1 to {}", exam->tasks.size()));
  return ChosenReview{number, std::move(*exam)};
}

}  // namespace

std::string folder_of_reviews() {
  return lab::state_folder() + "/exam.reviews";
}

Result<void> keep_review(const lab::Outcome& exam) {
  const auto numbers = numbers_of_reviews();
  const std::int64_t newest = numbers.empty() ? 0 : numbers.front();
  const auto last = read_review(newest);
  const bool is_repeated = last && is_handed_in_again(*last, exam);
  std::error_code ignored;  // writing will fail
  std::filesystem::create_directories(folder_of_reviews(), ignored);
  auto written = write_file(file_of_review(is_repeated ? newest : newest + 1), to_json_text(exam));
  if (!written) written.error().message() += "\nThe exam has not ended, so that its review is not lost.";
  for (std::size_t i = lab::kMaxReviews - 1; written && !is_repeated && i < numbers.size(); ++i)
    std::filesystem::remove(file_of_review(numbers[i]), ignored);
  return written;
}

awaitable<void> keep_tasks(LabCall& call, std::vector<lab::Attempt> tasks) {
  auto numbers = numbers_of_reviews();
  if (numbers.empty()) co_return;
  numbers.resize(std::min(numbers.size(), kExamsWithStoredTasks));
  std::vector<std::filesystem::path> outdated;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder_of_reviews(), ignored)) {
    const auto number = parse_number<std::uint32_t>(entry.path().stem().string());
    if (number && entry.path().extension() == ".tasks" && std::ranges::count(numbers, std::int64_t{*number}) == 0)
      outdated.push_back(entry.path());
  }
  for (const auto& path : outdated) std::filesystem::remove_all(path, ignored);
  for (const lab::Attempt& task : tasks) {
    const auto stored = co_await store_task(call.host, task, folder_of_tasks(numbers.front()));
    if (!stored) call.terminal.line("warning: " + task.lab.id + " cannot be reopened: " + stored.error().message());
  }
}

awaitable<Result<int>> reopen_exam_task(LabCall& call) {
  const auto review = chosen_review(call.command);
  if (!review) co_return failure(review.error());
  const lab::TaskResult& task = review->exam.tasks[static_cast<std::size_t>(call.command.number - 1)];
  const auto stored = stored_task(review->number, call.command.number);
  auto attempt = co_await restore_task(call.host, stored, task, review->number);
  if (!attempt) co_return failure(attempt.error());
  attempt->lab.title += ": " + task.title;
  call.offers_shell = !call.command.declines_shell;
  co_return co_await lab_task(call, *attempt);
}

awaitable<Result<int>> exam_review(LabCall& call) {
  const LabCommand& command = call.command;
  const auto review = chosen_review(command);
  if (!review) co_return failure(review.error());
  const lab::Outcome& exam = review->exam;
  if (command.number > 0 && (command.output == "json" || !command.reports.empty()))
    co_return failure(400, "BadRequest", "a report or JSON has the whole exam; leave out the number of the task");
  if (command.output == "json") {
    fmt::print("{}", to_json_text(exam));
  } else if (command.reports.empty()) {
    const lab::Outcome shown = fitted_to_screen(exam);
    print_text(fmt::format("{} (seed {}), finished {}\n\n", exam.title, exam.seed, exam.finished));
    fmt::print("{}", command.number > 0
                         ? lab::review_text(shown, static_cast<std::size_t>(command.number), call.has_color)
                         : lab::to_text(shown, call.has_color));
  }
  if (const auto stored = stored_task(review->number, command.number);
      path_exists(stored.path()) && !lab::is_reopened_task(stored.name())) {
    const std::string ago = command.exams_ago > 0 ? fmt::format(" --ago {}", command.exams_ago) : "";
    print_text(fmt::format("\nRepair it as you left it: kubeloop exam task {} --reopen{}\n", command.number, ago));
  }
  const bool is_whole_text = command.number == 0 && command.output != "json" && command.reports.empty();
  if (is_whole_text && command.exams_ago == 0 && path_exists(folder_of_tasks(review->number)))
    call.terminal.line("\n`kubeloop exam task N --reopen` lets you repair a task. Grades and standing do not change.");
  if (auto written = write_outcome_reports(call, exam); !written) co_return failure(written.error());
  co_return 0;
}

}  // namespace kubeloop::cli
