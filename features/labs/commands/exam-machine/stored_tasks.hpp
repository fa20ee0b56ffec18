// The tasks of finished exams as the learner left them. Each is a copy of the directory of its attempt, with the
// daemons stopped. Reopening copies it back to where it was, so the paths in it hold, and the stored one never changes.
#pragma once
#include <cstdint>
#include <string>

#include "features/labs/attempt.hpp"

namespace kubeloop::cli {

inline constexpr std::size_t kExamsWithStoredTasks = 3;  // the latest
inline constexpr std::uintmax_t kMaxStoredTaskMiB = 256;  // for all tasks of one exam

// Stops the attempt, and stores it below `directory`. One that has not begun is stored as such. 413 if that would
// make `directory` larger than kMaxStoredTaskMiB. After an error, nothing of it is stored.
awaitable<Result<void>> store_task(lab::Host host, lab::Attempt attempt, std::string directory);

// Makes a stored task an attempt again, without starting it. If it is reopened already, it stays as it is. `review` is
// the number of the exam's review. 404 when it is not stored, 409 when its cluster's name is in use.
awaitable<Result<lab::Attempt>> restore_task(lab::Host host, simulator::ClusterDirectory stored, lab::TaskResult task,
                                             std::int64_t review);

}  // namespace kubeloop::cli
