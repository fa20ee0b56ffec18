// The system calls of programs, and the access that they need to their operands.
#include "libs/os/shell/confined_programs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "libs/os/kernel/confinement.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct ConfinedProgram {
  std::string_view name;
  std::string_view busybox_call, gnu_call;  // "": none is checked
  char access = 0;                          // to its operands; 0: they are no files
  std::size_t first_file = 0;               // among its operands
  bool needs_operand = true;                // without one it makes no such call
};

constexpr ConfinedProgram kConfinedPrograms[] = {
    {"chmod", "chmod", "fchmodat", 'w', 1},   {"chown", "chown", "fchownat", 'w', 1},
    {"chgrp", "chown", "fchownat", 'w', 1},   {"mv", "rename", "renameat2", 'w'},
    {"ln", "link", "linkat", 'l', 1},         {"ls", "", "", 'r', 0, false},
    {"chroot", "chroot", "chroot"},           {"mount", "mount", "mount"},
    {"umount", "umount2", "umount2"},         {"ping", "socket", "socket"},
    {"strace", "ptrace", "ptrace"},           {"nsenter", "setns", "setns", 0, 0, false},
    {"uname", "uname", "uname", 0, 0, false}, {"unshare", "unshare", "unshare", 0, 0, false},
};

// The files that the program reads or changes.
Words confined_paths(const Shell& shell, const ConfinedProgram& program, Words operands) {
  if (program.name == "ls") {
    if (operands.empty()) operands.emplace_back(".");
    std::erase_if(operands, [&](const std::string& path) { return !shell.has_folder(path); });
  }
  if ((program.name == "mv" || program.name == "ln") && operands.size() > 1 && shell.has_folder(operands.back()))
    operands.back() += "/" + std::string(base_name(operands.front()));
  operands.erase(operands.begin(), operands.begin() + std::ptrdiff_t(std::min(program.first_file, operands.size())));
  return operands;
}

}  // namespace

std::string refusal_by_profiles(Shell& shell, const Words& line) {
  const Container& container = shell.container();
  if (!container.confinement && !container.has_seccomp_filter) return "";
  const std::string_view name = base_name(line[0]);
  const auto* program = std::ranges::find(kConfinedPrograms, name, &ConfinedProgram::name);
  if (program == std::end(kConfinedPrograms)) return "";
  // The runtime's default profile allows it only with this capability.
  if (name == "unshare" && !container.confinement && !container.credentials.can(Capability::kSysAdmin))
    return "unshare: unshare failed: Operation not permitted";
  Words operands;
  for (const auto& word : std::span(line).subspan(1)) {
    const bool is_symbolic = word == "--symbolic" || (word.starts_with('-') && word[1] != '-' && word.contains('s'));
    if (word == "--help" || (name == "ln" && is_symbolic)) return "";  // Shell::create() checks a symbolic link
    if (!word.starts_with('-') || (name == "chmod" && word.find_first_of("wx") == 1)) operands.push_back(word);
  }
  if (operands.empty() && program->needs_operand) return "";
  const std::string_view call = shell.has_busybox() ? program->busybox_call : program->gnu_call;
  if (const auto made = call.empty() ? FileResult<void>() : check_system_call(shell.process(), call); !made)
    return fmt::format("{}: {}: {}", name, program->access != 0 ? operands.back() : std::string(call), made.error());
  if (program->access == 0) return "";
  for (const auto& path : confined_paths(shell, *program, operands)) {
    if (const auto allowed = check_file_access(shell.process(), shell.absolute(path), program->access); !allowed)
      return fmt::format("{}: {}: {}", name, path, allowed.error());
  }
  return "";
}

}  // namespace kubeloop::kubelet_sim
