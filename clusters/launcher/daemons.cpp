// The daemons of a cluster that exists: which there are, and how one is started again or stopped. Declared in
// cluster_up.hpp.
#include <fmt/format.h>
#include <signal.h>

#include <ranges>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "libs/client/component_main.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kTermLimit = std::chrono::seconds(5);
constexpr int kInUseCode = 7;  // the exit code of a daemon whose port or data is in use

}  // namespace

std::string last_log_line(const ClusterDirectory& directory, const std::string& daemon) {
  auto text = read_file(directory.file("logs/" + daemon + ".log"));
  if (!text) return "";
  constexpr std::string_view kAfterWrongFlag = "Run with --help for more information.\n";
  if (text->ends_with(kAfterWrongFlag)) text->resize(text->size() - kAfterWrongFlag.size());
  while (!text->empty() && text->back() == '\n') text->pop_back();
  const std::string line = text->substr(text->rfind('\n') + 1);  // npos + 1 is 0
  const std::string failure = etcd_failure_in(line);
  return failure.empty() ? line : daemon + ": " + failure;
}

std::vector<std::string> daemon_names(const ClusterRecord& record) {
  auto names = etcd_member_names(record.plane);
  for (auto& name : apiserver_names(record.plane)) names.push_back(std::move(name));
  if (has_balancer(record)) names.emplace_back(kBalancer);
  names.insert(names.end(), {"scheduler", "controller-manager", "kubelet-sim"});
  return names;
}

bool is_daemon_alive(const ClusterRecord& record, const std::string& name) {
  auto it = record.daemons.find(name);
  return it != record.daemons.end() && is_alive(it->second.process);
}

std::vector<std::string> living_daemons(const ClusterRecord& record) {
  auto names = daemon_names(record);
  std::erase_if(names, [&](const std::string& name) { return !is_daemon_alive(record, name); });
  return names;
}

awaitable<Result<void>> check_running(const Env& env, ClusterDirectory directory, ProcessId process, std::string name) {
  ProcessState state = state_of(process);
  if (state == ProcessState::kRunning) co_return Result<void>();
  if (state == ProcessState::kFrozen) {
    co_return failure(500, "InternalError",
                      fmt::format("{0} is frozen: SIGSTOP has stopped process {1}; `kill -CONT {1}` lets it continue",
                                  name, process.pid));
  }
  co_await wait_until_gone(env, process, kKillLimit);
  int code = exit_code_of(process);  // -1 if another `up` has started it
  if (code <= 0 || code == 128 + SIGKILL || code == 128 + SIGTERM) {
    co_return failure(500, kEnded, name + " was killed or stopped while the cluster started");
  }
  std::string line = last_log_line(directory, name);
  // Skips the time and level of the log line.
  const std::string program = is_apiserver_name(name) ? "apiserver" : name;
  if (auto start = line.find(program + ": "); start != std::string::npos) line = line.substr(start);
  if (line.empty()) line = name + " ended";
  bool is_taken = code == kInUseCode || (is_etcd_name(name) && line.contains("address already in use"));
  const bool has_fixed_port = is_apiserver_name(name) || is_etcd_name(name) || name == kBalancer;
  if (is_taken && !has_fixed_port) co_return failure(500, kEnded, line);
  co_return failure(is_taken ? 409 : 500, is_taken ? "AddressInUse" : "InternalError", line);
}

awaitable<void> stop_daemons(const Env& env, const ClusterRecord& record) {
  // Each goes before those to which it writes, for example to release its lease.
  const auto names = daemon_names(record);
  for (const auto& name : std::views::reverse(names)) {
    auto it = record.daemons.find(name);
    if (it == record.daemons.end()) continue;
    ProcessId process = it->second.process;
    send_signal(process, SIGTERM);
    send_signal(process, SIGCONT);  // a frozen process cannot stop
    const Duration limit = name == "kubelet-sim" ? kSavingLimit : kTermLimit;
    bool is_gone = co_await wait_until_gone(env, process, limit);
    if (!is_gone) {
      send_signal(process, SIGKILL);
      co_await wait_until_gone(env, process, kKillLimit);
    }
    exit_code_of(process);
  }
}

Result<ProcessId> restart_daemon(const ClusterDirectory& directory, ClusterRecord& record, const std::string& name,
                                 bool dies_with_parent) {
  auto it = record.daemons.find(name);
  if (it == record.daemons.end()) return failure(404, "NotFound", "the cluster has no component " + name);
  if (record.is_kubeadm && name != "kubelet-sim") return failure(409, "Conflict", kubeadm_advice(record));
  Daemon& daemon = it->second;
  daemon.identity = client::new_identity();
  record.off.erase(name);
  DaemonStart start;
  start.argv = daemon.argv;
  start.environment[client::kIdentityVariable] = daemon.identity;
  start.log_path = directory.file("logs/" + name + ".log");
  start.dies_with_parent = dies_with_parent;
  return spawn_daemon(start, [&](ProcessId process) {
    daemon.process = process;
    return directory.write(record);
  });
}

std::string server_url(const ClusterRecord& record) {
  return fmt::format("{}://127.0.0.1:{}", record.is_insecure ? "http" : "https", record.port);
}

std::string apiserver_url(const ClusterRecord& record, const std::string& name) {
  const auto daemon = record.daemons.find(name);
  const int port = daemon == record.daemons.end() ? 0 : daemon->second.port;
  return fmt::format("{}://127.0.0.1:{}", record.is_insecure ? "http" : "https", port);
}

}  // namespace kubeloop::simulator
