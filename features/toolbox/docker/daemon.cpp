// `dockerd`, as far as hardening needs it: its flags, daemon.json, its socket and its TCP port. The commands of
// `docker` do their work themselves, after they have checked that the daemon would serve their user.
#include <fmt/format.h>

#include "features/toolbox/console/other_units.hpp"
#include "features/toolbox/console/socket_units.hpp"
#include "features/toolbox/docker/engine.hpp"
#include "kubelet-sim/runtime/web_server.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

constexpr const char* kDaemonSocket = "/var/run/docker.sock";
constexpr const char* kDaemonConfig = "/etc/docker/daemon.json";
constexpr std::string_view kIdleSettings =
    "authorization-plugins bip cgroup-parent containerd data-root debug default-address-pools default-runtime "
    "default-ulimits dns exec-opts experimental features icc insecure-registries ip6tables iptables ipv6 labels "
    "live-restore log-driver log-level log-opts max-concurrent-downloads metrics-addr mtu no-new-privileges "
    "registry-mirrors runtimes seccomp-profile selinux-enabled storage-driver storage-opts userland-proxy userns-remap";

struct DaemonSetup {
  Words hosts;
  std::string group;
  Words notes;
};

// The error is in the words of dockerd, where it has some.
std::expected<DaemonSetup, std::string> read_daemon_setup(Shell& shell, const CommandLine& options) {
  DaemonSetup setup{options.values('H'), options.value('G', "docker")};
  const std::string path = shell.absolute(options.value("config-file", kDaemonConfig));
  const auto invalid = [&](const std::string& why) {
    return std::unexpected(fmt::format("unable to configure the Docker daemon with file {}: {}", path, why));
  };
  const auto text = read_node_config(*shell.process().files, path);
  if (!text && (options.has("config-file") || shell.find_file(path))) return invalid(text.error());
  const auto settings = api::parse_json(text && !trim(*text).empty() ? *text : "{}");
  if (!settings) return invalid(settings.error().message());
  if (!settings->is_object()) return invalid("it must hold a JSON object");
  for (const auto& [key, value] : settings->items()) {
    if ((key == "hosts" && options.has('H')) || (key == "group" && options.has('G')))
      return invalid("the following directives are specified both as a flag and in the configuration file: " + key);
    if (key == "hosts") {
      const auto is_text = [](const nlohmann::json& host) { return host.is_string(); };
      if (!value.is_array() || !std::all_of(value.begin(), value.end(), is_text))
        return invalid("hosts must be a list of strings");
      setup.hosts = value.get<Words>();
    } else if (key == "group") {
      if (!value.is_string()) return invalid("group must be a string");
      setup.group = value.get<std::string>();
    } else if (std::ranges::count(split(kIdleSettings, ' '), key) > 0) {
      setup.notes.push_back(fmt::format("kubeloop: {} is accepted, but its effect is not simulated", key));
    } else if (!key.starts_with("tls") || value != false) {
      return invalid(fmt::format("the directive {} is unknown or not simulated", key));
    }
  }
  if (setup.hosts.empty()) setup.hosts.emplace_back("unix://");
  return setup;
}

http::Response daemon_response(const WebRequest& web) {
  if (web.path.ends_with("/_ping")) return http::Response(200, "text/plain", "OK");
  if (web.path.ends_with("/version"))
    return http::Response(200, "application/json", "{\"Version\":\"simulated by kubeloop\"}\n");
  return http::Response(501, "application/json",
                        "{\"message\":\"kubeloop simulates only /_ping and /version of this API\"}\n");
}

// Returns the path of the socket, or "" for a port.
std::expected<std::string, std::string> open_daemon_host(Shell& shell, const std::string& host,
                                                         const std::string& group) {
  constexpr std::uint16_t kPlainPort = 2375;
  Process& self = shell.process();
  const std::string address = host.contains("://") ? host.substr(host.find("://") + 3) : host;
  if (host.starts_with("fd://")) {
    std::string path = open_socket_unit(*self.files, "docker");
    if (path.empty())
      return std::unexpected("no sockets found via socket activation; only a ListenStream with a path is simulated");
    return path;
  }
  if (host.starts_with("unix://")) {
    std::string path = address.empty() ? kDaemonSocket : shell.absolute(address);
    const auto id = find_group_id(*self.files, group);
    if (!id && group != "docker") return std::unexpected(fmt::format("group {} not found", group));
    if (shell.has_folder(path)) return std::unexpected(path + " is a directory");
    make_socket_file(*self.files, path, 0, id.value_or(0), 0660);
    return path;
  }
  const auto colon = address.rfind(':');
  const auto port = colon == std::string::npos ? kPlainPort : parse_number<std::uint16_t>(address.substr(colon + 1));
  if (port.value_or(0) == 0 || (host.contains("://") && !host.starts_with("tcp://")))
    return std::unexpected("invalid bind address format: " + host);
  const bool is_local =
      colon == 0 || address.empty() || address.starts_with("127.") || address.starts_with("localhost");
  if (!shell.container().network->listen({*port, is_local, self.now(), &self, serve_http(self, daemon_response)}))
    return std::unexpected(fmt::format("listen tcp {}: bind: address already in use", address));
  shell.fail("Warning: without TLS, everybody who reaches " + host + " has root access to this machine");
  return "";
}

// Of the one that has opened its sockets; 0 if there is none.
int id_of_daemon(const Machine& machine) {
  for (const auto& [id, process] : machine.system->processes->by_id) {
    if (process->is_lingering() && !process->line.empty() && base_name(process->line[0]) == "dockerd") return id;
  }
  return 0;
}

}  // namespace

void reach_daemon(const Engine& engine) {
  constexpr Duration kPoll = 10ms;
  constexpr int kMaxPolls = 200;
  FileSystem& files = *engine.machine.system->files;
  SystemService* service = find_service(engine.machine, "docker");
  if (service == nullptr) {  // as on the nodes of earlier releases
    if (!is_root(engine.shell)) engine.give_up("permission denied; only root can use it here, so try sudo");
    return;
  }
  if (id_of_daemon(engine.machine) == 0 && !is_masked(files, "docker")) {
    start_service(engine.machine, *service);
    for (int i = 0; i < kMaxPolls && id_of_daemon(engine.machine) == 0 && service->exit_status.empty(); ++i)
      engine.shell.process().sleep(kPoll);
  }
  const auto socket = files.find(kDaemonSocket);
  if (!socket || id_of_daemon(engine.machine) == 0)
    engine.give_up(
        fmt::format("Cannot connect to the Docker daemon at unix://{}. Is the docker daemon running?", kDaemonSocket));
  if (!socket->allows(engine.shell.container().credentials, File::kWrite))
    engine.give_up(fmt::format("permission denied while trying to connect to the Docker daemon socket at unix://{}",
                               kDaemonSocket));
}

}  // namespace kubeloop::kubelet_sim::docker

namespace kubeloop::kubelet_sim {

int run_dockerd(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.operands.empty()) return shell.fail("\"dockerd\" accepts no arguments");
  const auto setup = docker::read_daemon_setup(shell, options);
  if (!setup) return shell.fail(setup.error());
  for (const auto& note : setup->notes) shell.fail(note);
  if (options.has("validate")) return shell.fail("configuration OK", 0);
  if (!is_root(shell)) return shell.fail("dockerd needs to be started with root privileges");
  if (const int id = docker::id_of_daemon(machine); id != 0)
    return shell.fail(fmt::format("failed to start daemon: process with PID {} is still running", id));
  bool has_usual_socket = false;
  for (const auto& host : setup->hosts) {
    const auto socket = docker::open_daemon_host(shell, host, setup->group);
    if (!socket) return shell.fail("failed to load listeners: " + socket.error());
    has_usual_socket = has_usual_socket || socket->ends_with("/run/docker.sock");
    shell.fail("API listen on " + (socket->empty() ? host : *socket));
  }
  if (!has_usual_socket) remove_socket_file(*shell.process().files, docker::kDaemonSocket);
  shell.process().linger();
  return 0;
}

}  // namespace kubeloop::kubelet_sim
