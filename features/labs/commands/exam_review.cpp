// Stores the result of each exam as exam.reviews/NUMBER.json, and has `kubeloop exam review`, which shows one.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "features/labs/commands/lab_commands.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

constexpr std::size_t kMaxReviews = 50;  // beyond it, the oldest is deleted

std::string folder_of_reviews() {
  return lab::state_folder() + "/exam.reviews";
}

std::string file_of_review(std::int64_t number) {
  return fmt::format("{}/{}.json", folder_of_reviews(), number);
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

bool is_same_sitting(const lab::Outcome& one, const lab::Outcome& other) {
  const auto start = [](const lab::Outcome& exam) {
    return api::parse_time(exam.finished).value_or(WallTime()) - std::chrono::seconds(exam.seconds);
  };
  return one.id == other.id && one.seed == other.seed && start(one) == start(other) &&
         std::ranges::equal(one.tasks, other.tasks, {}, &lab::TaskResult::id, &lab::TaskResult::id);
}

}  // namespace

Result<void> keep_review(const lab::Outcome& exam) {
  const auto numbers = numbers_of_reviews();
  const std::int64_t newest = numbers.empty() ? 0 : numbers.front();
  const auto last = read_review(newest);
  const bool is_repeated = last && is_same_sitting(*last, exam);
  std::error_code ignored;  // writing will fail
  std::filesystem::create_directories(folder_of_reviews(), ignored);
  auto written = write_file(file_of_review(is_repeated ? newest : newest + 1), to_json_text(exam));
  if (!written) written.error().message() += "\nThe exam has not ended, so that its review is not lost.";
  for (std::size_t i = kMaxReviews - 1; written && !is_repeated && i < numbers.size(); ++i)
    std::filesystem::remove(file_of_review(numbers[i]), ignored);
  return written;
}

awaitable<Result<int>> exam_review(LabCall& call) {
  const LabCommand& command = call.command;
  if (path_exists(lab::state_folder() + "/exam.json"))
    co_return failure(403, "Forbidden", "an exam shows no solutions; `kubeloop exam finish` ends it");
  const auto numbers = numbers_of_reviews();
  if (numbers.empty()) co_return failure(404, "NotFound", "no review is stored yet; `kubeloop exam finish` stores one");
  if (command.exams_ago >= std::ssize(numbers))
    co_return failure(404, "NotFound", fmt::format("the oldest stored review is --ago {}", numbers.size() - 1));
  const auto exam = read_review(numbers[static_cast<std::size_t>(command.exams_ago)]);
  if (!exam) co_return failure(exam.error());
  if (command.number > std::ssize(exam->tasks))
    co_return failure(400, "BadRequest", fmt::format("that exam has tasks 1 to {}", exam->tasks.size()));
  if (command.number > 0 && (command.output == "json" || !command.reports.empty()))
    co_return failure(400, "BadRequest", "a report or JSON has the whole exam; leave out the number of the task");
  if (command.output == "json") {
    fmt::print("{}", to_json_text(*exam));
  } else if (command.reports.empty()) {
    const lab::Outcome shown = fitted_to_screen(*exam);
    print_text(fmt::format("{} (seed {}), finished {}\n\n", exam->title, exam->seed, exam->finished));
    fmt::print("{}", command.number > 0
                         ? lab::review_text(shown, static_cast<std::size_t>(command.number), call.has_color)
                         : lab::to_text(shown, call.has_color));
  }
  if (auto written = write_outcome_reports(call, *exam); !written) co_return failure(written.error());
  co_return 0;
}

}  // namespace kubeloop::cli
