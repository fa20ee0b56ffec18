// The programs of containers, by name. programs.inc has a row for each, and the toolbox adds its own.
#pragma once
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {

// For the Kernel.
extern const Programs kAllPrograms;
// A program that only certain images have, such as stress or agnhost. Null for other names.
CommandFunction find_image_program(std::string_view name);

// programs.inc explains the members.
struct ProgramRow {
  std::string_view names;
  CommandFunction command = nullptr;
  const char* options = nullptr;
  CommandFunction image_program = nullptr;
};
// Each member that is not null replaces what these names had. The texts must live as long as the process, and no
// simulated program may run yet.
void add_program_row(const ProgramRow& row);

// What the toolbox knows about programs that have no row. All members are null in a build without it.
struct ToolboxPrograms {
  // Returns the exit code; nothing, without any effect, if the line starts another program.
  using TryCommand = std::optional<int>(Shell& shell, const Words& line);

  TryCommand* play_component = nullptr;  // of the control plane
  TryCommand* play_network_addon = nullptr;
  TryCommand* play_interpreter = nullptr;
  decltype(Programs::next_words) next_words = nullptr;
  decltype(Programs::find_tls) find_tls = nullptr;  // of the control plane
  // The stand-in for a file of the internet, or else a list of the similar files that have one.
  std::expected<std::string, std::string> (*download)(Shell& shell, const std::string& url) = nullptr;
  // Whether a node can have that package. It says why not, or what stands in for it.
  bool (*provides_package)(Shell& shell, const std::string& name) = nullptr;
};
ToolboxPrograms& toolbox_programs();
// Fails, and says that this build lacks the toolbox.
Command refuse_without_toolbox;

// packages.cpp
Command play_install;
// clients/
Command play_database_client;
// programs.cpp: any program that is not in the table of commands
Command play_program;
// Returns `code`, and makes it the program's certain end: no guess excuses it, and no server is assumed to go on.
int as_fact(Shell& shell, int code);

}  // namespace kubeloop::kubelet_sim
