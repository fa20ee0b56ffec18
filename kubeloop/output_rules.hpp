// Decides how the output of a command is treated (results/standard_streams.hpp): whether it keeps its bytes, is fitted
// to the terminal, or goes through the pager.
#pragma once
#include "kubeloop/options.hpp"

namespace kubeloop::cli {

// `line` has parsed `arguments`.
void choose_output_rules(const CommandLine& line, const std::vector<std::string>& arguments);

}  // namespace kubeloop::cli
