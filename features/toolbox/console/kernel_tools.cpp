// The settings, modules and swap of a node's kernel, and their tools. The state is in files of /proc, except that
// settings are kept in the node's NetworkNamespace. None of it changes how pods run.
#include <fmt/format.h>

#include "features/toolbox/console/cpu_manager.hpp"
#include "features/toolbox/console/tools.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kModulesFile = "/proc/modules";
constexpr const char* kSwapsFile = "/proc/swaps";
constexpr std::string_view kSwapsHead = "Filename\tType\tSize\tUsed\tPriority\n";

// As Debian has them. Those that are known in pods too have their values from sysctl_value().
constexpr std::string_view kNodeSettings =
    "fs.file-max fs.inotify.max_user_instances=128 fs.inotify.max_user_watches=65536 fs.protected_hardlinks=1 "
    "fs.protected_symlinks=1 fs.suid_dumpable=0 kernel.dmesg_restrict=1 kernel.hostname "
    "kernel.keys.root_maxbytes=25000000 kernel.keys.root_maxkeys=1000000 kernel.kptr_restrict=0 "
    "kernel.modules_disabled=0 kernel.osrelease=6.8.0 kernel.panic=10 kernel.panic_on_oops=1 kernel.pid_max=4194304 "
    "kernel.randomize_va_space=2 kernel.shm_rmid_forced kernel.sysrq=438 kernel.unprivileged_bpf_disabled=2 "
    "kernel.yama.ptrace_scope=0 net.core.somaxconn net.ipv4.conf.all.accept_redirects=0 "
    "net.ipv4.conf.all.accept_source_route=0 net.ipv4.conf.all.forwarding=1 net.ipv4.conf.all.log_martians=0 "
    "net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.all.send_redirects=1 net.ipv4.conf.default.rp_filter=0 "
    "net.ipv4.icmp_echo_ignore_all=0 net.ipv4.icmp_echo_ignore_broadcasts=1 net.ipv4.ip_forward "
    "net.ipv4.ip_local_port_range net.ipv4.ip_nonlocal_bind=0 net.ipv4.tcp_keepalive_time net.ipv4.tcp_syncookies "
    "net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.all.forwarding=0 net.ipv6.conf.default.disable_ipv6=0 "
    "net.ipv6.conf.default.forwarding=0 net.netfilter.nf_conntrack_max=262144 vm.max_map_count "
    "vm.overcommit_memory=1 vm.panic_on_oom=0 vm.swappiness=60";
// Two names of one setting.
constexpr const char* kForwardingSettings[] = {"net.ipv4.ip_forward", "net.ipv4.conf.all.forwarding"};
// They exist while br_netfilter is loaded.
constexpr std::string_view kBridgeSettings =
    "net.bridge.bridge-nf-call-arptables=1 net.bridge.bridge-nf-call-ip6tables=1 net.bridge.bridge-nf-call-iptables=1";

constexpr std::string_view kLoadedModules = "br_netfilter bridge ip_tables nf_conntrack nf_nat overlay veth";
constexpr std::string_view kOtherModules =
    "bluetooth bonding cramfs dccp dm_crypt dummy freevxfs fuse hfs hfsplus ip6_tables ip_set ip_vs ip_vs_rr ip_vs_sh "
    "ip_vs_wrr ipip iptable_filter iptable_nat iscsi_tcp jffs2 loop nf_tables nfs pcspkr rbd rds sctp squashfs tipc "
    "tun "
    "udf usb_storage vxlan wireguard xt_conntrack";

// Keeps what a process writes to the file of a setting.
class SettingWriter final : public Waiter, public std::enable_shared_from_this<SettingWriter> {
 public:
  SettingWriter(File& file, std::weak_ptr<NetworkNamespace> network, std::string_view setting)
      : file_(file),
        network_(std::move(network)),
        name_(setting.substr(0, setting.find('='))),
        usual_(setting.substr(std::min(name_.size() + 1, setting.size()))) {}

  std::string value() const {
    const auto network = network_.lock();
    return network ? sysctl_value(*network, name_).value_or(usual_) : usual_;
  }
  void wake() override {
    file_.changed.add(shared_from_this());
    const std::string written = file_.text().substr(0, std::min(file_.text().find('\n'), kMaxPathBytes));
    const auto network = network_.lock();
    if (!network || written.empty() || written == value()) return;
    network->sysctls[name_] = written;
    if (std::ranges::count(kForwardingSettings, name_) == 0) return;
    for (const char* name : kForwardingSettings) network->sysctls[name] = written;
  }

 private:
  File& file_;  // owns this
  std::weak_ptr<NetworkNamespace> network_;
  std::string name_, usual_;
};

void add_setting_files(File& folder, const std::weak_ptr<NetworkNamespace>& network, std::string_view settings) {
  for (auto setting : split(settings, ' ')) {
    const auto file =
        folder.add(replace_all(std::string(setting.substr(0, setting.find('='))), ".", "/"), File::Kind::kRegular);
    const auto writer = std::make_shared<SettingWriter>(*file, network, setting);
    writer->wake();
    file->load = [writer](File& self, Process& reader) { self.set_text(writer->value() + "\n", reader.wall()); };
  }
}

struct Sysctl {
  Shell& shell;
  CommandLine options;

  // `setting` is "NAME" or "NAME=VALUE".
  int apply(std::string_view setting, bool ignores_errors) {
    const auto equals = setting.find('=');
    const std::string name(trim(setting.substr(0, equals)));
    const std::string path = path_below("/proc/sys", replace_all(name, ".", "/"));
    const auto file = shell.find_file(path);
    if (!file) return ignores_errors ? 0 : shell.fail(fmt::format("sysctl: cannot stat {}: {}", path, kNoSuchFile));
    if (equals == setting.npos) return show(path), 0;
    const std::string value(trim(setting.substr(equals + 1)));
    if (!is_root(shell)) return shell.fail(fmt::format("sysctl: permission denied on key \"{}\"", name));
    const bool is_valid = name == "kernel.hostname" || value.find_first_not_of("-0123456789 \t") == std::string::npos;
    if (value.empty() || !is_valid || file->is_folder())
      return shell.fail(fmt::format("sysctl: setting key \"{}\": Invalid argument", name));
    if (!shell.write_file(path, value + "\n")) return 1;
    if (!options.has('q')) show(path);
    return 0;
  }

  void show(const std::string& top) {
    std::ignore = walk_files(shell, "sysctl", top, [&](const std::string& path, File& file, int) {
      if (file.is_folder()) return true;
      const std::string name = replace_all(path.substr(std::string_view("/proc/sys/").size()), "/", ".");
      shell.print((options.has('n') ? "" : name + " = ") + shell.text_of_file(path));
      return true;
    });
  }

  int apply_file(const std::string& path) {
    if (!shell.find_file(path)) return shell.fail(fmt::format("sysctl: cannot open \"{}\": {}", path, kNoSuchFile));
    const std::string text = shell.text_of_file(path).substr(0, kMaxNodeConfigBytes);
    int code = 0, number = 0;
    for (auto row : split(text, '\n')) {
      ++number;
      const std::string line(trim(row));
      if (!shell.take_step() || line.empty() || line[0] == '#' || line[0] == ';') continue;
      const bool is_optional = line[0] == '-';
      code |= line.contains('=')
                  ? apply(line.substr(is_optional ? 1 : 0), is_optional || options.has('e'))
                  : shell.fail(fmt::format("sysctl: {}({}): invalid syntax, continuing...", path, number));
    }
    return code;
  }

  // In the order of their names; of two with the same name, that in the earlier folder counts.
  int apply_system_files() {
    std::map<std::string, std::string> by_name;
    for (const char* folder : {"/etc/sysctl.d", "/run/sysctl.d", "/usr/local/lib/sysctl.d", "/usr/lib/sysctl.d"}) {
      for (const auto& name : shell.names_in(folder)) {
        if (name.ends_with(".conf")) by_name.emplace(name, path_below(folder, name));
      }
    }
    Words paths;
    for (const auto& entry : by_name) paths.push_back(entry.second);
    if (shell.find_file("/etc/sysctl.conf")) paths.emplace_back("/etc/sysctl.conf");
    int code = 0;
    for (const auto& path : paths) {
      if (!options.has('q')) shell.print(fmt::format("* Applying {} ...\n", path));
      code |= apply_file(path);
    }
    return code;
  }
};

// Removes the row that begins with `name`, and appends `row`.
bool replace_proc_row(Shell& shell, const char* path, const std::string& name, std::string_view row) {
  const std::string before = shell.text_of_file(path);
  std::string after;
  for (auto line : split(before, '\n')) {
    if (!line.empty() && line.substr(0, line.find_first_of(" \t")) != name) after += concatenated({line, "\n"});
  }
  return shell.write_file(path, after + std::string(row));
}

bool has_proc_row(Shell& shell, const char* path, const std::string& name) {
  return std::ranges::any_of(rows_of_words(node_file_text(*shell.process().files, path)),
                             [&](const Words& row) { return row[0] == name; });
}

std::string module_row(std::string_view name) {
  return fmt::format("{} {} 0 - Live 0x0000000000000000\n", name, 4096 * (name.size() + 4));
}

// What a line "install MODULE COMMAND" in /etc/modprobe.d runs instead of loading it.
Words install_command(Shell& shell, const std::string& module) {
  for (const auto& name : shell.names_in("/etc/modprobe.d")) {
    const std::string text = name.ends_with(".conf") ? shell.text_of_file("/etc/modprobe.d/" + name) : "";
    for (const Words& row : rows_of_words(text.substr(0, kMaxNodeConfigBytes))) {
      if (row.size() > 2 && row[0] == "install" && replace_all(row[1], "-", "_") == module)
        return {row.begin() + 2, row.end()};
    }
  }
  return {};
}

int change_module(Machine& machine, Shell& shell, const std::string& program, const std::string& name, bool loads) {
  const bool is_loaded = has_proc_row(shell, kModulesFile, name);
  const auto has = [&](std::string_view list) { return std::ranges::count(split(list, ' '), name) > 0; };
  if (program == "rmmod" && !is_loaded) return shell.fail("rmmod: ERROR: Module " + name + " is not currently loaded");
  if (const Words command = loads ? install_command(shell, name) : Words(); !command.empty()) return shell.run(command);
  if (!is_loaded && !has(kLoadedModules) && !has(kOtherModules))
    return shell.fail("modprobe: FATAL: Module " + name + " not found in directory /lib/modules/6.8.0");
  if (is_loaded == loads) return 0;
  if (!is_root(shell)) return shell.fail(fmt::format("{}: ERROR: '{}': Operation not permitted", program, name));
  if (!replace_proc_row(shell, kModulesFile, name, loads ? module_row(name) : "")) return 1;
  const auto settings = shell.find_file("/proc/sys");
  if (name != "br_netfilter" || !settings || !settings->is_folder()) return 0;
  if (loads) {
    add_setting_files(*settings, machine.system->network, kBridgeSettings);
  } else {
    settings->add("net", File::Kind::kFolder)->entries().erase("bridge");
  }
  return 0;
}

// The rows of /proc/swaps without the head: name, type, and size in KiB.
std::vector<Words> swap_areas(FileSystem& files) {
  auto rows = rows_of_words(node_file_text(files, kSwapsFile));
  std::erase_if(rows, [](const Words& row) { return row.size() < 3 || !row[0].starts_with('/'); });
  return rows;
}

std::string memory_size_text(std::int64_t bytes, const CommandLine& options) {
  if (!options.has('h')) {
    const int shift = options.has('g') ? 30 : options.has('m') ? 20 : options.has('b') ? 0 : 10;
    return std::to_string(bytes >> shift);
  }
  if (bytes >= 1 << 30) return fmt::format("{:.1f}Gi", static_cast<double>(bytes) / (1 << 30));
  return bytes >= 1 << 20 ? fmt::format("{}Mi", bytes >> 20) : fmt::format("{}B", bytes);
}

struct NodeMemory {  // in bytes
  std::int64_t total = 0;
  std::int64_t used = 0;
  std::int64_t swap = 0;
};

NodeMemory node_memory(const Machine& machine) {
  constexpr std::int64_t kSystemBytes = 512 << 20;
  const auto capacity = machine.node.capacity.find("memory");
  NodeMemory memory{capacity == machine.node.capacity.end() ? 0 : api::quantity_value(capacity->second), kSystemBytes};
  for (const auto& one : containers_on(machine.runtime, machine.node.name))
    memory.used += one.record.inside->memory_bytes();
  memory.used = std::min(memory.used, memory.total);
  for (const Words& area : swap_areas(*machine.system->files))
    memory.swap += std::clamp<std::int64_t>(whole_number(area[2]), 0, 1 << 30) << 10;
  return memory;
}

std::string meminfo_text(const Machine& machine, Process& /*reader*/) {
  constexpr std::int64_t kHugePageBytes = 2 << 20;
  const auto [total, used, swap] = node_memory(machine);
  const auto huge = machine.node.capacity.find("hugepages-2Mi");
  const auto pages = huge == machine.node.capacity.end() ? 0 : api::quantity_value(huge->second) / kHugePageBytes;
  const auto row = [](const char* name, std::int64_t bytes) {
    return fmt::format("{:15}{:9} kB\n", name, bytes >> 10);
  };
  return row("MemTotal:", total) + row("MemFree:", total - used) + row("MemAvailable:", total - used) +
         row("Buffers:", 0) + row("Cached:", 0) + row("SwapTotal:", swap) + row("SwapFree:", swap) +
         fmt::format("HugePages_Total: {0:7}\nHugePages_Free:  {0:7}\n", pages) + row("Hugepagesize:", kHugePageBytes);
}

std::string cpuinfo_text(const Machine& machine, Process& /*reader*/) {
  constexpr int kMaxListedCpus = 4096;
  const int count = std::min(cpu_count(machine.node), kMaxListedCpus);
  std::string text;
  for (int cpu = 0; cpu < count; ++cpu)
    text += fmt::format("processor\t: {}\nmodel name\t: Simulated CPU\ncpu cores\t: {}\n\n", cpu, count);
  return text;
}

std::string loadavg_text(const Machine& machine, Process& reader) {
  return fmt::format("{0:.2f} {0:.2f} {0:.2f} 1/{1} {2}\n", static_cast<double>(machine.system->millicores()) / 1000,
                     node_processes(machine).size(), reader.id());
}

std::string uptime_text(const Machine& /*machine*/, Process& reader) {
  return fmt::format("{0}.00 {0}.00\n", reader.now().time_since_epoch() / 1s);
}

constexpr std::pair<const char*, std::string (*)(const Machine&, Process&)> kMachineProcFiles[] = {
    {"/proc/meminfo", meminfo_text},
    {"/proc/cpuinfo", cpuinfo_text},
    {"/proc/loadavg", loadavg_text},
    {"/proc/uptime", uptime_text},
    {"/proc/version", [](const Machine&, Process&) { return std::string("Linux version 6.8.0 #1 SMP\n"); }},
    {"/proc/cmdline", [](const Machine&, Process&) { return std::string("root=/dev/vda1 ro\n"); }}};

}  // namespace

void add_kernel_files(File& root, Machine& machine) {
  for (const auto& [path, describe] : kMachineProcFiles) {
    const auto file = root.add(path, File::Kind::kRegular);
    file->mode = 0444;
    file->load = [weak = machine.weak_from_this(), describe = describe](File& self, Process& reader) {
      if (const auto alive = weak.lock()) self.set_text(describe(*alive, reader), reader.wall());
    };
  }
  std::string modules;
  for (auto name : split(kLoadedModules, ' ')) modules += module_row(name);
  root.add(kModulesFile, File::Kind::kRegular, modules);
  root.add(kSwapsFile, File::Kind::kRegular, std::string(kSwapsHead));
  root.add("/proc/sys", File::Kind::kFolder)->fill = [network = std::weak_ptr(machine.system->network)](File& folder) {
    add_setting_files(folder, network, kNodeSettings);
    add_setting_files(folder, network, kBridgeSettings);
  };
}

int run_sysctl(Machine&, Shell& shell, const Words& line) {
  Sysctl sysctl{shell, CommandLine(shell, line)};
  const auto& options = sysctl.options;
  if (options.has("system")) return sysctl.apply_system_files();
  if (options.has('a')) return sysctl.show("/proc/sys"), 0;
  if (options.has('p') && options.operands.empty())
    return sysctl.apply_file(options.value('p').empty() ? "/etc/sysctl.conf" : options.value('p'));
  if (options.operands.empty()) return shell.fail("Usage: sysctl [-a | -p [FILE] | --system | [-w] NAME[=VALUE] ...]");
  int code = 0;
  for (const auto& word : options.operands)
    code |= options.has('p') ? sysctl.apply_file(word) : sysctl.apply(word, options.has('e'));
  return code;
}

int run_modprobe(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string program(base_name(line[0]));
  const bool loads = program == "modprobe" && !options.has('r');
  Words names = options.operands;
  if (names.empty()) return shell.fail(program + ": ERROR: missing module name.");
  if (loads && !options.has('a')) names.resize(1);  // the others are its parameters
  if (options.has('q')) shell.process().streams[2] = nullptr;
  int code = 0;
  for (const auto& name : names) code |= change_module(machine, shell, program, replace_all(name, "-", "_"), loads);
  return code;
}

int run_lsmod(Machine&, Shell& shell, const Words& line) {
  if (!CommandLine(shell, line).operands.empty()) return shell.fail("Usage: lsmod");
  std::string text = "Module                  Size  Used by\n";
  for (const Words& row : rows_of_words(node_file_text(*shell.process().files, kModulesFile)))
    text += fmt::format("{:19} {:>8}  0\n", row[0], row.size() > 1 ? row[1] : "0");
  shell.print(text);
  return 0;
}

int run_mkswap(Machine&, Shell& shell, const Words& line) {
  const Words paths = CommandLine(shell, line).operands;
  if (paths.empty()) return shell.fail("mkswap: error: Nowhere to set up swap on?");
  const auto file = shell.find_file(paths[0]);
  if (!file) return shell.fail(fmt::format("mkswap: cannot open {}: {}", paths[0], kNoSuchFile));
  shell.print(fmt::format("Setting up swapspace version 1, size = {} bytes\n", file->size()));
  return 0;
}

int run_swapon(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.has('s'))
    return swap_areas(*shell.process().files).empty() ? 0 : play_cat(shell, {"cat", std::string(kSwapsFile)});
  Words paths = options.operands;
  for (const Words& row : rows_of_words(options.has('a') ? node_file_text(*shell.process().files, "/etc/fstab") : "")) {
    if (row.size() > 3 && std::ranges::count(split(row[3], ','), "noauto") > 0) continue;
    if (row.size() > 2 && row[2] == "swap" && !has_proc_row(shell, kSwapsFile, row[0])) paths.push_back(row[0]);
  }
  if (paths.empty() && !options.has('a')) {
    std::vector<Words> rows = {{"NAME", "TYPE", "SIZE", "USED", "PRIO"}};
    for (const Words& area : swap_areas(*shell.process().files))
      rows.push_back({area[0], area[1], fmt::format("{}M", whole_number(area[2]) >> 10), "0B", "-2"});
    if (rows.size() > 1) shell.print(aligned_rows(rows));
  }
  int code = 0;
  for (const auto& given : paths) {
    const std::string path = shell.absolute(given);
    const auto file = shell.find_file(path);
    if (!file) {
      code = shell.fail(fmt::format("swapon: cannot open {}: {}", given, kNoSuchFile), 255);
    } else if (has_proc_row(shell, kSwapsFile, path)) {
      code = shell.fail(fmt::format("swapon: {}: swapon failed: Device or resource busy", path), 255);
    } else if (!replace_proc_row(shell, kSwapsFile, path,
                                 fmt::format("{}\tfile\t{}\t0\t-2\n", path, file->size() >> 10))) {
      code = 255;
    } else if (options.has('v')) {
      shell.print("swapon " + path + "\n");
    }
  }
  return code;
}

int run_swapoff(Machine&, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!is_root(shell)) return shell.fail("swapoff: Not superuser.", 16);
  if (options.operands.empty() && !options.has('a')) return shell.fail("swapoff: bad usage", 16);
  Words paths = options.operands;
  for (const Words& area : options.has('a') ? swap_areas(*shell.process().files) : std::vector<Words>())
    paths.push_back(area[0]);
  int code = 0;
  for (const auto& given : paths) {
    const std::string path = shell.absolute(given);
    if (options.has('v')) shell.print("swapoff " + path + "\n");
    if (!has_proc_row(shell, kSwapsFile, path) || !replace_proc_row(shell, kSwapsFile, path, ""))
      code = shell.fail(fmt::format("swapoff: {}: swapoff failed: Invalid argument", path), 4);
  }
  return code;
}

int run_free(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const auto [total, used, swap] = node_memory(machine);
  const auto row = [&](std::string name, std::initializer_list<std::int64_t> sizes) {
    for (auto bytes : sizes) name += fmt::format("{:>12}", memory_size_text(bytes, options));
    return name + "\n";
  };
  shell.print("               total        used        free      shared  buff/cache   available\n" +
              row("Mem:    ", {total, used, total - used, 0, 0, total - used}) + row("Swap:   ", {swap, 0, swap}));
  return 0;
}

}  // namespace kubeloop::kubelet_sim
