// Decides which commands of the real kubeloop may be typed on the exam machine. None of them takes a path to write, or
// the name of another cluster. Pure.
#pragma once
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::cli {

// The arguments with which the real program does what `line` says for that cluster. 400 for any other command or flag,
// with those that work.
Result<std::vector<std::string>> host_arguments(const std::vector<std::string>& line, const std::string& cluster);

}  // namespace kubeloop::cli
