// Lists the parts of a scenario that take effect in only one kind of time.
#include "scenario-runner/language/time_needs.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenario-runner/language/rules_step.hpp"
#include "scheduler/config/configuration.hpp"

namespace kubeloop::simulator {
namespace {

TimeNeed need_of_fault(StepTime time, const Fault& fault, std::string pointer) {
  return {time, fmt::format("the fault \"{}\"", info_of(fault.kind).name), std::move(pointer)};
}

TimeNeed need_of_step(const Scenario& scenario, std::size_t index) {
  const Step& step = scenario.steps[index];
  const std::string pointer = index < scenario.setup_steps
                                  ? fmt::format("/spec/setup/{}/", index)
                                  : fmt::format("/spec/steps/{}/", index - scenario.setup_steps);
  const auto* fault = std::get_if<FaultStep>(&step.action);
  std::string key = std::holds_alternative<ExecStep>(step.action) ? "exec" : "program";
  if (rule_choice_of(step) != nullptr) key = kRulesStep;
  TimeNeed need = fault != nullptr ? need_of_fault(step.time, fault->fault, pointer + "fault")
                                   : TimeNeed{step.time, "the step \"" + key + "\"", pointer + key};
  need.line = step.line;
  return need;
}

// Such an extender calls the API server, which has no address in virtual time.
bool has_binding_extender(const std::string& config) {
  if (config.empty()) return false;
  const auto parsed = scheduler::parse_configuration(config);
  return parsed && std::ranges::any_of(parsed->extenders, [](const auto& one) { return !one.bindVerb.empty(); });
}

}  // namespace

std::string TimeNeed::text() const {
  return line > 0 ? fmt::format("{} in line {}", part, line) : part;
}

std::vector<TimeNeed> time_needs(const Scenario& scenario) {
  using enum StepTime;
  std::vector<TimeNeed> needs;
  const auto add = [&needs](bool is_there, StepTime time, const char* part, const char* pointer) {
    if (is_there) needs.push_back({time, part, pointer});
  };
  add(!scenario.faults.empty(), kVirtual, "spec.faults", "/spec/faults");
  add(scenario.shuffle_seed.has_value(), kVirtual, "spec.shuffle", "/spec/shuffle");
  add(scenario.horizon.has_value(), kVirtual, "spec.horizon", "/spec/horizon");
  add(scenario.starts_cold, kVirtual, "coldStart", "/spec/cluster/coldStart");
  if (const auto found = scenario.components.find("scheduler"); found != scenario.components.end()) {
    add(!found->second.program.line.empty(), kVirtual, "the scheduler's command",
        "/spec/cluster/components/scheduler/command");
    add(has_binding_extender(found->second.config), kReal, "an extender's bindVerb",
        "/spec/cluster/components/scheduler/config");
  }
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const Fault& fault = scenario.faults[i].fault;
    if (fault.is_of_client) needs.push_back(need_of_fault(kReal, fault, fmt::format("/spec/faults/{}/kind", i)));
  }
  for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
    if (scenario.steps[i].time != kBoth) needs.push_back(need_of_step(scenario, i));
  }
  const StepTime declared = scenario.runs_in_real_time ? kReal : kVirtual;
  add(scenario.runs_in_real_time != scenario.runs_in_virtual_time &&
          std::ranges::count(needs, declared, &TimeNeed::time) == 0,
      declared, "spec.times", "/spec/times");
  return needs;
}

std::expected<std::optional<TimeNeed>, TimeConflict> deciding_need(const std::vector<TimeNeed>& needs) {
  if (needs.empty()) return std::nullopt;
  const TimeNeed& first = needs.front();
  const auto other = std::ranges::find_if(needs, [&first](const TimeNeed& need) { return need.time != first.time; });
  if (other != needs.end()) return std::unexpected(TimeConflict{first, *other});
  return first;
}

}  // namespace kubeloop::simulator
