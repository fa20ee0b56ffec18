// The commands that examine the network of a pod: ping, its open ports (netstat, ss) and its addresses (ip, ifconfig).
#include <fmt/format.h>

#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/os/shell/prompt_refusals.hpp"

#include <algorithm>

namespace kubeloop::kubelet_sim {
namespace {

// "" if the address answers.
std::string why_no_echo(Shell& shell, const std::string& ip) {
  auto* network = cluster_network(shell);
  if (ip.starts_with("127.")) return "";
  if (!network) return "the container has no network";
  const auto way = network->route_to(network->party_of(*shell.container().network), ip, {0, "ICMP"});
  return way.is_reached() ? "" : way.reason;
}

// Returns false if a signal came first.
bool wait_unless_interrupted(Process& process, Instant until) {
  process.is_interruptible = true;
  while (process.wait(until)) {
  }
  process.is_interruptible = false;
  return process.pending.none();
}

struct NetworkDevice {
  int number;
  std::string name, ip, mask;
  int bits, mtu;
  std::string flags, link, mac;
};

// The one that is named, else both.
std::vector<NetworkDevice> network_devices(const Shell& shell, const Words& words) {
  const auto& ip = shell.container().network->address;
  const auto bytes = api::parse_ip(ip).value_or(api::IpAddress()).bytes;
  const NetworkDevice loopback{1,     "lo",       "127.0.0.1", "255.0.0.0",        8,
                               65536, "LOOPBACK", "loopback",  "00:00:00:00:00:00"};
  const bool is_node = shell.container().is_machine;
  const NetworkDevice ethernet{2,
                               "eth0",
                               ip,
                               is_node ? "255.255.0.0" : "255.255.255.0",
                               is_node ? 16 : 24,
                               1500,
                               "BROADCAST,MULTICAST",
                               "ether",
                               fmt::format("{}:{:02x}:{:02x}:{:02x}:{:02x}", is_node ? "02:42" : "0a:58", bytes[0],
                                           bytes[1], bytes[2], bytes[3])};
  if (std::ranges::count(words, "lo") > 0) return {loopback};
  return std::ranges::count(words, "eth0") > 0 ? std::vector{ethernet} : std::vector{loopback, ethernet};
}

// Whatever its user is: the ping of most images needs no raw socket.
bool has_raw_sockets(const Container& container) {
  return Credentials{.capabilities = container.credentials.capabilities}.can(Capability::kNetRaw);
}

std::string listener_row(const Listener& one, bool is_ss, const std::string& owner) {
  const char* ip = one.is_loopback_only ? "127.0.0.1" : "0.0.0.0";
  const auto port = one.port == 0 ? "*" : std::to_string(one.port);
  if (is_ss) {
    return fmt::format("{} 0      {:<6} {:>13}:{:<5}      0.0.0.0:*    {}\n", one.is_udp ? "UNCONN" : "LISTEN",
                       one.is_udp ? 0 : 511, ip, port, owner);
  }
  return fmt::format("{}        0      0 {:<23} {:<23} {:<11} {}\n", one.is_udp ? "udp" : "tcp", ip + (":" + port),
                     "0.0.0.0:*", one.is_udp ? "" : "LISTEN", owner);
}

// `operands` begin with the object and the verb of `ip`, which may be cut short.
bool changes_network(const Words& operands) {
  if (operands.size() < 2 || operands[1].empty() || operands[1] == "s") return false;
  return std::ranges::any_of(Words{"add", "append", "change", "delete", "flush", "replace", "set"},
                             [&](const std::string& verb) { return verb.starts_with(operands[1]); });
}

int change_network(Shell& shell, const Words& operands) {
  if (!shell.container().credentials.can(Capability::kNetAdmin))
    return shell.fail(std::string(shell.has_busybox() ? "ip: " : "") + "RTNETLINK answers: Operation not permitted", 2);
  if (shell.container().is_machine && refuses_at_prompt(shell, "changing the network")) return kRefusalExitCode;
  // In a container, people type it to try out a capability.
  if (is_at_prompt(shell)) shell.fail("kubeloop: that is permitted, but the network does not change");
  shell.container().guess(fmt::format("ip {} {} is assumed to succeed, and changes nothing", operands[0], operands[1]));
  return 0;
}

}  // namespace

int play_ping(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.operands.empty()) return shell.fail("Usage: ping [OPTIONS] HOST");
  Process& process = shell.process();
  const bool is_busybox = shell.has_busybox();
  const auto& host = options.operands.back();
  const auto ips = resolve_host(process, host);
  if (!ips && is_busybox) return fail_by_rule(shell, "ping: bad address '" + host + "'", ips.error().rule);
  if (!ips) return fail_by_rule(shell, "ping: " + host + ": Name or service not known", ips.error().rule, 2);
  const std::size_t size = byte_count(options.value("s", "56"));  // without the headers of ICMP (8) and IP (20)
  shell.print(is_busybox ? fmt::format("PING {} ({}): {} data bytes\n", host, ips->front(), size)
                         : fmt::format("PING {} ({}) {}({}) bytes of data.\n", host, ips->front(), size, size + 28));
  if (is_busybox && !has_raw_sockets(shell.container())) return shell.fail("ping: permission denied (are you root?)");
  process.handled.set(SIGINT);
  const Instant end = process.now() + options.seconds("w", kLongestRun);
  auto pause = [&](Duration time) {
    return wait_unless_interrupted(process, std::min(end, process.now() + time)) && process.now() < end;
  };
  std::int64_t sent = 0, received = 0;
  std::string rule;
  do {
    process.work(kForkCost);
    const auto before = std::exchange(rule, why_no_echo(shell, ips->front()));
    received += rule.empty();
    if (options.has("q")) continue;
    if (rule != before) fail_by_rule(shell, "", rule);
    if (!rule.empty()) continue;
    shell.print(fmt::format("{} bytes from {}: {}seq={} ttl=63 time=0.080 ms\n", size + 8, ips->front(),
                            is_busybox ? "" : "icmp_", sent + !is_busybox));
  } while (++sent != whole_number(options.value("c")) && pause(options.seconds("i", 1s)));
  if (received == 0) pause(options.seconds("W", 10s));
  process.pending.reset();
  shell.print(fmt::format("\n--- {} ping statistics ---\n{} packets transmitted, {} {}received, {}% packet loss\n",
                          host, sent, received, is_busybox ? "packets " : "", 100 * (sent - received) / sent));
  if (received > 0)
    shell.print(fmt::format("{} min/avg/max = 0.080/0.080/0.080 ms\n", is_busybox ? "round-trip" : "rtt"));
  return received > 0 ? 0 : 1;
}

int play_netstat(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool is_ss = base_name(line[0]) == "ss", has_owners = options.has("p");
  const bool has_servers = options.has("l") || options.has("a");
  if (refuses_connection_list(shell, options)) return kRefusalExitCode;
  const bool has_both = options.has("t") == options.has("u");
  std::string text = is_ss ? "State  Recv-Q Send-Q Local Address:Port  Peer Address:Port Process\n"
                           : fmt::format(
                                 "Active Internet connections ({} servers)\n"
                                 "Proto Recv-Q Send-Q Local Address           Foreign Address         State       {}\n",
                                 has_servers ? "only" : "w/o", has_owners ? "PID/Program name" : "");
  if (is_ss && has_both) text.insert(0, "Netid ");
  if (options.has("H")) text.clear();
  const auto port = port_in_filter(shell, line[0], options.operands);
  for (const auto& one : shell.container().network->listeners) {
    if (port != 0 && one.port != port) continue;
    if (!has_servers || (!has_both && one.is_udp != options.has("u")) || one.from > shell.process().now()) continue;
    std::string owner = has_owners && !is_ss ? "-" : "";
    if (has_owners && !one.owner->line.empty() && one.owner->container().processes == shell.container().processes) {
      const auto name = base_name(std::string_view(one.owner->line[0]).substr(0, one.owner->line[0].find(':')));
      owner = is_ss ? fmt::format("users:((\"{}\",pid={},fd=3))", name, one.owner->id())
                    : fmt::format("{}/{}", one.owner->id(), name);
    }
    if (is_ss && has_both) text += one.is_udp ? "udp   " : "tcp   ";
    text += listener_row(one, is_ss, owner);
  }
  shell.print(text);
  return 0;
}

int play_ip(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& operands = options.operands;
  if (operands.empty()) return shell.fail("Usage: ip [OPTIONS] address|route|link [ARGS]");
  if (changes_network(operands)) return change_network(shell, operands);
  auto is = [&](std::string_view object) { return object.starts_with(operands[0]); };
  const bool shows = operands.size() == 1 || operands[1] == "s" || operands[1] == "show" || operands[1] == "list";
  if (!shows || !(is("address") || is("link") || is("route"))) return not_simulated(shell);
  if (is("route")) {
    if (operands.size() > 2 && refuses_at_prompt(shell, "a filter for routes")) return kRefusalExitCode;
    const auto ip = shell.container().network->address;
    shell.print(fmt::format("default via {0}.1 dev eth0\n{0}.0/24 dev eth0 scope link src {1}\n",
                            ip.substr(0, ip.rfind('.')), ip));
    return 0;
  }
  const auto devices = network_devices(shell, operands);
  const bool names_device =
      (operands.size() == 3 && operands[2] != "up") || (operands.size() == 4 && operands[2] == "dev");
  if (names_device && devices.size() > 1) {
    const char* form = shell.has_busybox() ? "ip: can't find device '{}'" : "Device \"{}\" does not exist.";
    return shell.fail(fmt::format(fmt::runtime(form), operands.back()));
  }
  for (const auto& one : devices) {
    if (options.has("br")) {
      shell.print(fmt::format("{:16} {:14} {}\n", one.name, one.name == "lo" ? "UNKNOWN" : "UP",
                              is("link") ? one.mac : fmt::format("{}/{}", one.ip, one.bits)));
      continue;
    }
    const auto inet =
        fmt::format("    inet {}/{} scope {} {}\n", one.ip, one.bits, one.name == "lo" ? "host" : "global", one.name);
    shell.print(fmt::format("{}: {}", one.number, one.name));
    if (!options.has("o") || is("link")) {
      shell.print(
          fmt::format(": <{},UP,LOWER_UP> mtu {} qdisc noqueue{}", one.flags, one.mtu, options.has("o") ? "\\" : "\n"));
      if (!options.has("4") || is("link")) shell.print(fmt::format("    link/{} {}\n", one.link, one.mac));
    }
    if (is("address")) shell.print(inet);
  }
  return 0;
}

int play_ifconfig(Shell& shell, const Words& line) {
  const char* form =
      shell.has_busybox()
          ? "{0:<9} Link encap:{7}  HWaddr {6}\n          inet addr:{1}  Mask:{2}\n          UP RUNNING  MTU:{3}\n\n"
          : "{0}: flags=<UP,{4},RUNNING>  mtu {3}\n        inet {1}  netmask {2}\n        {5} {6}  ({7})\n\n";
  const Words operands = CommandLine(shell, line).operands;
  if (operands.size() > 1) return change_network(shell, {"link", "set"});
  const auto devices = network_devices(shell, operands);
  if (!operands.empty() && devices.size() > 1) {
    return shell.fail(fmt::format("{}{}: error fetching interface information: Device not found",
                                  shell.has_busybox() ? "ifconfig: " : "", operands[0]));
  }
  for (auto one = devices.rbegin(); one != devices.rend(); ++one) {
    shell.print(fmt::format(fmt::runtime(form), one->name, one->ip, one->mask, one->mtu, one->flags, one->link,
                            one->mac, one->name == "lo" ? "Local Loopback" : "Ethernet"));
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
