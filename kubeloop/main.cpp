// The program `kubeloop`: parses the options (options.cpp) and runs a command (commands.hpp).
#include <algorithm>
#include <string_view>

#include "kubeloop/options.hpp"

int main(int argc, char** argv) {
  using namespace kubeloop::cli;
  if (argc > 1 && std::string_view(argv[1]) == kCompleteWord) {
    return print_candidates(std::vector<std::string>(argv + 2, argv + argc));
  }
  kubeloop::CommandLine line("kubeloop: a Kubernetes control plane in miniature");
  Commands commands;
  define_commands(line, commands);
  // The parser must not see the command of `ssh`: it would read "[ -f x ]" as a list.
  char** end = argv + argc;
  char** dashes = argc > 1 && std::string_view(argv[1]) == "ssh" ? std::find(argv, end, std::string_view("--")) : end;
  if (auto code = line.parse(static_cast<int>(dashes - argv), argv)) return *code;
  if (dashes != end) commands.ssh.words.insert(commands.ssh.words.end(), dashes + 1, end);
  if (line.has_command("up")) return run_up(commands.up);
  if (line.has_command("down")) return run_down(commands.down);
  if (line.has_command("status")) return run_status(commands.status);
  if (line.has_command("repair")) return run_repair(commands.repair);
  if (line.has_command("lab") || line.has_command("exam")) return run_lab_command(line, commands.lab);
  if (line.has_command("run")) return run_run(commands.run);
  if (line.has_command("import")) return run_import(commands.import);
  if (line.has_command("sched record")) return run_sched_record(commands.sched);
  if (line.has_command("sched diff")) return run_sched_diff(commands.sched);
  if (line.has_command("check")) return run_check(commands.check);
  if (line.has_command("reach")) return run_reach(commands.reach);
  if (line.has_command("why")) return run_why(commands.why);
  if (line.has_command("explain") || line.has_command("capacity")) return run_explain(commands.explain);
  if (line.has_command("ssh")) return run_ssh(commands.ssh);
  if (line.has_command("lint")) return run_lint(commands.lint);
  if (line.has_command("logs")) return run_logs(commands.logs);
  if (line.has_command("completion")) return run_completion(commands.completion);
  return run_flow(commands.flow);
}
