// The commands that are off for the clusters of an exam, because they give a diagnosis that the real exam does not.
#pragma once
#include <string>

namespace kubeloop::cli {

// Says why, and returns true, if `cluster` belongs to a task of an exam.
bool refuses_in_exam(const std::string& cluster);

// Runs a command that asks the cluster `command.name` for a diagnosis.
template <class Command>
int unless_in_exam(int (*run)(const Command&), const Command& command) {
  return refuses_in_exam(command.name) ? 1 : run(command);
}

}  // namespace kubeloop::cli
