// The commands that ask a server: curl, wget, nc, nslookup and the clients of databases.
#include <fmt/format.h>

#include "kubelet-sim/servers/web_server.hpp"
#include "kubelet-sim/shell/commands/commands.hpp"

namespace kubeloop::kubelet_sim {

int play_web_client(Shell& shell, const Words& line) {
  const bool is_curl = base_name(line[0]) == "curl";
  const CommandLine options(line, is_curl ? "omHXdw" : "OTt");
  if (options.operands.empty()) return shell.fail(line[0] + ": no URL specified", is_curl ? 2 : 1);
  std::string url = options.operands.back();
  if (auto scheme = url.find("://"); scheme != std::string::npos) url.erase(0, scheme + 3);
  const std::string host = url.substr(0, url.find('/')), name = host.substr(0, host.find(':'));
  const auto port = name == host ? 80 : whole_number(host.substr(name.size() + 1));
  auto connection = connect_to(shell.process(), name, port, 2min);
  if (!connection) return shell.fail(fmt::format("{}: can't connect to {}", line[0], host), is_curl ? 7 : 1);
  const http::Request request("GET", url == host ? "/" : url.substr(host.size()));
  const auto response = exchange_http(shell.process(), *connection, request, host, Instant::max());
  if (!response) return shell.fail(line[0] + ": " + response.error(), is_curl ? 52 : 1);
  if (response->code >= 400 && (!is_curl || options.has('f'))) {
    return shell.fail(fmt::format("{}: server returned error: {}", line[0], response->code), is_curl ? 22 : 1);
  }
  shell.print(response->text());
  return 0;
}

int play_lookup(Shell& shell, const Words& line) {
  const auto addresses = resolve_host(shell.process(), line.back());
  if (!addresses) return shell.fail(fmt::format("** server can't find {}: NXDOMAIN", line.back()));
  for (const auto& address : *addresses) shell.print(fmt::format("Name:\t{}\nAddress: {}\n", line.back(), address));
  return 0;
}

int play_netcat(Shell& shell, const Words& line) {
  const Words operands = CommandLine(line, "wp").operands;
  if (operands.size() < 2) return shell.fail(line[0] + ": missing host");
  return connect_to(shell.process(), operands[0], whole_number(operands[1]), 2min) ? 0 : 1;
}

int play_database_client(Shell& shell, const Words& line) {
  const auto& listeners = shell.container().network->listeners;
  const std::string host(option_value(line, {"-h", "--host", "-H"}, "localhost"));
  if (!connect_to(shell.process(), host, listeners.empty() ? 0 : listeners[0].port, 2min)) {
    return shell.fail(line[0] + ": could not connect to server: Connection refused");
  }
  if (line[0] == "redis-cli") return shell.print("PONG\n"), 0;
  return not_simulated(shell);
}

}  // namespace kubeloop::kubelet_sim
