// `kubeloop status`: shows which daemons of a cluster run and are ready, and why the others are not.
#include "kubeloop/status.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string_view>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "clusters/launcher/node_disks.hpp"
#include "clusters/launcher/restore_journal.hpp"
#include "clusters/spec/component_options.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::cli {

using namespace simulator;

namespace {

// The last 4 KiB of the file; "" when it cannot be read.
std::string end_of_file(const std::string& path) {
  constexpr std::streamoff kMost = 4096;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  std::streamoff size = file ? std::streamoff(file.tellg()) : 0;
  file.seekg(std::max<std::streamoff>(0, size - kMost));
  return std::string(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
}

}  // namespace

// A log line reads "TIME LEVEL COMPONENT: MESSAGE", with a single letter as the level.
std::string reason_of_end(const std::string& log) {
  std::string_view line = log;
  while (line.ends_with('\n')) line.remove_suffix(1);
  line.remove_prefix(line.rfind('\n') + 1);  // npos + 1 is 0
  if (line.starts_with('{')) return etcd_failure_in(std::string(line));
  auto level = line.find(' ');
  if (level == line.npos || !line.substr(level).starts_with(" E ")) return "";
  auto message = line.find(": ", level);
  return message == line.npos ? "" : std::string(line.substr(message + 2));
}

namespace {

struct DaemonStatus {
  std::string name;
  std::string state;    // running, frozen, dead, stopped or off
  std::string problem;  // "" = it does what it should
  int pid = 0, port = 0;
  std::string detail;  // of a member of etcd

  bool has_process() const { return state == "running" || state == "frozen"; }
};

awaitable<DaemonStatus> find_daemon_status(const Env& env, boost::asio::io_context& context, ClusterDirectory directory,
                                           ClusterRecord record, std::string name) {
  const Daemon& daemon = record.daemons[name];
  const ProcessState state = state_of(daemon.process);
  DaemonStatus status;
  status.name = name;
  status.pid = daemon.process.pid;
  status.port = daemon.port;
  if (state == ProcessState::kGone && record.off.contains(name)) {
    status.state = "off";
  } else if (state == ProcessState::kRunning) {
    status.state = "running";
    std::string reason;
    if (!is_etcd_name(name)) reason = co_await ask_daemon(env, context, directory, record, name);
    if (!reason.empty()) status.problem = "not ready: " + reason;
  } else if (state == ProcessState::kFrozen) {
    status.state = "frozen";
    status.problem = fmt::format("kill -CONT {} lets it continue", daemon.process.pid);
  } else {
    const std::string log = directory.file(fmt::format("logs/{}.log", name));
    const std::string end = end_of_file(log), reason = reason_of_end(end);
    const auto last_line = std::string_view(end).substr(end.rfind('\n', end.size() - 2) + 1);
    const bool is_stopped = last_line.ends_with(": stopped\n") || last_line.contains("closed etcd server");
    status.state = is_stopped ? "stopped" : "dead";
    status.problem = fmt::format("{}see {}", reason.empty() ? "" : reason + "; ", log);
  }
  co_return status;
}

std::string daemon_line(const DaemonStatus& daemon) {
  std::string detail = daemon.state == "off" ? "as asked; a scenario can start it" : daemon.problem;
  if (detail.empty()) detail = daemon.detail;
  if (daemon.has_process()) {
    detail = fmt::format("pid {:<8} port {}{}{}", daemon.pid, daemon.port, detail.empty() ? "" : "  ", detail);
  }
  return fmt::format("{:<20} {:<8} {}\n", daemon.name, daemon.state, detail);
}

awaitable<std::vector<etcd::MemberStatus>> ask_etcd_members(const Env& env, EtcdAccess access) {
  constexpr Duration kLimit = std::chrono::seconds(4);
  std::vector<etcd::MemberStatus> members;
  if (access.servers.empty()) co_return members;
  const auto client = connect_to_etcd(env, access);
  if (client) {
    members = co_await (*client)->member_statuses(env.clock.now() + kLimit);
  } else {
    for (const auto& server : access.servers) members.push_back({server, client.error().message()});
  }
  for (auto& member : members) {
    if (member.problem.empty() && member.leader_id == 0) member.problem = "it has no leader";
  }
  co_return members;
}

std::string member_detail(const etcd::MemberStatus& member) {
  if (!member.problem.empty()) return "not ready: " + member.problem;
  return fmt::format("{}, version {}, revision {}, {:.1f} MB",
                     member.member_id == member.leader_id ? "leader" : "follower", printable_line(member.version),
                     member.revision, static_cast<double>(member.database_bytes) / 1e6);
}

nlohmann::ordered_json member_json(const etcd::MemberStatus& member) {
  nlohmann::ordered_json entry = {{"endpoint", member.endpoint}};
  if (member.member_id != 0) {
    entry.update({{"id", fmt::format("{:x}", member.member_id)},
                  {"leader", member.member_id == member.leader_id},
                  {"version", member.version},
                  {"revision", member.revision},
                  {"databaseBytes", member.database_bytes}});
  }
  if (!member.problem.empty()) entry["problem"] = member.problem;
  return entry;
}

struct ClusterStatus {
  std::vector<DaemonStatus> daemons;
  std::vector<etcd::MemberStatus> members;
  std::string problem;  // of its data
  bool is_well = false;
  int nodes = 0;
};

nlohmann::ordered_json status_json(const ClusterRecord& record, const ClusterStatus& status) {
  auto result = cluster_json(record);
  result["nodes"] = status.nodes;
  result["ready"] = status.is_well;
  for (const auto& daemon : status.daemons) {
    nlohmann::ordered_json entry = {{"name", daemon.name}, {"state", daemon.state}};
    if (daemon.has_process()) entry.update({{"pid", daemon.pid}, {"port", daemon.port}});
    if (!daemon.problem.empty()) entry["problem"] = daemon.problem;
    result["daemons"].push_back(std::move(entry));
  }
  for (const auto& member : status.members) result["etcdMembers"].push_back(member_json(member));
  if (!status.problem.empty()) result["problem"] = status.problem;
  return result;
}

// "" if there is none.
std::string find_data_problem(const ClusterDirectory& directory, const ClusterRecord& record) {
  if (RestoreJournal(record.data_dir).is_open())
    return "a `snapshot restore` has not finished; if it was interrupted, `kubeloop up` puts the previous data back";
  const bool is_lab_unfinished = is_lab_cluster(record.name) && !path_exists(directory.file("kubeconfig"));
  if (is_lab_unfinished || path_exists(directory.file(kUnfinishedMark)))
    return "its first start has not finished; if that was interrupted, `kubeloop up` completes it";
  const std::string problem = find_disk_problem(record);
  const auto& kubeadm = command_features().kubeadm;
  return problem.empty() && kubeadm ? kubeadm->describe_unfinished(record) : problem;
}

awaitable<ClusterStatus> find_cluster_status(const Env& env, boost::asio::io_context& context, std::string cluster,
                                             ClusterRecord record) {
  const ClusterDirectory directory = *ClusterDirectory::of(cluster);
  ClusterStatus found;
  found.members = co_await ask_etcd_members(env, record.etcd);
  const auto names = daemon_names(record);
  for (const auto& name : names) {
    auto daemon = co_await find_daemon_status(env, context, directory, record, name);
    if (is_etcd_name(name) && daemon.state == "running" && found.daemons.size() < found.members.size()) {
      const auto& member = found.members[found.daemons.size()];  // they come first, in the same order
      daemon.detail = member_detail(member);
      if (!member.problem.empty()) daemon.problem = daemon.detail;
    }
    found.daemons.push_back(std::move(daemon));
  }
  const auto has_no_problem = [](const auto& part) { return part.problem.empty(); };
  found.problem = find_data_problem(directory, record);
  found.is_well = found.problem.empty() && std::ranges::all_of(found.daemons, has_no_problem) &&
                  std::ranges::all_of(found.members, has_no_problem);
  std::optional<int> existing;
  if (found.is_well) existing = co_await count_nodes(env, context, cluster);
  found.nodes = existing.value_or(all_nodes(record));
  co_return found;
}

awaitable<int> status(const Env& env, boost::asio::io_context& context, StatusCommand command, Terminal& terminal) {
  const auto record = read_cluster(command.name);
  if (!record) co_return terminal.fail(record.error());
  const ClusterStatus found = co_await find_cluster_status(env, context, command.name, *record);
  const bool is_etcd_foreign = record->plane.has_etcd && record->plane.etcd_members == 0;
  if (command.output == "json") {
    print_json(status_json(*record, found));
  } else {
    print_text(fmt::format("cluster {} ({}), Kubernetes {}, {} node{}, {}{}\n", record->name, server_url(*record),
                           release_of(*record).text(), found.nodes, found.nodes == 1 ? "" : "s", record->store,
                           is_etcd_foreign ? "" : " in " + record->data_dir));
    for (const auto& member : found.members) {
      if (is_etcd_foreign) print_text(fmt::format("etcd {}  {}\n", member.endpoint, member_detail(member)));
    }
    for (const auto& daemon : found.daemons) print_text(daemon_line(daemon));
    if (!found.problem.empty()) print_text(found.problem + "\n");
  }
  if (has_instant_starts(*ClusterDirectory::of(command.name))) terminal.line(kInstantStartNote);
  if (record->is_kubeadm && cluster_state(*record) == "degraded" && is_daemon_alive(*record, "kubelet-sim"))
    terminal.line(kubeadm_advice(*record));
  else if (cluster_state(*record) != "running")
    terminal.line("kubeloop up --name " + command.name + " starts what is missing");
  co_return found.is_well ? 0 : 1;
}

}  // namespace

awaitable<std::string> status_as_json(const Env& env, boost::asio::io_context& context, std::string cluster,
                                      ClusterRecord record) {
  const ClusterStatus found = co_await find_cluster_status(env, context, cluster, record);
  co_return status_json(record, found).dump(2, ' ', true, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

int run_status(const StatusCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, boost::asio::io_context& context) { return status(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
