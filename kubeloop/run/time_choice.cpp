// Lists the options of `kubeloop run` that take effect in only one kind of time, and compares them with a scenario.
#include "kubeloop/run/time_choice.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenario-runner/language/time_needs.hpp"
#include "scenario-runner/language/workload.hpp"

namespace kubeloop::cli {
namespace {

using simulator::StepTime;
using simulator::TimeNeed;

std::vector<TimeNeed> needs_of_options(const RunCommand& command) {
  using enum StepTime;
  std::vector<TimeNeed> needs;
  const auto add = [&needs](bool is_given, StepTime time, const char* option) {
    if (is_given) needs.push_back({time, option});
  };
  add(command.time == "real", kReal, "--time real");
  add(command.time == "virtual", kVirtual, "--time virtual");
  add(command.keeps_cluster, kReal, "--keep");
  add(!command.on.empty(), kReal, "--name");
  add(!command.store.etcd.servers.empty(), kReal, "--etcd-servers");
  add(!command.faulted_program.empty(), kReal, "--fault-each-write");
  add(command.draws_faults || !command.fault_areas.empty(), kVirtual, "--faults");
  add(command.is_twice, kVirtual, "--twice");
  add(command.shuffle_seed || command.shuffles, kVirtual, "--shuffle");
  add(command.seeds > 0, kVirtual, "--seeds");
  add(!command.speed.empty(), kVirtual, "--speed");
  add(command.is_paused, kVirtual, "--pause");
  add(!command.break_at.empty(), kVirtual, "--break");
  add(command.is_wire, kVirtual, "--wire");
  add(command.has_sqlite, kVirtual, "--sqlite");
  add(command.plays_all_heartbeats, kVirtual, "--all-heartbeats");
  add(!command.shrink_to.empty(), kVirtual, "--shrink");
  return needs;
}

bool has_threshold(const simulator::Scenario& workload) {
  return std::get<simulator::PerfStep>(workload.steps.front().action).operation->threshold > 0;
}

std::string time_conflict_text(const simulator::TimeConflict& conflict) {
  return fmt::format("{} needs {} time, and cannot be used with {}", conflict.second.text(),
                     conflict.second.time_name(), conflict.first.text());
}

}  // namespace

std::string time_conflict(const RunCommand& command) {
  const auto need = simulator::deciding_need(needs_of_options(command));
  return need ? "" : time_conflict_text(need.error());
}

bool needs_real_time(const RunCommand& command) {
  return std::ranges::any_of(needs_of_options(command), &TimeNeed::is_real);
}

std::expected<TimeChoice, std::string> choose_time(const RunCommand& command, const simulator::Scenario& scenario) {
  std::vector<TimeNeed> needs = needs_of_options(command);
  const bool is_time_open = needs.empty();
  std::ranges::move(simulator::time_needs(scenario), std::back_inserter(needs));
  // A workload of scheduler_perf measures its throughput only in real time. Virtual time tests its decisions.
  const bool is_benchmark = command.measures_throughput && simulator::is_perf_workload(scenario);
  if (is_benchmark && is_time_open) needs.push_back({StepTime::kReal, "its measurements"});
  const auto decided = simulator::deciding_need(needs);
  if (!decided) return std::unexpected(scenario.name + ": " + time_conflict_text(decided.error()));
  const std::optional<TimeNeed>& need = *decided;
  if (!need || !need->is_real()) {
    if (!is_benchmark || !has_threshold(scenario)) return TimeChoice();
    return TimeChoice{.note = scenario.name + ": virtual time has no throughput, so its threshold is not checked"};
  }
  return TimeChoice{.is_virtual = false,
                    .note = is_time_open ? scenario.name + " runs in real time, because of " + need->text() : ""};
}

}  // namespace kubeloop::cli
