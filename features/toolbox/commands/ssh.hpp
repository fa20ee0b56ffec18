// The command `kubeloop ssh`.
#pragma once
#include <string>
#include <vector>

namespace kubeloop::cli {

struct SshCommand {
  std::string name;
  std::string node;
  std::vector<std::string> words;  // of the command; empty: a shell
};
// Returns the exit code of the command, or 255 when the node cannot be reached.
int run_ssh(const SshCommand& command);

}  // namespace kubeloop::cli
