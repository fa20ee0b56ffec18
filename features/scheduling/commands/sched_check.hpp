// `kubeloop sched check`: looks for a history in which a scheduler breaks a rule.
#pragma once
#include "features/scheduling/commands/scheduling_commands.hpp"

namespace kubeloop::cli {

struct SchedCheckCommand {
  std::string scheduler, config, folder = "sched-failures", format = "text";
  std::vector<std::string> scheduler_names, skipped, without, manifests, reports;
  std::uint64_t seed = 1;
  int cases = 0, first_case = 1, workers = 0;
  Duration time{}, patience{};  // zero: the default
  Duration scheduler_timeout = std::chrono::seconds(30);
  bool fails_on_known_bugs = false;
  std::optional<KubernetesRelease> release;
};

void define_sched_check(CommandLine& parent, SchedCheckCommand& check);
// Returns 4 when a rule is broken, or that cannot be told.
int run_sched_check(const SchedCheckCommand& command);

}  // namespace kubeloop::cli
