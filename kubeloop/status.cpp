// `kubeloop status`: shows which daemons of a cluster run and are ready, and why the others are not.
#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string_view>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "simulator/launcher/cluster_health.hpp"
#include "simulator/launcher/cluster_up.hpp"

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
    const std::string reason = co_await ask_daemon(env, context, directory, record, name);
    if (!reason.empty()) status.problem = "not ready: " + reason;
  } else if (state == ProcessState::kFrozen) {
    status.state = "frozen";
    status.problem = fmt::format("kill -CONT {} lets it continue", daemon.process.pid);
  } else {
    const std::string log = directory.file(fmt::format("logs/{}.log", name));
    const std::string end = end_of_file(log), reason = reason_of_end(end);
    status.state = end.ends_with(": stopped\n") ? "stopped" : "dead";
    status.problem = fmt::format("{}see {}", reason.empty() ? "" : reason + "; ", log);
  }
  co_return status;
}

std::string daemon_line(const DaemonStatus& daemon) {
  std::string detail = daemon.state == "off" ? "until a scenario starts it" : daemon.problem;
  if (daemon.has_process()) {
    detail = fmt::format("pid {:<8} port {}{}{}", daemon.pid, daemon.port, detail.empty() ? "" : "  ", detail);
  }
  return fmt::format("{:<20} {:<8} {}\n", daemon.name, daemon.state, detail);
}

nlohmann::ordered_json status_json(const ClusterRecord& record, const std::vector<DaemonStatus>& daemons,
                                   bool is_well) {
  auto result = cluster_json(record);
  result["ready"] = is_well;
  for (const auto& daemon : daemons) {
    nlohmann::ordered_json entry = {{"name", daemon.name}, {"state", daemon.state}};
    if (daemon.has_process()) entry.update({{"pid", daemon.pid}, {"port", daemon.port}});
    if (!daemon.problem.empty()) entry["problem"] = daemon.problem;
    result["daemons"].push_back(std::move(entry));
  }
  return result;
}

awaitable<int> status(const Env& env, boost::asio::io_context& context, StatusCommand command, Terminal& terminal) {
  const auto record = read_cluster(command.name);
  if (!record) co_return terminal.fail(record.error());
  const ClusterDirectory directory = *ClusterDirectory::of(command.name);
  std::vector<DaemonStatus> daemons;
  for (const char* name : kDaemons) {
    auto daemon = co_await find_daemon_status(env, context, directory, *record, name);
    daemons.push_back(std::move(daemon));
  }
  const bool is_well = std::ranges::all_of(daemons, [](const auto& daemon) { return daemon.problem.empty(); });
  if (command.output == "json") {
    print_json(status_json(*record, daemons, is_well));
  } else {
    print_text(fmt::format("cluster {} ({}), {} nodes, {} in {}\n", record->name, server_url(*record), record->nodes,
                           record->store, record->data_dir));
    for (const auto& daemon : daemons) print_text(daemon_line(daemon));
  }
  if (cluster_state(*record) != "running")
    terminal.line("kubeloop up --name " + command.name + " starts what is missing");
  co_return is_well ? 0 : 1;
}

}  // namespace

int run_status(const StatusCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, boost::asio::io_context& context) { return status(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
