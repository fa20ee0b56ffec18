// Adds the rows of programs.inc to the table of kubelet-sim, and puts the programs of a node in place.
#include <algorithm>

#include "features/toolbox/addons/network_addons.hpp"
#include "features/toolbox/console/sudoers.hpp"
#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/control-plane/etcdctl.hpp"
#include "features/toolbox/control-plane/pod_scheduler.hpp"
#include "features/toolbox/control-plane/programs.hpp"
#include "features/toolbox/control-plane/server_tls.hpp"
#include "features/toolbox/kubeadm/kubeadm_cluster.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "features/toolbox/node_support.hpp"
#include "features/toolbox/programs/programs.hpp"
#include "features/toolbox/register.hpp"
#include "features/toolbox/stand_in_downloads.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are the names that these lines declare
#define PROGRAM(names, command, node_program, options) \
  Command command;                                     \
  NodeProgram node_program;
#define ON_NODES(names, node_program) NodeProgram node_program;
#define IMAGE_PROGRAM(names, command) Command command;
// NOLINTEND(bugprone-macro-parentheses)
#include "features/toolbox/programs/programs.inc"
#undef PROGRAM
#undef ON_NODES
#undef IMAGE_PROGRAM

// The words for "no function" must compile as functions, but no row keeps them.
int none(Machine& /*machine*/, Shell& shell, const Words& /*line*/) {
  return not_simulated(shell);
}
int plain_file(Machine& /*machine*/, Shell& shell, const Words& /*line*/) {
  return not_simulated(shell);
}

int run_node_python(Machine& /*machine*/, Shell& shell, const Words& line) {
  const bool runs_module = line.size() > 2 && line[1] == "-m" && line[2] != "http.server" && line[2] != "json.tool";
  return runs_module ? not_simulated(shell) : play_program(shell, line);
}

namespace {

struct ToolboxRow {
  ProgramRow program;
  NodeProgram* node_program = nullptr;
  bool is_on_nodes = false;
};

template <class Function>
constexpr Function* function_in_row(Function* function, std::string_view word) {
  return word == "none" || word == "plain_file" ? nullptr : function;
}

constexpr const char* own_syntax = nullptr;
#define PROGRAM(names, command, node_program, options)            \
  {{names, function_in_row<Command>(command, #command), options}, \
   function_in_row<NodeProgram>(node_program, #node_program),     \
   std::string_view(#node_program) != "none"},
#define ON_NODES(names, node_program) {{names}, function_in_row<NodeProgram>(node_program, #node_program), true},
#define IMAGE_PROGRAM(names_, command) {{.names = (names_), .image_program = (command)}},
constexpr ToolboxRow kToolboxRows[] = {
#include "features/toolbox/programs/programs.inc"
};
#undef PROGRAM
#undef ON_NODES
#undef IMAGE_PROGRAM

// The file of a node's program holds its name, so that a copy works too. These are empty, because labs in progress have
// recorded their size.
constexpr std::string_view kEmptyProgramFiles =
    "aa-complain aa-enforce aa-status apparmor_parser apparmor_status blkid bridge conntrack containerd crictl "
    "cryptsetup ctr curl docker ip6tables ip6tables-save iptables iptables-restore iptables-save ipvsadm journalctl "
    "kubelet kubeloop-next-start kubeloop-strict losetup lsblk lsns nc nft nslookup ping podman reboot resolvectl runc "
    "service shutdown sudoedit systemctl systemd-cgls taskset timedatectl top update-ca-certificates watch wget";

// Options are found by the program's name, also if its file was renamed.
auto under_its_name(NodeProgram* run, std::string_view name, Machine& machine) {
  return [run, name, &machine](Shell& shell, Words line) {
    if (base_name(line[0]) != name) line[0] = name;
    return run(machine, shell, line);
  };
}

void add_rows_to_node(File& programs, Machine& machine) {
  static const auto kEmpty = split(kEmptyProgramFiles, ' ');
  for (const ToolboxRow& row : kToolboxRows) {
    if (!row.is_on_nodes) continue;
    for (const auto name : split(row.program.names, ' ')) {
      const bool is_empty = std::ranges::count(kEmpty, name) > 0;
      const auto file = programs.add(name, File::Kind::kProgram, is_empty ? "" : std::string(name));
      if (row.node_program) file->run = under_its_name(row.node_program, name, machine);
    }
  }
}

std::optional<int> play_any_component(Shell& shell, const Words& line) {
  if (const auto code = play_control_plane(shell, line)) return code;
  return play_pod_scheduler(shell, line);
}

std::shared_ptr<NodeMachine> make_node_machine(const NodeProfile& node, Runtime& runtime,
                                               std::function<void()> on_change) {
  return std::make_shared<Machine>(node, runtime, std::move(on_change));
}

void boot_node_machine(NodeMachine& made, const MachineBoot& boot) {
  Machine& machine = *as_machine(&made);
  machine.find_machine = [find = boot.find_machine](const std::string& host) { return as_machine(find(host)); };
  machine.kubelet_server = boot.kubelet_server;
  const bool is_of_kubeadm = machine.node.role != NodeProfile::Role::kPlain;
  std::function<void()> install;
  if (is_of_kubeadm) install = [&] { install_kubeadm_node(machine, boot.env); };
  machine.boot(boot.at, boot.kubelet_stopped_at, add_node_programs, install, boot.saved);
  if (is_of_kubeadm && !boot.saved.contains("images")) add_kubeadm_images(machine);
}

}  // namespace

bool is_simulated_on_nodes(std::string_view program) {
  const bool has_command = kAllPrograms.find_command(program) != nullptr;
  for (const ToolboxRow& row : kToolboxRows) {
    if (!row.is_on_nodes || !row.program.names.contains(program)) continue;
    const bool is_named = std::ranges::count(split(row.program.names, ' '), program) > 0;
    if (is_named && (row.node_program || has_command)) return true;
  }
  if (kubeadm::is_setup_program(program) || program == "etcdctl" || program == "etcdutl") return true;
  return has_command && find_known_image("debian")->has_program(program);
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

void kubeloop::register_toolbox_programs() {
  using namespace kubelet_sim;
  for (const ToolboxRow& row : kToolboxRows) add_program_row(row.program);
  toolbox_programs() = {.play_component = play_any_component,
                        .play_network_addon = run_network_addon,
                        .play_interpreter = run_as_language,
                        .next_words = words_of_program,
                        .find_tls = tls_of_control_plane,
                        .download = stand_ins::download_file,
                        .provides_package = stand_ins::provides_package};
  node_machines() = {.make = make_node_machine, .boot = boot_node_machine};
}
