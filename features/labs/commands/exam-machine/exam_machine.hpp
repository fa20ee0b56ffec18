// The shell of an exam, or of a lab that works on nodes. It runs on simulated machines in this process, and reaches the
// real one in four ways only: the daemons of the tasks, the mirrors of their directories (folder_mirror.hpp), the
// commands of host_commands.hpp, and the editor of features/toolbox/commands/host_editor.hpp.
#pragma once
#include <string>

#include "features/labs/attempt.hpp"

namespace kubeloop::cli {

// Joins the shell with stdin and stdout until it ends, or the attempt does. Returns its exit code.
awaitable<Result<int>> run_exam_machine(lab::Host host, std::string cluster);

// "task-2" for the cluster "exam-2". That machine has its own home directory, and ssh leads there.
std::string host_of_task(const std::string& cluster);

// Where the home directory of the first prompt is kept during an exam. That of a lab lies with its attempt.
std::string home_of_exam_machine();
// Where it lies in the directory of a stored or reopened task.
inline constexpr const char* kReopenedHome = "exam-home";

}  // namespace kubeloop::cli
