// Defines the options of `kubeloop ssh`, and registers it.
#include "features/toolbox/commands/register.hpp"

#include <algorithm>

#include "features/toolbox/commands/kubeadm_upgrade.hpp"
#include "features/toolbox/commands/ssh.hpp"
#include "kubeloop/cluster_choice.hpp"

namespace kubeloop::cli {
namespace {

CommandRunner define_ssh(CommandLine& line) {
  const auto ssh = std::make_shared<SshCommand>();
  auto command = line.add_command("ssh", "open a shell on a simulated node, with systemctl, journalctl and crictl");
  command.set_examples("kubeloop ssh node-1 -- systemctl status kubelet");
  command.add("NODE", ssh->node, "name of the node").required();
  command.add("COMMAND", ssh->words, "after --: run this instead of a shell, and exit with its code")
      .named("COMMAND...");
  add_asked_cluster(command, ssh->name);
  return [ssh](const CommandLine& parsed, const std::vector<std::string>& arguments) -> std::optional<int> {
    if (!parsed.has_command("ssh")) return std::nullopt;
    if (!parsed.has_option("--name")) ssh->name = cluster_to_ask();
    // The parser has not seen these.
    if (const auto dashes = std::ranges::find(arguments, "--"); dashes != arguments.end())
      ssh->words.insert(ssh->words.end(), dashes + 1, arguments.end());
    return run_ssh(*ssh);
  };
}

}  // namespace

void register_toolbox_commands(CommandFeatures& features) {
  features.commands.push_back({"export", define_ssh});
  features.output_rules.push_back({.command = "ssh", .is_verbatim = true, .is_data = true});
  features.kubeadm =
      KubeadmUpgrades{.describe_unfinished = describe_unfinished_upgrade, .upgrade = change_release_with_kubeadm};
}

}  // namespace kubeloop::cli
