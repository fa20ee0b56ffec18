// The command `kubeloop balance`. `kubeloop up --apiservers N` runs it as the daemon "balancer".
#pragma once
#include <string>
#include <vector>

#include "libs/base/command_line.hpp"

namespace kubeloop::cli {

struct BalanceCommand {
  std::vector<std::string> servers;
  std::string kubeconfig, address = "127.0.0.1";
  int port = 6443;
};

void define_balance(CommandLine& line, BalanceCommand& command);
int run_balance(const BalanceCommand& command);

}  // namespace kubeloop::cli
