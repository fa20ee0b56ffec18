// The commands of etcdctl and etcdutl as a table, their help and versions, and where the two programs are.
#include "features/toolbox/control-plane/etcdctl.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/control-plane/etcdctl_call.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::etcdctl {
namespace {

constexpr std::string_view kVersionOnNodes = "3.6.6";

int print_client_version(Call& call) {
  const std::string& image = call.shell.container().image_name;
  std::string version(kVersionOnNodes);
  if (const auto tag = image.find(":3."); image.contains("/etcd") && tag != std::string::npos)
    version = image.substr(tag + 1, image.find_first_of("-@", tag) - tag - 1);
  call.shell.print(fmt::format("{} version: {}\nAPI version: {}\n", call.is_etcdutl ? "etcdutl" : "etcdctl", version,
                               version.substr(0, version.find('.', 2))));
  return 0;
}

struct CommandRow {
  std::string_view name, operands;
  EtcdCommand* run;
  bool needs_etcd;  // then only etcdctl has it
  std::string_view flags, help;
};

constexpr CommandRow kEtcdCommands[] = {
    {"endpoint health", "", check_endpoints, true, "cluster", "says whether each endpoint answers"},
    {"endpoint status", "", describe_endpoints, true, "cluster", "shows the version and the size of each endpoint"},
    {"get", "KEY [RANGE_END]", get_keys, true,
     "consistency count-only from-key keys-only limit order prefix print-value-only rev sort-by",
     "prints one key, or a range of keys"},
    {"member list", "", list_members, true, "consistency", "lists the members of the cluster"},
    {"snapshot restore", "FILE", restore_snapshot, false,
     "bump-revision data-dir initial-advertise-peer-urls initial-cluster initial-cluster-token "
     "initial-memory-map-size mark-compacted name skip-hash-check wal-dir",
     "makes a data folder from a snapshot"},
    {"snapshot save", "FILE", save_snapshot, true, "", "saves all keys in a file"},
    {"snapshot status", "FILE", show_snapshot, false, "", "shows the hash, revision and size of a snapshot"},
    {"version", "", print_client_version, false, "", "prints the version of this program"},
};

constexpr std::string_view kOtherCommandsOfEtcdctl =
    "alarm auth check compaction completion defrag del downgrade elect endpoint lease lock make-mirror member "
    "move-leader put role txn user watch";
constexpr std::string_view kOtherCommandsOfEtcdutl = "completion defrag hashkv migrate";

bool has_etcd_command(const Call& call, const CommandRow& row) {
  return !call.is_etcdutl || !row.needs_etcd;
}

// Of the commands that begin with `typed`. False if there are none.
bool print_etcdctl_help(const Call& call, const std::string& typed) {
  std::string text;
  for (const auto& row : kEtcdCommands) {
    const std::string name = concatenated({row.name, " "});
    if (!has_etcd_command(call, row) || !(name.starts_with(typed) || typed.starts_with(name))) continue;
    text += fmt::format("  {:24}{}\n", concatenated({name, row.operands}), row.help);
    if (typed.starts_with(name) && !row.flags.empty())
      text += fmt::format("\nOPTIONS:\n  --{}\n", fmt::join(split(row.flags, ' '), "\n  --"));
  }
  if (text.empty()) return false;
  constexpr std::string_view kConnection =
      "  --endpoints=127.0.0.1:2379  the URLs of etcd's members\n"
      "  --cacert=FILE               the authority of etcd's certificate\n"
      "  --cert=FILE, --key=FILE     the certificate that is shown to etcd, and its key\n"
      "  --command-timeout=5s        how long to wait for an answer\n";
  call.shell.print(fmt::format("USAGE:\n  {} [flags] COMMAND\n\nCOMMANDS:\n{}\nGLOBAL OPTIONS:\n{}{}",
                               call.is_etcdutl ? "etcdutl" : "etcdctl", text, call.is_etcdutl ? "" : kConnection,
                               "  -w, --write-out=simple      simple, table or json\n"));
  return true;
}

// A client reads its files before it dials.
std::string check_client_files(const Call& call) {
  if (call.flags.contains("cert") != call.flags.contains("key")) {
    return fmt::format("KeyFile and CertFile must both be present[key: {}, cert: {}]", call.value("key"),
                       call.value("cert"));
  }
  for (const char* flag : {"cert", "key", "cacert"}) {
    if (!call.flags.contains(flag)) continue;
    const auto opened = call.shell.open(call.value(flag));
    if (!opened) return fmt::format("open {}: {}", call.value(flag), to_lower(opened.error()));
  }
  return "";
}

int run_etcd_command(Call& call, const CommandRow& row) {
  call.operands.erase(call.operands.begin(), call.operands.begin() + std::ssize(split(row.name, ' ')));
  if (const auto problem = check_flags(call, row.flags); !problem.empty()) return call.fail(problem);
  if (row.operands == "FILE" && call.operands.size() != 1)
    return call.fail(fmt::format("{} requires exactly one argument", row.name), kBadArguments);
  if (const auto problem = row.needs_etcd ? check_client_files(call) : ""; !problem.empty())
    return call.fail(problem, kBadArguments);
  return row.run(call);
}

int choose_etcd_command(Call& call) {
  const bool has_help_word = !call.operands.empty() && call.operands[0] == "help";
  if (has_help_word) call.operands.erase(call.operands.begin());
  std::string typed;
  for (const auto& word : call.operands) typed += word + " ";
  if ((has_help_word || call.is_on("help")) && print_etcdctl_help(call, typed)) return 0;
  for (const auto& row : kEtcdCommands) {
    if (has_etcd_command(call, row) && typed.starts_with(concatenated({row.name, " "})))
      return run_etcd_command(call, row);
  }
  if (call.is_on("version")) return call.fail("unknown flag: --version");
  if (print_etcdctl_help(call, typed)) return 0;
  const std::string_view program = call.is_etcdutl ? "etcdutl" : "etcdctl";
  const std::string& first = call.operands.front();
  typed = call.operands.size() > 1 && (first == "member" || first == "endpoint" || first == "snapshot")
              ? first + " " + call.operands[1]
              : first;
  const auto others = split(call.is_etcdutl ? kOtherCommandsOfEtcdutl : kOtherCommandsOfEtcdctl, ' ');
  if (std::ranges::count(others, first) == 0)
    return call.fail(fmt::format(R"(unknown command "{}" for "{}")", typed, program));
  return call.fail(fmt::format("kubeloop: `{0} {1}` is not simulated; `{0} help` lists what is", program, typed),
                   kBadFeature);
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::etcdctl

namespace kubeloop::kubelet_sim {

int run_etcd_client(Shell& shell, const Words& line) {
  etcdctl::Call call{.shell = shell, .is_etcdutl = base_name(line[0]) == "etcdutl"};
  if (const auto problem = etcdctl::read_line(call, line); !problem.empty()) return call.fail(problem);
  return etcdctl::choose_etcd_command(call);
}

int play_etcd_client(Shell& shell, const Words& line) {
  const Container& container = shell.container();
  if (container.kernel.control_plane && container.image && container.image->name == "registry.k8s.io/etcd")
    return run_etcd_client(shell, line);
  return base_name(line[0]) == "etcdctl" ? play_database_client(shell, line) : play_program(shell, line);
}

}  // namespace kubeloop::kubelet_sim
