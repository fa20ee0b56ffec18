// The running exam as it is stored, from `exam start` until its end. Once `exam finish` has been typed, the exam is
// handed in: a file whose name has that time exists, and gets the grade as soon as there is one.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "features/labs/commands/lab_commands.hpp"

namespace kubeloop::cli {

struct ExamTask {
  std::string id, title, domain, folder;
  int points = 0;
  bool is_flagged = false;
};

// What the result needs to tell the learner more than their points.
struct ExamReview {
  std::vector<std::int64_t> seconds;  // for each task, how long it has been the open one, up to `opened_at`
  std::vector<std::string> docs;      // for each task
  int open_task = 0;                  // from 1; 0: none
  std::int64_t opened_at = 0;
  bool hides_solutions = false;
};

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

Result<void> save_exam(const Exam& exam);
// Returns the running exam. 404 if there is none, 400 if it has no task with that number.
Result<Exam> load_exam(int number = 1);
// Waits until no other command changes the exam, and keeps those out for as long as the result lives.
awaitable<Result<simulator::DirectoryLock>> lock_exam(LabCall& call);

// Adds the time since the last call to the task that was open, and makes `number` the open one. 0 means none.
void switch_open_task(Exam& exam, int number, std::int64_t now);
// Returns the attempt of a task, which is only planned if the task was never opened. `number` counts from 1.
Result<lab::Attempt> attempt_of_task(const Exam& exam, int number);

// Returns when the exam was handed in, if it was.
std::optional<std::int64_t> time_of_hand_in();
// Hands the exam in at `now`, unless that has happened. It writes no data, so it also works on a full disk.
Result<void> fix_time_of_hand_in(std::int64_t now);
// 409 if the exam was handed in.
Result<void> check_not_handed_in();
// Returns the file for the grade of the exam that was handed in at that time. It is empty, or has a result.
std::string file_of_grade(std::int64_t handed_in);

enum class ReopenedTasks : std::uint8_t { kEnd, kStay };
// Ends the clusters of an exam that has ended, and removes its files.
awaitable<Result<void>> remove_remains_of_exam(LabCall& call, ReopenedTasks reopened);
// Ends the running exam, and then does that.
awaitable<Result<void>> end_exam(LabCall& call);

}  // namespace kubeloop::cli
