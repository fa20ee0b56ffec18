// The program coredns. It reads its Corefile and hands it to the network, whose model answers the queries.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/addons/network_addons.hpp"
#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/image.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kCorefileReloadPeriod = 30s, kCoreDnsShutdownTime = 100ms;
constexpr std::int64_t kCoreDnsMemory = 15 << 20;

std::optional<std::string> corefile_input(Shell& shell, const std::string& path) {
  const auto file = shell.find_file(path);
  if (!file || file->is_folder()) return std::nullopt;
  shell.scan(file->text().size());
  return file->text().substr(0, traffic::kMaxCorefileBytes + 1);
}

std::expected<traffic::Corefile, std::string> load_corefile(Shell& shell, const std::string& text,
                                                            const std::string& path) {
  auto corefile = traffic::parse_corefile(text, path, [&](const auto& name) { return corefile_input(shell, name); });
  if (!corefile) return corefile;
  for (const auto& name : corefile->idle_plugins) shell.container().guess("the plugin " + name + " has no effect");
  return corefile;
}

// The line with which the plugin loop ends the program; "" if no query comes back.
std::string forwarding_loop(const traffic::Corefile& corefile, const traffic::Cluster& cluster, const Container& own) {
  const auto* pod = cluster.pods.find(own.network->namespace_ + "/" + own.network->pod);
  auto is_itself = [&](const std::string& server) {
    const auto ip = server.substr(0, server.rfind(':'));
    if (!server.ends_with(":53")) return false;
    if (ip == "127.0.0.1" || ip == own.network->address) return true;
    return pod && std::ranges::any_of(cluster.services.with(ip), [&](const traffic::Service* service) {
             const auto& selector = service->spec.selector;
             return service->metadata.namespace_ == pod->metadata.namespace_ && !selector.empty() &&
                    std::ranges::includes(pod->metadata.labels, selector);
           });
  };
  for (const auto& block : corefile.blocks) {
    for (const auto& forward : block.forwards) {
      if (!block.detects_loops || block.port != 53 || !traffic::zone_of({forward.zone}, block.zones[0])) continue;
      if (std::ranges::none_of(forward.servers, is_itself)) continue;
      return fmt::format("[FATAL] plugin/loop: Loop ({}:53 -> :53) detected for zone \"{}.\"", own.network->address,
                         block.zones[0]);
    }
  }
  return "";
}

// Returns a port that is in use, or 0.
std::int64_t open_coredns_ports(Process& server, const traffic::Corefile& corefile) {
  std::vector<ServerPlan::Port> ports;
  for (const auto& block : corefile.blocks) {
    ports.push_back({.number = block.port});
    ports.push_back({.number = block.port, .is_udp = true});
  }
  for (const auto& [number, path] : corefile.web_ports) {
    ports.push_back({number, [path](const WebRequest& web) {
                       if (web.path != path) return error_page(404);
                       return http::Response(200, "text/plain", path == "/metrics" ? "coredns_build_info 1\n" : "OK");
                     }});
  }
  server.container().network->close_listeners(server);
  return open_ports(server, ports, server.now() - server.lag);
}

std::string coredns_greeting(const traffic::Corefile& corefile, const Container& container) {
  std::string text;
  for (const auto& block : corefile.blocks) {
    for (const auto& zone : block.zones) text += fmt::format("{}.:{}\n", zone, block.port);
  }
  const auto tag = image_tag(container.image_name);
  return text + "CoreDNS-" + tag.substr(tag.starts_with('v') ? 1 : 0) + "\nlinux/amd64\n";
}

// Looks at the file again for as long as the running configuration has the plugin reload.
int keep_reloading(Shell& shell, traffic::NameServer& server, const std::string& path, std::string text) {
  Process& self = shell.process();
  self.lag = Duration(0);  // only the present file can be read
  for (;;) {
    if (!server.corefile.reloads) {
      self.wait();
      continue;
    }
    self.sleep(kCorefileReloadPeriod);
    const auto present = corefile_input(shell, path);
    if (!present || std::exchange(text, *present) == *present) continue;
    shell.print("[INFO] Reloading\n");
    auto corefile = load_corefile(shell, text, path);
    if (!corefile) {
      shell.print(fmt::format("[ERROR] plugin/reload: Corefile changed but reload failed: {}\n", corefile.error()));
      continue;
    }
    const auto loop = forwarding_loop(*corefile, cluster_network(shell)->cluster(), shell.container());
    if (!loop.empty()) return shell.fail(loop);
    server.corefile = std::move(*corefile);
    open_coredns_ports(self, server.corefile);
    shell.print("[INFO] Reloading complete\n");
  }
}

}  // namespace

int run_coredns(Shell& shell, const Words& line) {
  const std::string given(option_value(line, {"-conf", "--conf"})), path = given.empty() ? "Corefile" : given;
  const auto found = corefile_input(shell, path);
  if (!found && !given.empty())
    return shell.fail(fmt::format("loading Caddyfile via flag: open {}: no such file or directory", path));
  const auto text = found.value_or(".:53");
  auto corefile = load_corefile(shell, text, path);
  if (!corefile) return shell.fail(corefile.error());
  Process& self = shell.process();
  if (const auto taken = open_coredns_ports(self, *corefile))
    return shell.fail(fmt::format("Listen: listen tcp :{}: bind: address already in use", taken));
  shell.print(coredns_greeting(*corefile, shell.container()));
  auto& network = *cluster_network(shell);
  if (const auto loop = forwarding_loop(*corefile, network.cluster(), shell.container()); !loop.empty())
    return shell.fail(loop);
  self.pretend_memory(kCoreDnsMemory);
  self.handled.set(SIGTERM).set(SIGINT);
  self.on_signal = [&self](int) {
    self.lag = Duration(0);
    self.exit_after(kCoreDnsShutdownTime, 0);
  };
  const auto server = std::make_shared<traffic::NameServer>(traffic::NameServer{std::move(*corefile), self.streams[1]});
  network.add_name_server(*shell.container().network, server);
  return keep_reloading(shell, *server, path, text);
}

}  // namespace kubeloop::kubelet_sim
