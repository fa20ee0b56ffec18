// Reads, writes, locks and removes exam.json and exam.finished-SECONDS.json.
#include "features/labs/commands/exam_state.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <set>

#include "clusters/launcher/moved_state.hpp"
#include "features/labs/commands/exam-machine/exam_machine.hpp"
#include "features/labs/commands/lab_history.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::cli {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ExamTask, id, title, domain, folder, points, is_flagged)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ExamReview, seconds, docs, open_task, opened_at, hides_solutions)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Exam, track, title, pass_percent, seed, started, ends, tasks)

namespace {

// Format 2 adds the weights, and format 3 the review.
constexpr int kExamFormat = 3;
constexpr std::string_view kGradeFilePrefix = "exam.finished-";
constexpr Duration kExamLockPause = 20ms, kUnannouncedLockWait = 2s;

// There are several only if two commands have begun at once.
std::set<std::int64_t> times_of_hand_in() {
  std::set<std::int64_t> times;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(lab::state_folder(), ignored)) {
    const std::string name = entry.path().stem();
    if (!name.starts_with(kGradeFilePrefix)) continue;
    if (const auto time = parse_number<std::int64_t>(name.substr(kGradeFilePrefix.size()))) times.insert(*time);
  }
  return times;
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

Result<Exam> load_exam(int number) {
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

awaitable<Result<simulator::DirectoryLock>> lock_exam(LabCall& call) {
  const auto directory = simulator::ClusterDirectory::at("exam", folder_of_reviews());
  std::error_code error;
  std::filesystem::create_directories(directory.path(), error);
  if (error) co_return failure(500, "InternalError", directory.path() + ": " + error.message());
  for (Duration waited{};; waited += kExamLockPause) {
    auto lock = simulator::DirectoryLock::acquire(directory);
    if (lock || lock.error().reason() != "AddressInUse") co_return lock;
    if (waited == kUnannouncedLockWait) call.terminal.line("Waiting for another `kubeloop exam` command to end ...");
    co_await sleep_for(call.host.env, kExamLockPause);
  }
}

void switch_open_task(Exam& exam, int number, std::int64_t now) {
  if (!exam.review) return;
  ExamReview& review = *exam.review;
  if (review.open_task >= 1 && review.open_task <= std::ssize(review.seconds) && now > review.opened_at)
    review.seconds[static_cast<std::size_t>(review.open_task - 1)] += now - review.opened_at;
  review.open_task = number;
  review.opened_at = now;
}

Result<lab::Attempt> attempt_of_task(const Exam& exam, int number) {
  const std::string cluster = cluster_of_task(number);
  if (lab::is_attempt(cluster)) return lab::load_attempt(cluster);
  auto attempt = lab::plan_attempt(cluster, exam.tasks[static_cast<std::size_t>(number - 1)].folder,
                                   exam.seed + static_cast<std::uint64_t>(number));
  if (attempt) attempt->lab.choose_release(exam.release);
  return attempt;
}

std::optional<std::int64_t> time_of_hand_in() {
  const auto times = times_of_hand_in();
  return times.empty() ? std::nullopt : std::optional(*times.begin());
}

Result<void> fix_time_of_hand_in(std::int64_t now) {
  if (time_of_hand_in()) return {};
  const std::string path = file_of_grade(now);
  const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (file < 0) return failure(500, "InternalError", path + ": " + std::strerror(errno));
  close(file);
  return sync_path(lab::state_folder());
}

Result<void> check_not_handed_in() {
  if (!time_of_hand_in()) return {};
  return failure(409, "Conflict", "the exam has been handed in; `kubeloop exam finish` stores and shows its result");
}

std::string file_of_grade(std::int64_t handed_in) {
  return fmt::format("{}/{}{}.json", lab::state_folder(), kGradeFilePrefix, handed_in);
}

awaitable<Result<void>> remove_remains_of_exam(LabCall& call, ReopenedTasks reopened) {
  for (const auto& cluster : lab::attempt_names()) {
    if (!cluster.starts_with(lab::kExamPrefix)) continue;
    if (reopened == ReopenedTasks::kStay && lab::is_reopened_task(cluster)) continue;
    const auto ended = co_await lab::end_attempt(call.host, cluster);
    if (!ended) co_return ended;
    point_to_own_files(call, cluster);
  }
  std::error_code ignored;
  std::filesystem::remove_all(home_of_exam_machine(), ignored);
  for (const std::int64_t time : times_of_hand_in()) std::filesystem::remove(file_of_grade(time), ignored);
  co_return Result<void>();
}

awaitable<Result<void>> end_exam(LabCall& call) {
  if (lab::attempt_in_environment().starts_with(lab::kExamPrefix)) print_way_back(call);
  // The exam ends before its clusters do. Otherwise an interruption would leave one whose solved tasks are gone.
  std::fflush(stdout);
  std::filesystem::remove(exam_file());
  auto ended = sync_path(lab::state_folder());
  if (ended) ended = co_await remove_remains_of_exam(call, ReopenedTasks::kEnd);
  co_return ended;
}

}  // namespace kubeloop::cli
