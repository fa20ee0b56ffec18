// The table of those commands. A line is parsed and written anew, so that the real program reads it as we do.
#include "features/labs/commands/exam-machine/host_commands.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubectl/api_session.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

using kubelet_sim::Words;

struct HostCommand {
  std::string_view name;
  std::size_t most_operands;
  std::string_view flags;  // as kubectl::Flags lists them
};
constexpr HostCommand kHostCommands[] = {
    {"exam task", 1, "shell no-shell reopen ago="},
    {"exam status", 0, "output,o="},
    {"exam flag", 1, ""},
    {"exam answer", 2, ""},
    {"exam finish", 0, "output,o= learner="},
    {"exam review", 1, "ago="},
    {"exam standing", 0, "track= output,o="},
    {"exam stop", 0, "force"},
    {"lab task", 0, "shell"},
    {"lab hint", 0, ""},
    {"lab answer", 2, ""},
    {"lab play", 0, ""},
    {"lab check", 0, "watch output,o="},
    {"lab skip", 0, ""},
    {"lab reset", 0, ""},
    {"lab solution", 0, ""},
    {"lab stop", 0, ""},
    {"explain", 1, "namespace,n= output,o= node= all-filters would-fit"},
    {"capacity", 1, "namespace,n= output,o= max="},
    {"why", 3, "namespace,n= output,o= all-namespaces,A as-group= subresource="},
    {"reach", 2, "namespace,n="},
    {"status", 0, "output,o="},
    {"up", 0, ""},
    {"stop", 0, ""},
};

Words arguments_of_command(const HostCommand& command, const Words& line, const std::string& cluster) {
  const auto names = split(command.name, ' ');
  const kubelet_sim::kubectl::Flags flags(Words(line.begin() + std::ssize(names), line.end()), command.flags);
  if (flags.operands.size() > command.most_operands || !flags.command.empty())
    kubelet_sim::kubectl::give_up("it has too many arguments");
  Words arguments(names.begin(), names.end());
  arguments.insert(arguments.end(), flags.operands.begin(), flags.operands.end());
  for (const auto known : split(command.flags, ' ')) {
    const std::string name(known.substr(0, known.find_first_of(",=")));
    if (!known.ends_with('=') && flags.is_on(name)) arguments.push_back("--" + name);
    for (const auto& value : known.ends_with('=') ? flags.all(name) : Words()) {
      if (value.empty()) kubelet_sim::kubectl::give_up("--" + name + " needs a value");
      arguments.push_back(fmt::format("--{}={}", name, value));
    }
  }
  if (names.size() == 1) arguments.push_back("--name=" + cluster);
  return arguments;
}

}  // namespace

Result<Words> host_arguments(const Words& line, const std::string& cluster) {
  constexpr const char* kWayOut = "For the rest, `exit` leads to your own computer.";
  for (const HostCommand& command : kHostCommands) {
    const auto words = split(command.name, ' ');
    if (line.size() <= words.size() || !std::equal(words.begin(), words.end(), line.begin() + 1)) continue;
    Words arguments;
    const auto refusal =
        kubelet_sim::kubectl::refusal_of([&] { arguments = arguments_of_command(command, line, cluster); });
    if (!refusal) return arguments;
    return failure(
        400, "BadRequest",
        fmt::format("on this machine, `{}` is limited: {}\n{}", command.name, refusal->message, kWayOut));
  }
  std::vector<std::string_view> names{"ssh"};
  for (const HostCommand& command : kHostCommands) names.push_back(command.name);
  return failure(400, "BadRequest",
                 fmt::format("this machine has only these commands: {}.\n{}", fmt::join(names, ", "), kWayOut));
}

}  // namespace kubeloop::cli
