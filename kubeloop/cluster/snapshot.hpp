// `kubeloop snapshot save|restore FILE`: its options, and the command.
#pragma once
#include <string>

#include "libs/base/command_line.hpp"

namespace kubeloop::cli {

struct SnapshotCommand {
  std::string name;
  std::string file;
  std::string output = "text";
};

void define_snapshot(CommandLine& line, SnapshotCommand& command);
int run_snapshot_save(const SnapshotCommand& command);
int run_snapshot_restore(const SnapshotCommand& command);

}  // namespace kubeloop::cli
