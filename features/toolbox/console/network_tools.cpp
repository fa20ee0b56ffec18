// The network as a node shows it: ip, ss, netstat and lsof. None of them changes anything.
#include <fmt/format.h>

#include "features/toolbox/console/tools.hpp"
#include "kubelet-sim/programs/clients/clients.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct NodeDevice {
  std::string name, address;
  int bits = 0;
};

std::vector<std::shared_ptr<const api::Node>> cluster_nodes(const Shell& shell) {
  std::vector<std::shared_ptr<const api::Node>> nodes;
  if (const auto* network = cluster_network(shell)) {
    for (const auto& entry : network->cluster().nodes.all()) nodes.push_back(entry.second);
  }
  return nodes;
}

// The first address of the range of its pods; "" while it has none.
std::string pod_gateway(const api::Node& node) {
  const std::string& range = node.spec.podCIDR;
  return range.contains('.') ? range.substr(0, range.rfind('.')) + ".1" : "";
}

std::vector<NodeDevice> node_devices(const Machine& machine, const Shell& shell) {
  std::vector<NodeDevice> devices = {{"lo", "127.0.0.1", 8}, {"eth0", machine.system->network->address, 16}};
  for (const auto& node : cluster_nodes(shell)) {
    if (node->metadata.name == machine.node.name && !pod_gateway(*node).empty())
      devices.push_back({"cni0", pod_gateway(*node), 24});
  }
  return devices;
}

std::string device_text(const NodeDevice& device, std::size_t number, bool has_address, const CommandLine& options) {
  const bool is_loopback = device.name == "lo";
  const auto bytes = api::parse_ip(device.address).value_or(api::IpAddress()).bytes;
  const auto mac = is_loopback
                       ? "00:00:00:00:00:00"
                       : fmt::format("02:42:{:02x}:{:02x}:{:02x}:{:02x}", bytes[0], bytes[1], bytes[2], bytes[3]);
  const auto range = fmt::format("{}/{}", device.address, device.bits);
  const char* state = is_loopback ? "UNKNOWN" : "UP";
  if (options.has("br")) return fmt::format("{:16} {:14} {}\n", device.name, state, has_address ? range : mac);
  const auto inet = fmt::format("    inet {} scope {} {}\n", range, is_loopback ? "host" : "global", device.name);
  if (options.has("o") && has_address) return fmt::format("{}: {}{}", number, device.name, inet);
  std::string text =
      fmt::format("{}: {}: <{},UP,LOWER_UP> mtu {} qdisc noqueue state {} group default qlen 1000\n", number,
                  device.name, is_loopback ? "LOOPBACK" : "BROADCAST,MULTICAST", is_loopback ? 65536 : 1500, state);
  if (!options.has("4")) text += fmt::format("    link/{} {}\n", is_loopback ? "loopback" : "ether", mac);
  return has_address ? text + inet + "       valid_lft forever preferred_lft forever\n" : text;
}

Words node_routes(const Machine& machine, const Shell& shell) {
  const std::string own = machine.system->network->address;
  Words routes = {fmt::format("default via {} dev eth0 src {}", traffic::kHostAddress, own)};
  for (const auto& node : cluster_nodes(shell)) {
    const std::string gateway = pod_gateway(*node);
    const auto address =
        std::ranges::find(node->status.addresses, "InternalIP", [](const auto& one) { return one.type; });
    if (gateway.empty() || address == node->status.addresses.end()) continue;
    routes.push_back(node->metadata.name == machine.node.name
                         ? fmt::format("{} dev cni0 proto kernel scope link src {}", node->spec.podCIDR, gateway)
                         : fmt::format("{} via {} dev eth0 src {}", node->spec.podCIDR, address->address, own));
  }
  routes.push_back(fmt::format("{}.0.0/16 dev eth0 proto kernel scope link src {}",
                               own.substr(0, own.find('.', own.find('.') + 1)), own));
  return routes;
}

int show_routes(const Machine& machine, Shell& shell, const Words& operands) {
  const Words routes = node_routes(machine, shell);
  const std::string wanted = operands.size() > 2 ? operands[2] : "";
  if (operands.size() < 3 || operands[1] != "get") {
    for (const auto& route : routes) {
      if (wanted.empty() || route.contains(operands.back())) shell.print(route + "\n");
    }
    return 0;
  }
  const auto found = std::ranges::find_if(routes, [&](const std::string& route) {
    const auto range = route.substr(0, route.find(' '));
    const auto zeros = range.ends_with("/16") ? std::string_view("0.0/16") : "0/24";
    return range.ends_with(zeros) && wanted.starts_with(range.substr(0, range.size() - zeros.size()));
  });
  const std::string route = found == routes.end() ? routes[0] : *found;
  shell.print(wanted + replace_all(route.substr(route.find(' ')), " proto kernel scope link", "") +
              " uid 0\n    cache\n");
  return 0;
}

struct NodeSocket {
  std::int64_t port = 0;
  bool is_loopback_only = false, is_udp = false;
  std::string program;
  int id = 0;
  std::int64_t user = 0;

  std::string address() const { return fmt::format("{}:{}", is_loopback_only ? "127.0.0.1" : "0.0.0.0", port); }
};

// Those that listen, also for pods with hostNetwork.
std::vector<NodeSocket> node_sockets(Machine& machine, Instant now) {
  constexpr std::int64_t kSshPort = 22;
  std::vector<NodeSocket> sockets;
  for (const auto& [id, parent, process] : node_processes(machine)) {
    const Container& container = process->container();
    if (!container.network || container.network->address != machine.system->network->address) continue;
    const std::string program(base_name(std::string_view(process->line[0]).substr(0, process->line[0].find(':'))));
    for (const auto& one : container.network->listeners) {
      if (one.owner == process.get() && one.port != 0 && one.from <= now)
        sockets.push_back({one.port, one.is_loopback_only, one.is_udp, program, id, container.credentials.user});
    }
  }
  const auto add = [&](const NodeSocket& socket) {
    if (std::ranges::count(sockets, socket.port, &NodeSocket::port) == 0) sockets.push_back(socket);
  };
  add({kSshPort, false, false, "systemd", 1});
  std::ranges::stable_sort(sockets, {}, &NodeSocket::port);
  return sockets;
}

}  // namespace

int run_ip(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& operands = options.operands;
  if (operands.empty()) return shell.fail("Usage: ip [ -4 | -br | -o ] { address | link | route } [ show ... ]", 255);
  const auto is = [&](std::size_t at, std::string_view word) { return word.starts_with(operands[at]); };
  const bool shows = operands.size() == 1 || is(1, "show") || is(1, "list") || operands[1] == "ls" ||
                     (is(0, "route") && operands[1] == "get");
  if (!shows || !(is(0, "address") || is(0, "link") || is(0, "route")))
    return shell.fail("kubeloop: of ip, only showing addresses, links and routes is simulated");
  if (is(0, "route")) return show_routes(machine, shell, operands);
  const std::string wanted = operands.size() > 2 && operands.back() != "up" ? operands.back() : "";
  const auto devices = node_devices(machine, shell);
  if (!wanted.empty() && std::ranges::count(devices, wanted, &NodeDevice::name) == 0)
    return shell.fail(fmt::format("Device \"{}\" does not exist.", wanted));
  for (std::size_t i = 0; i < devices.size(); ++i) {
    if (wanted.empty() || devices[i].name == wanted)
      shell.print(device_text(devices[i], i + 1, is(0, "address"), options));
  }
  return 0;
}

int run_ss(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool is_ss = base_name(line[0]) == "ss", has_both = options.has("t") == options.has("u");
  const auto port = port_in_filter(shell, line[0], options.operands);
  if (refuses_connection_list(shell, options)) return kRefusalExitCode;
  std::vector<Words> rows;
  if (!is_ss) {
    shell.print("Active Internet connections (only servers)\n");
    rows.push_back({"Proto", "Recv-Q", "Send-Q", "Local Address", "Foreign Address", "State", "PID/Program name"});
  } else if (!options.has("H")) {
    rows.push_back({"Netid", "State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process"});
  }
  for (const auto& one : node_sockets(machine, shell.process().now())) {
    if ((!has_both && one.is_udp != options.has("u")) || (port != 0 && one.port != port)) continue;
    const std::string protocol = one.is_udp ? "udp" : "tcp";
    if (is_ss) {
      rows.push_back({protocol, one.is_udp ? "UNCONN" : "LISTEN", "0", one.is_udp ? "0" : "4096", one.address(),
                      "0.0.0.0:*", fmt::format("users:((\"{}\",pid={},fd=3))", one.program, one.id)});
    } else {
      rows.push_back({protocol, "0", "0", one.address(), "0.0.0.0:*", one.is_udp ? "" : "LISTEN",
                      fmt::format("{}/{}", one.id, one.program)});
    }
  }
  for (Words& row : rows) {
    if (!options.has("p")) row.pop_back();
    if (is_ss && !has_both) row.erase(row.begin());
  }
  shell.print(aligned_rows(rows));
  return 0;
}

int run_lsof(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.has('i')) return shell.fail("kubeloop: of lsof, only -i is simulated");
  const std::string filter = to_lower(options.operands.empty() ? options.value('i') : options.operands[0]);
  const auto port = port_in_filter(shell, "lsof", {filter});
  std::vector<Words> rows = {{"COMMAND", "PID", "USER", "FD", "TYPE", "DEVICE", "SIZE/OFF", "NODE", "NAME"}};
  for (const auto& one : node_sockets(machine, shell.process().now())) {
    if ((port != 0 && one.port != port) || filter.contains(one.is_udp ? "tcp" : "udp")) continue;
    const auto name =
        fmt::format("{}:{}{}", one.is_loopback_only ? "127.0.0.1" : "*", one.port, one.is_udp ? "" : " (LISTEN)");
    rows.push_back({one.program, std::to_string(one.id), account_name(shell, "/etc/passwd", one.user), "3u", "IPv4",
                    "0", "0t0", one.is_udp ? "UDP" : "TCP", name});
    if (options.has('t')) shell.print(fmt::format("{}\n", one.id));
  }
  if (rows.size() > 1 && !options.has('t')) shell.print(aligned_rows(rows));
  return rows.size() > 1 ? 0 : 1;
}

}  // namespace kubeloop::kubelet_sim
