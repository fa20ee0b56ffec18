// The command `kubeloop envtest`, and what the program does when it is started through one of the links that this
// command makes.
#pragma once
#include <optional>
#include <string>

#include "libs/base/command_line.hpp"
#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::cli {

struct EnvtestCommand {
  std::string with, folder;
  std::string reports;
  std::optional<KubernetesRelease> release;
};

void define_envtest(CommandLine& line, EnvtestCommand& command);
int run_envtest(const EnvtestCommand& command);

// Acts as etcd, kube-apiserver or a missing kubectl, and returns the exit code. Nothing under any other name.
std::optional<int> run_stand_in(int argc, char** argv);

}  // namespace kubeloop::cli
