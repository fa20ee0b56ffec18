// Sums up the result of an exam, and reads and writes past-exams.json.
#include "features/labs/learner/past_exams.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "libs/api/codec/format_mark.hpp"
#include "libs/api/time.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::lab {
namespace {

constexpr int kPastExamsFormat = 1;
constexpr const char* kDamagedPastExams = "DamagedPastExams";  // the reason of an error

std::string past_exams_file(const std::string& state_folder) {
  return state_folder + "/past-exams.json";
}

std::unexpected<Status> damaged_past_exams(const std::string& path) {
  return failure(500, kDamagedPastExams, path + " is damaged; your next exam sets it aside, and begins a new list");
}

// In seconds since 1970.
std::int64_t end_of_exam(const PastExam& exam) {
  constexpr std::int64_t kStillRunning = INT64_MAX;
  const auto finished = api::parse_time(exam.finished);
  return finished ? finished->time_since_epoch() / std::chrono::seconds(1) : kStillRunning;
}

std::int64_t start_of_exam(const PastExam& exam) {
  return exam.started != 0 ? exam.started : end_of_exam(exam) - exam.seconds;
}

}  // namespace

void to_json(nlohmann::json& out, const PastExam& exam) {
  out["id"] = exam.id;
  out["finished"] = exam.finished;
  out["seed"] = exam.seed;
  out["seconds"] = exam.seconds;
  out["tasks"] = exam.tasks;
  out["percent"] = exam.percent;
  out["is_passed"] = exam.is_passed;
  out["weakest_domain"] = exam.weakest_domain;
  if (exam.started != 0) out["started"] = exam.started;
}

void from_json(const nlohmann::json& in, PastExam& exam) {
  in.at("id").get_to(exam.id);
  in.at("finished").get_to(exam.finished);
  in.at("seed").get_to(exam.seed);
  exam.seconds = std::max<std::int64_t>(in.at("seconds").get<std::int64_t>(), 0);
  in.at("tasks").get_to(exam.tasks);
  in.at("percent").get_to(exam.percent);
  in.at("is_passed").get_to(exam.is_passed);
  in.at("weakest_domain").get_to(exam.weakest_domain);
  exam.started = in.value("started", std::int64_t{0});
}

bool is_same_sitting(const PastExam& one, const PastExam& other) {
  if (one.id != other.id || one.seed != other.seed) return false;
  if (start_of_exam(one) == start_of_exam(other)) return true;
  if (one.started != 0 && other.started != 0) return false;
  // `seconds` may leave out the grading, and the time after the end. But a learner takes one exam at a time.
  return std::max(start_of_exam(one), start_of_exam(other)) < std::min(end_of_exam(one), end_of_exam(other));
}

PastExam past_exam_of(const Outcome& outcome) {
  PastExam exam{.id = outcome.id,
                .finished = outcome.finished,
                .seed = outcome.seed,
                .seconds = outcome.seconds,
                .tasks = static_cast<int>(outcome.tasks.size()),
                .percent = outcome.percent(),
                .is_passed = outcome.is_passed()};
  std::map<std::string, Outcome> by_domain;
  for (const auto& task : outcome.tasks) {
    if (task.max_points > 0) by_domain[task.domain].tasks.push_back(task);
  }
  int lowest = 100;
  for (const auto& [domain, part] : by_domain) {
    if (part.percent() >= lowest) continue;
    lowest = part.percent();
    exam.weakest_domain = domain;
  }
  return exam;
}

Result<std::vector<PastExam>> load_past_exams(const std::string& state_folder) {
  const std::string path = past_exams_file(state_folder);
  if (!path_exists(path)) return std::vector<PastExam>();
  const auto text = read_user_file(path, {.pipes = Pipes::kRefuse});
  if (!text && text.error().reason() != kNotText) return failure(text.error());
  try {
    const auto file = nlohmann::json::parse(text.value_or(""));
    const auto known = api::check_format_mark(file, path, kPastExamsFormat);
    if (known) return file.at("exams").get<std::vector<PastExam>>();
    if (file.value("format", 0) > kPastExamsFormat) return failure(known.error());
  } catch (const nlohmann::json::exception&) {
    return damaged_past_exams(path);
  }
  return damaged_past_exams(path);
}

Result<std::string> set_damaged_past_exams_aside(const std::string& state_folder) {
  const auto exams = load_past_exams(state_folder);
  if (exams || exams.error().reason() != kDamagedPastExams) return "";
  const std::string path = past_exams_file(state_folder);
  std::string aside = path + ".damaged";
  for (int number = 2; path_exists(aside); ++number) aside = fmt::format("{}.damaged-{}", path, number);
  if (auto renamed = rename_durably(path, aside); !renamed) return failure(renamed.error());
  return aside;
}

Result<void> add_past_exam(const std::string& state_folder, const PastExam& exam) {
  auto exams = load_past_exams(state_folder);
  if (!exams) return failure(exams.error());
  std::erase_if(*exams, [&exam](const PastExam& other) { return is_same_sitting(other, exam); });
  exams->push_back(exam);
  if (exams->size() > kMaxPastExams) exams->erase(exams->begin(), exams->end() - std::ptrdiff_t{kMaxPastExams});
  const nlohmann::json file = {{"format", kPastExamsFormat}, {"exams", *exams}};
  return write_file(past_exams_file(state_folder), file.dump(2) + "\n");
}

}  // namespace kubeloop::lab
