// Reads the rows of programs.inc: finds a program's function and options, and puts the programs of a node in place.
#include "kubelet-sim/programs/program_table.hpp"

#include <algorithm>
#include <unordered_map>

#include "features/toolbox/console/sudoers.hpp"
#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/control-plane/etcdctl.hpp"
#include "features/toolbox/control-plane/server_tls.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "features/toolbox/node_support.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are the names that these lines declare
#define PROGRAM(names, command, node_program, options) \
  Command command;                                     \
  NodeProgram node_program;
#define IMAGE_PROGRAM(names, command) Command command;
// NOLINTEND(bugprone-macro-parentheses)
#include "kubelet-sim/programs/programs.inc"
#undef PROGRAM
#undef IMAGE_PROGRAM

// The words for "no function" must compile as functions, but no row keeps them.
int none(Shell& shell, const Words& /*line*/) {
  return not_simulated(shell);
}
int none(Machine& /*machine*/, Shell& shell, const Words& /*line*/) {
  return not_simulated(shell);
}
int plain_file(Machine& /*machine*/, Shell& shell, const Words& /*line*/) {
  return not_simulated(shell);
}

// Applications have programs of that name too, such as Calico's /opt/cni/bin/install.
int play_any_install(Shell& shell, const Words& line) {
  const bool is_usual = line[0] == "install" || line[0] == "/usr/bin/install" || line[0] == "/bin/install";
  return is_usual ? play_install_files(shell, line) : play_program(shell, line);
}

int run_node_python(Machine& /*machine*/, Shell& shell, const Words& line) {
  const bool runs_module = line.size() > 2 && line[1] == "-m" && line[2] != "http.server" && line[2] != "json.tool";
  return runs_module ? not_simulated(shell) : play_program(shell, line);
}

namespace {

struct ProgramRow {
  std::string_view names;
  CommandFunction command = nullptr;
  NodeProgram* node_program = nullptr;
  bool is_on_nodes = false;
  const char* options = nullptr;
  CommandFunction image_program = nullptr;
};

template <class Function>
constexpr Function* function_in_row(Function* function, std::string_view word) {
  return word == "none" || word == "plain_file" ? nullptr : function;
}

constexpr const char* own_syntax = nullptr;
#define PROGRAM(names, command, node_program, options)                                                            \
  {names, function_in_row<Command>(command, #command), function_in_row<NodeProgram>(node_program, #node_program), \
   std::string_view(#node_program) != "none", options},
#define IMAGE_PROGRAM(names_, command) {.names = (names_), .image_program = (command)},
constexpr ProgramRow kProgramRows[] = {
#include "kubelet-sim/programs/programs.inc"
};
#undef PROGRAM
#undef IMAGE_PROGRAM

// The file of a node's program holds its name, so that a copy works too. These are empty, because labs in progress have
// recorded their size.
constexpr std::string_view kEmptyProgramFiles =
    "aa-complain aa-enforce aa-status apparmor_parser apparmor_status blkid bridge conntrack containerd crictl "
    "cryptsetup ctr curl docker ip6tables ip6tables-save iptables iptables-restore iptables-save ipvsadm journalctl "
    "kubelet kubeloop-next-start kubeloop-strict losetup lsblk lsns nc nft nslookup ping podman reboot resolvectl runc "
    "service shutdown sudoedit systemctl systemd-cgls taskset timedatectl top update-ca-certificates watch wget";

// An empty row for an unknown name.
const ProgramRow& row_of_program(std::string_view name) {
  static constexpr ProgramRow kUnknown;
  static const auto kByName = [] {
    std::unordered_map<std::string_view, const ProgramRow*> all;
    for (const ProgramRow& row : kProgramRows) {
      for (const auto one : split(row.names, ' ')) all[one] = &row;
    }
    return all;
  }();
  const auto found = kByName.find(name);
  return found == kByName.end() ? kUnknown : *found->second;
}

CommandFunction find_command(std::string_view name) {
  if (const CommandFunction command = row_of_program(name).command) return command;
  return name.ends_with("entrypoint.sh") ? play_wrapper : nullptr;
}

// Options are found by the program's name, also if its file was renamed.
auto under_its_name(NodeProgram* run, std::string_view name, Machine& machine) {
  return [run, name, &machine](Shell& shell, Words line) {
    if (base_name(line[0]) != name) line[0] = name;
    return run(machine, shell, line);
  };
}

void add_rows_to_node(File& programs, Machine& machine) {
  static const auto kEmpty = split(kEmptyProgramFiles, ' ');
  for (const ProgramRow& row : kProgramRows) {
    if (!row.is_on_nodes) continue;
    for (const auto name : split(row.names, ' ')) {
      const bool is_empty = std::ranges::count(kEmpty, name) > 0;
      const auto file = programs.add(name, File::Kind::kProgram, is_empty ? "" : std::string(name));
      if (row.node_program) file->run = under_its_name(row.node_program, name, machine);
    }
  }
}

}  // namespace

const Programs kAllPrograms{.find_command = find_command,
                            .find_options = [](std::string_view name) { return row_of_program(name).options; },
                            .play_other = play_program,
                            .play_unknown_script = [](Shell& shell) { return run_unknown_server(shell); },
                            .next_words = words_of_program,
                            .find_tls = tls_of_server};

CommandFunction find_image_program(std::string_view name) {
  return row_of_program(name).image_program;
}

bool is_simulated_on_nodes(std::string_view program) {
  const ProgramRow& row = row_of_program(program);
  if (row.node_program || (row.is_on_nodes && row.command)) return true;
  if (kubeadm::is_setup_program(program) || program == "etcdctl" || program == "etcdutl") return true;
  return find_command(program) && find_known_image("debian")->has_program(program);
}

void add_node_programs(File& root, Machine& machine) {
  add_kernel_files(root, machine);
  root.add("/etc/sudoers", File::Kind::kRegular, std::string(kDefaultSudoers))->mode = kSudoersMode;
  File& folder = *root.add("/usr/bin", File::Kind::kFolder);
  folder.fill = [&machine, add_usual = std::move(folder.fill)](File& programs) {
    if (add_usual) add_usual(programs);
    add_rows_to_node(programs, machine);
    kubeadm::add_setup_programs(programs, machine);
    if (machine.node.role != NodeProfile::Role::kControlPlane) return;
    for (const char* name : {"etcdctl", "etcdutl"}) programs.add(name, File::Kind::kProgram)->run = run_etcd_client;
  };
}

}  // namespace kubeloop::kubelet_sim
