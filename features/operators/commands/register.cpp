// Registers the commands that test an operator.
#include "features/operators/commands/register.hpp"

#include "features/operators/commands/each_write.hpp"
#include "features/operators/commands/envtest.hpp"
#include "features/operators/commands/fault.hpp"
#include "kubeloop/cluster_choice.hpp"

namespace kubeloop::cli {
namespace {

CommandRunner define_operator_commands(CommandLine& line) {
  const auto envtest = std::make_shared<EnvtestCommand>();
  const auto fault = std::make_shared<FaultCommand>();
  line.begin_group("Test an operator");
  define_envtest(line, *envtest);
  define_fault(line, *fault);
  return [=](const CommandLine& parsed, const std::vector<std::string>& /*arguments*/) -> std::optional<int> {
    if (parsed.has_command("envtest")) return run_envtest(*envtest);
    if (!parsed.has_command("fault")) return std::nullopt;
    const auto server = server_to_ask(parsed, fault->name);
    if (!server) return Terminal().fail(server.error());
    fault->name = *server;
    return unless_in_exam(run_fault, *fault);
  };
}

std::vector<std::string> complete_components(const OpenValue& value) {
  if (value.option != "--with") return {};
  return {"controllers", "kubelets", "scheduler"};
}

}  // namespace

void register_operators_commands(CommandFeatures& features) {
  features.commands.push_back({"export", define_operator_commands});
  features.output_rules.push_back({.command = "envtest", .is_data = true});
  features.completions.push_back(complete_components);
  features.run_under_other_name = run_stand_in;
  features.each_write = EachWriteRuns{.define_options = define_each_write, .run = run_each_write};
}

}  // namespace kubeloop::cli
