// Registers `kubeloop ui`, and the pages of `kubeloop run`.
#include "features/web/commands/register.hpp"

#include "features/web/commands/ui.hpp"
#include "features/web/report/html.hpp"
#include "kubeloop/cluster_choice.hpp"

namespace kubeloop::cli {
namespace {

CommandRunner define_ui_command(CommandLine& line) {
  const auto command = std::make_shared<UiCommand>();
  define_ui(line, *command);
  return [command](const CommandLine& parsed, const std::vector<std::string>& /*arguments*/) -> std::optional<int> {
    if (!parsed.has_command("ui")) return std::nullopt;
    const auto server = server_to_ask(parsed, command->name);
    if (!server) return Terminal().fail(server.error());
    command->name = *server;
    return run_ui(*command);
  };
}

}  // namespace

void register_web_commands(CommandFeatures& features) {
  features.commands.push_back({"run", define_ui_command});
  features.pages = RunPages{
      .define_options = add_page_options,
      .html_of = [](const std::vector<simulator::RunReport>& reports) { return simulator::to_html(reports); },
      .serve_recording = serve_recording,
      .serve_live = serve_running_scenario};
}

}  // namespace kubeloop::cli
