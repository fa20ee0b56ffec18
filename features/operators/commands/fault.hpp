// The command `kubeloop fault`: aims a fault at one client of a running API server, lists the faults, or removes them.
#pragma once
#include <cstdint>
#include <string>

#include "libs/base/command_line.hpp"

namespace kubeloop::cli {

struct FaultCommand {
  std::string name;  // of the cluster
  std::string client;
  std::string kind;
  std::string duration;
  std::string delay;
  std::string resource;
  double rate = 1;
  std::uint64_t events = 0;
  std::uint64_t at_write = 0;
  int pid = 0;
  bool heals = false;
};

void define_fault(CommandLine& line, FaultCommand& command);
int run_fault(const FaultCommand& command);

}  // namespace kubeloop::cli
