// `kubeloop run --fault-each-write`. EachWriteRuns in kubeloop/command_features.hpp describes these functions.
#pragma once
#include "kubeloop/run/run.hpp"

namespace kubeloop::cli {

void define_each_write(CommandLine& command, RunCommand& run);
int run_each_write(const RunCommand& command, const std::vector<SelectedRun>& runs, const ReportFiles& reports,
                   Terminal& terminal);

}  // namespace kubeloop::cli
