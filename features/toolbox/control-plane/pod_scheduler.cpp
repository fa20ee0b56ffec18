// Gives the daemon the files of the pod's ConfigMaps and a kubeconfig with its token, and copies its output to the log.
#include "features/toolbox/control-plane/pod_scheduler.hpp"

#include <fmt/format.h>

#include "features/toolbox/control-plane/programs.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr long kMaxPodSchedulers = 4;  // the control plane needs the other processes of the host
constexpr std::size_t kMaxSchedulerFileBytes = 4 << 20;
constexpr Duration kSchedulerPoll = 100ms;
constexpr const char* kSchedulerTokenFolder = "/var/run/secrets/kubernetes.io/serviceaccount";
constexpr const char* kInClusterConfig = "/var/run/in-cluster.conf";

void add_projected_files(Shell& shell, DaemonRequest& request) {
  std::size_t bytes = 0;
  for (const auto& [path, mount] : shell.process().files->mounts()) {
    if (path == kSchedulerTokenFolder) continue;
    const std::string data = path + "/..data/";
    const auto add = [&, folder = path](const std::string& below, File& file, int /*depth*/) {
      bytes += file.text().size();
      if (file.kind == File::Kind::kRegular && bytes <= kMaxSchedulerFileBytes)
        request.files[path_below(folder, below.substr(data.size()))] = file.text();
      return true;
    };
    std::ignore = walk_files(shell, "kube-scheduler", data, add);  // the daemon names the file that it misses
  }
}

// Without a token, the daemon says that it has no configuration.
void add_in_cluster_config(Shell& shell, DaemonRequest& request) {
  api::KubeConfig config;
  config.server = "https://" + request.api_addresses.at(0);
  config.token = shell.text_of_file(path_below(kSchedulerTokenFolder, "token"));
  config.ca_pem = shell.text_of_file(path_below(kSchedulerTokenFolder, "ca.crt"));
  if (config.token.empty()) return;
  request.files[kInClusterConfig] = api::write_kubeconfig(config);
  request.arguments.push_back(fmt::format("--kubeconfig={}", kInClusterConfig));
}

}  // namespace

std::optional<int> play_pod_scheduler(Shell& shell, const Words& line) {
  const ControlPlane* plane = shell.container().kernel.control_plane;
  if (base_name(line[0]) != "kube-scheduler" || !plane || !plane->host) return std::nullopt;
  if (!shell.is_in_main_session() || shell.container().is_machine) return std::nullopt;
  if (plane->pod_schedulers.use_count() > kMaxPodSchedulers)
    return shell.fail(fmt::format("kubeloop: a cluster runs at most {} schedulers in pods", kMaxPodSchedulers));
  const auto slot = plane->pod_schedulers;
  Process& self = shell.process();
  self.lag = Duration(0);  // a daemon has no past to catch up with
  self.handled.set(SIGTERM);
  self.on_signal = [&self](int) { self.exit_after(Duration(0), 0); };
  const auto port = whole_number(component_flag(line, "secure-port", "10259"));
  if (port > 0 && !listen_for_probes(shell, port, component_flag(line, "bind-address") == "127.0.0.1")) return 1;
  self.pretend_memory(25 << 20);
  DaemonRequest request = daemon_request(shell, Component::kScheduler, line);
  request.is_of_control_plane = false;
  add_projected_files(shell, request);
  if (component_flag(line, "kubeconfig").empty()) add_in_cluster_config(shell, request);
  const auto daemon = plane->host->start(request);
  if (!daemon) return shell.fail("kubeloop: " + daemon.error().message());
  for (;; self.sleep(kSchedulerPoll)) {
    const auto code = (*daemon)->exit_code();
    pass_daemon_output(shell, **daemon);
    if (code) return code;
  }
}

}  // namespace kubeloop::kubelet_sim
