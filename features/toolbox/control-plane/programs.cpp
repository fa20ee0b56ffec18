// Finds the program of a static pod, runs the scheduler and the controller manager, and has the helpers of all four.
#include "features/toolbox/control-plane/programs.hpp"

#include <fmt/format.h>

#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/os/images/image.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kDaemonPoll = 100ms;
constexpr Duration kWaitForHub = 1500ms;  // a component that finds no hub tries again only after seconds
constexpr std::size_t kMaxExportedFiles = 2000, kMaxExportedFileBytes = 1 << 20, kMaxExportedBytes = 16 << 20;
constexpr int kMaxExportedDepth = 16;

// Follows links as the container would, so the copies have none.
struct FileExport {
  FileSystem& files;
  std::string without;
  std::map<std::string, std::string> copies;
  std::size_t visited = 0, bytes = 0;

  void add(const std::string& path, int depth) {
    const auto file = ++visited <= kMaxExportedFiles ? files.find(path) : nullptr;
    if (!file || file->refresh || path == without) return;
    const std::size_t size = file->text().size();
    if (file->kind == File::Kind::kRegular && size <= kMaxExportedFileBytes && bytes + size <= kMaxExportedBytes) {
      bytes += size;
      copies[path] = file->text();
    }
    if (!file->is_folder() || depth == kMaxExportedDepth) return;
    copies[path + "/"];
    for (const auto& [name, entry] : File::Entries(file->entries())) add(path + "/" + name, depth + 1);
  }
};

Component component_named(std::string_view program) {
  if (program == "kube-apiserver") return Component::kApiServer;
  return program == "kube-scheduler" ? Component::kScheduler : Component::kControllerManager;
}

int follow_daemon(Shell& shell, const DaemonRequest& request) {
  const auto daemon = shell.container().kernel.control_plane->host->start(request);
  if (!daemon) return shell.fail("kubeloop: " + daemon.error().message());
  for (;; shell.process().sleep(kDaemonPoll)) {
    const auto code = (*daemon)->exit_code();
    pass_daemon_output(shell, **daemon);
    if (code) return *code;
  }
}

int print_component_help(Shell& shell, std::string_view program) {
  if (program == "etcd") return print_etcd_help(shell);
  if (!shell.container().kernel.control_plane->host) return not_simulated(shell);
  return follow_daemon(shell, {.component = component_named(program), .arguments = {"--help"}});
}

}  // namespace

std::optional<int> play_control_plane(Shell& shell, const Words& line) {
  const Container& container = shell.container();
  const auto name = base_name(line[0]);
  if (!container.is_static || !container.kernel.control_plane) return std::nullopt;
  const bool is_elected = name == "kube-scheduler" || name == "kube-controller-manager";
  if (!is_elected && name != "etcd" && name != "kube-apiserver") return std::nullopt;
  if (line.size() == 2 && (line[1] == "--help" || line[1] == "-h")) return print_component_help(shell, name);
  if (line.size() == 2 && line[1] == "--version") {
    const std::string tag = image_tag(container.image_name);
    shell.print(name == "etcd" ? "etcd Version: " + tag.substr(0, tag.find('-')) + "\n" : "Kubernetes " + tag + "\n");
    return 0;
  }
  if (!shell.is_in_main_session()) return std::nullopt;
  Process& self = shell.process();
  self.line = line;  // not shortened, since tls_of_control_plane() reads it
  self.handled.set(SIGTERM);
  self.on_signal = [&self](int) { self.exit_after(Duration(0), 0); };
  record_loaded_files(shell, line);
  if (is_elected) return run_elected_component(shell, line);
  return name == "etcd" ? run_etcd_member(shell, line) : run_kube_apiserver(shell, line);
}

int run_elected_component(Shell& shell, const Words& line) {
  ControlPlane& plane = *shell.container().kernel.control_plane;
  Process& self = shell.process();
  const bool is_scheduler = base_name(line[0]) == "kube-scheduler";
  const auto port = whole_number(component_flag(line, "secure-port", is_scheduler ? "10259" : "10257"));
  if (port > 0 && !listen_for_probes(shell, port, component_flag(line, "bind-address") == "127.0.0.1")) return 1;
  self.pretend_memory(is_scheduler ? 25 << 20 : 50 << 20);
  if (!plane.host) return self.linger(), 0;
  for (const Instant end = self.now() + kWaitForHub; !plane.is_serving && self.now() < end;) self.sleep(5ms);
  return follow_daemon(shell, daemon_request(shell, component_named(base_name(line[0])), line));
}

std::expected<std::string, std::string> read_component_file(Shell& shell, const std::string& path) {
  const auto file = shell.find_file(path);
  if (!file || path.empty()) return std::unexpected("open " + path + ": no such file or directory");
  if (file->is_folder()) return std::unexpected("read " + path + ": is a directory");
  return file->text();
}

void print_klog(Shell& shell, char level, std::string_view text) {
  shell.write(2, klog_line(level, shell.process().wall(), 1, text) + "\n");
}

std::pair<std::string, std::int64_t> host_and_port(std::string_view url) {
  if (const auto scheme = url.find("://"); scheme != std::string_view::npos) url.remove_prefix(scheme + 3);
  url = url.substr(0, url.find('/'));
  const auto colon = url.rfind(':');
  if (colon == std::string_view::npos) return {std::string(url), 0};
  return {std::string(url.substr(0, colon)), whole_number(url.substr(colon + 1))};
}

bool listen_for_probes(Shell& shell, std::int64_t port, bool is_loopback_only, const WebHandler& others) {
  const WebHandler handler = [others, is_real = shell.container().kernel.control_plane->host !=
                                                nullptr](const WebRequest& web) {
    if (others && !web.request.headers.get("User-Agent").starts_with("kube-probe/")) return others(web);
    // A probe must not fail because the way to the daemon does: a real one checks no certificate, and waits in no
    // queue.
    if (others && is_real) {
      http::Response answer = others(web);
      if (answer.code != 429 && answer.code != 503 && answer.code != 504) return answer;
    }
    const bool is_known = web.path.starts_with("/health") || web.path == "/livez" || web.path == "/readyz";
    return is_known ? http::Response(200, "text/plain", "ok")
                    : http::Response(404, "text/plain", "404 page not found\n");
  };
  if (open_ports(shell.process(), {{port, handler, is_loopback_only}}, shell.process().now()) == 0) return true;
  shell.fail(fmt::format("Error: failed to create listener: listen tcp {}:{}: bind: address already in use",
                         is_loopback_only ? "127.0.0.1" : "0.0.0.0", port));
  return false;
}

DaemonRequest daemon_request(Shell& shell, Component component, const Words& line, const std::string& without) {
  const Container& container = shell.container();
  DaemonRequest request;
  request.component = component;
  request.node = container.network->node;
  request.version = image_tag(container.image_name);
  request.arguments.assign(line.begin() + 1, line.end());
  for (const std::string& host : {container.kernel.control_plane->plan.address, container.network->address,
                                  std::string(kubeadm::kControlPlaneName), std::string("127.0.0.1")}) {
    request.api_addresses.push_back(fmt::format("{}:{}", host, kApiServerPort));
  }
  FileExport exported{*shell.process().files, without};
  for (const auto& [path, mount] : exported.files.mounts()) {
    if (path != "/") exported.add(path, 0);
  }
  request.files = std::move(exported.copies);
  return request;
}

std::string pass_daemon_output(Shell& shell, HostProcess& daemon) {
  std::string errors = daemon.take_errors();
  if (!errors.empty()) shell.write(2, errors);
  if (const auto output = daemon.take_output(); !output.empty()) shell.print(output);
  return errors;
}

}  // namespace kubeloop::kubelet_sim
