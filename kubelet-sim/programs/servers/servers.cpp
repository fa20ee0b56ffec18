// Starts the server of a simulated container: checks what it needs, opens its ports, and lets it end on SIGTERM.
#include "kubelet-sim/programs/servers/needs.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kUnknownWorkTime = 2s;

bool has_mount_like(const Container& container, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(container.files->mounts(), [&](const auto& mount) {
    return std::ranges::any_of(parts, [&](std::string_view part) { return mount.first.contains(part); });
  });
}

bool goes_to_background(std::string_view name, const Words& line) {
  if (name == "httpd" || name == "apachectl") return !has_word(line, "FOREGROUND") && !has_word(line, "-X");
  return has_word(line, "--daemonize") || has_word(line, "--fork");
}

// Servers that do not speak HTTP hang up on whatever they get.
void hang_up(Process& process, Connection& connection) {
  process.read(*connection.in, kPipeBytes, process.now() + 1min);
}

int serve_here(Shell& shell, const ServerPlan& plan) {
  Process& server = shell.process();
  if (auto taken = open_ports(server, plan.ports, server.now() + plan.ready_after - server.lag)) {
    shell.fail(fmt::format("{}: [emerg] bind() to 0.0.0.0:{} failed (98: Address already in use)",
                           split(base_name(server.line.at(0)), ':')[0], taken));
    server.sleep(2s);
    return 1;
  }
  const std::int64_t port = plan.ports.empty() ? 0 : plan.ports[0].number;
  shell.print(server_text(plan.texts.greeting, server, port));
  server.pretend_memory(plan.memory);
  if (plan.handles_sigterm) server.handled.set(SIGTERM).set(SIGINT).set(SIGQUIT).set(SIGHUP);
  server.on_signal = [&server, port, farewell = plan.texts.farewell, reload = plan.reload, code = plan.sigterm_code,
                      time = plan.shutdown_time, is_stopping = plan.is_stopping](int number) {
    server.lag = Duration(0);
    if (number == SIGHUP) return reload ? reload(server) : void();
    if (server.streams[1] && !farewell.empty())
      server.streams[1]->put(server_text(farewell, server, port), server.wall());
    if (is_stopping) *is_stopping = true;
    server.exit_after(time, code);
  };
  server.linger();
  return 0;
}

}  // namespace

std::int64_t open_ports(Process& server, const std::vector<ServerPlan::Port>& ports, Instant from) {
  std::set<std::pair<std::int64_t, bool>> opened;
  for (const auto& port : ports) {
    if (port.number < 0 || !opened.emplace(port.number, port.is_udp).second) continue;
    auto accept = port.handler ? serve_http(server, port.handler) : serve_each(server, port.talk ? port.talk : hang_up);
    const bool is_open = server.container().network->listen(
        {port.number, port.is_loopback_only, from, &server, accept, port.is_udp, port.serves_api});
    // Nobody knows whether an unknown program really opens the ports that its container declares.
    if (!is_open && !server.container().runs_unknown_program) return port.number;
  }
  return 0;
}

int run_server(Shell& shell, const ServerPlan& plan) {
  if (!plan.is_daemon) return serve_here(shell, plan);
  auto daemon = shell.fork([plan](Shell& child) { return serve_here(child, plan); });
  daemon->ignored.set(SIGINT);
  shell.process().sleep(plan.ready_after + 1ms);
  return daemon->exit_code().value_or(0);
}

int run_site(Shell& shell, std::int64_t port, Site site, ServerPlan plan) {
  plan.texts = site.texts;
  plan.ports.push_back({port, std::move(site)});
  return run_server(shell, plan);
}

int run_unknown_server(Shell& shell, ServerPlan plan) {
  if (!shell.is_in_main_session()) return not_simulated(shell);  // it is rather a check than a server
  Container& container = shell.container();
  container.runs_unknown_program = true;
  const bool is_in_background = shell.process().ignored[SIGINT];
  if (container.is_meant_to_end && !is_in_background) {
    not_simulated(shell);
    shell.process().sleep(kUnknownWorkTime);
    return 0;
  }
  container.guess(shell.process().line.at(0) +
                  " is not simulated; it is taken for a server that answers every request");
  plan.texts = server_texts("", "");
  for (auto port : container.declared_ports) plan.ports.push_back({port, Site()});
  if (plan.ports.empty()) plan.ports.push_back({0, Site()});
  for (auto port : container.probed_ports) plan.ports.push_back({port, Site()});
  return run_server(shell, plan);
}

int run_image_server(Shell& shell, const KnownImage& image, const Words& line) {
  const std::string_view name = base_name(line[0]);
  if (!meet_needs(shell, image)) return 1;
  const bool serves_files = !image.ports.empty() && std::ranges::count(image.ports[0].paths, "/index.html") > 0;
  if ((name == "nginx" || name == "nginx-debug") && serves_files) return run_nginx(shell, image, line);
  ServerPlan plan;
  plan.texts = server_texts(name, image.name);
  plan.ready_after = image.ready_after;
  plan.memory = image.memory;
  if (image.listens_as_declared) return run_unknown_server(shell, plan);
  plan.handles_sigterm = name != "node" && name != "npm" && !name.starts_with("python");
  plan.is_daemon = goes_to_background(name, line);
  Site site;
  site.texts = plan.texts;
  site.text = option_value(line, {"-text", "--text"}, "hello-world");
  site.work = image.request_work;
  if (serves_files) site.root = plan.texts.root;
  // Nobody knows what stands in a configuration or in a website that comes with a volume.
  const bool has_own_site = has_mount_like(shell.container(), {"html", "www", "htdocs"});
  for (const auto& served : image.ports) {
    Site one = site;
    if (!has_own_site) one.paths = served.paths;
    if (served.sick_after != Duration::max())
      one.sick_from = shell.process().now() + image.ready_after + served.sick_after;
    std::int64_t port = whole_number(shell.variable(served.variable));
    if (port <= 0) port = served.port;
    if (plan.ports.empty()) port = port_in(line, port);
    const WebHandler handler = name == "podinfo" ? WebHandler(podinfo_page) : WebHandler(one);
    plan.ports.push_back({port, one.paths.empty() ? WebHandler() : depending_on_hosts(shell, image, handler)});
  }
  if (!image.ports.empty()) shell.container().guess(std::string(name) + " only listens; its own logic does not run");
  if (has_mount_like(shell.container(), {"/etc", "conf"})) plan.ports.push_back({0, site});
  return run_server(shell, plan);
}

std::int64_t port_in(const Words& line, std::int64_t otherwise) {
  auto value = option_value(line, {"--port", "-port", "--http-port", "-listen", "--listen", "-addr", "--address",
                                   "--web.listen-address", "-p", "-l", "--bind", "-b"});
  value = value.substr(value.rfind(':') + 1);
  return !value.empty() && std::ranges::all_of(value, is_digit) ? whole_number(value) : otherwise;
}

}  // namespace kubeloop::kubelet_sim
