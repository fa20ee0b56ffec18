// What init and join both do on a node: the preflight checks, starting the kubelet, manifests, the label and the taint.
#include <fmt/format.h>

#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/static_pods.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr Duration kKubeletPatience = 40s;  // kubeadm waits four minutes
constexpr int kPortOfKubelet = 10250;

class Preflight {
 public:
  explicit Preflight(const KubeadmRun& run) : run_(run) {
    for (const auto& list : run.flags.all("ignore-preflight-errors")) {
      for (const auto name : split(list, ',')) ignored_.insert(to_lower(name));
    }
    for (const Json& name : json_at(run.configuration.registration, "ignorePreflightErrors"))
      ignored_.insert(to_lower(name.get<std::string>()));
  }

  void check_system() {
    const std::string swaps = run_.shell.text_of_file("/proc/swaps");
    if (std::ranges::count(swaps, '\n') > 1) warn("Swap", "swap is on; the kubelet fails unless failSwapOn is false");
    if (!run_.disk.has("/etc/systemd/system/multi-user.target.wants/kubelet.service"))
      warn("Service-Kubelet", "kubelet service is not enabled, please run 'systemctl enable kubelet.service'");
    const std::string socket = run_.flags.value("cri-socket", text_at(run_.configuration.registration, "criSocket"));
    if (!run_.machine.containerd().is_active() || !(socket.empty() || socket.ends_with(kContainerdSocket))) {
      const std::string path =
          socket.empty() ? std::string(kContainerdSocket) : socket.substr(socket.starts_with("unix://") ? 7 : 0);
      refuse("CRI", "could not connect to the container runtime: " + runtime_dial_error(path));
    }
    if (run_.shell.text_of_file("/proc/sys/net/ipv4/ip_forward").starts_with('0'))
      refuse("FileContent--proc-sys-net-ipv4-ip_forward", "/proc/sys/net/ipv4/ip_forward contents are not set to 1");
  }
  void check_kubelet(bool knows_cluster) {
    const auto kubelet = Release::parse(installed_version(*run_.machine.system->files, "kubelet"));
    const Release cluster = Release::parse(run_.configuration.version()).value_or(Release());
    if (!kubelet) {
      refuse("KubeletVersion", "couldn't get kubelet version: executable file not found in $PATH");
    } else if (knows_cluster && kubelet->minor_number > cluster.minor_number) {
      refuse("KubeletVersion", fmt::format("the kubelet version is higher than the control plane version. Kubelet "
                                           "version: {:?} Control plane version: {:?}",
                                           kubelet->text(), cluster.text()));
    }
    check_port(kPortOfKubelet);
  }
  void check_port(int port) {
    const auto& system = *run_.machine.system;
    const bool is_taken = system.network->listener_for(port, "127.0.0.1", run_.shell.process().now()) != nullptr ||
                          (port == kPortOfKubelet && run_.machine.kubelet().is_active());
    if (is_taken) refuse(fmt::format("Port-{}", port), fmt::format("Port {} is in use", port));
  }
  void check_absent(const std::string& path) {
    if (run_.disk.has(path)) refuse("FileAvailable-" + dashed(path), path + " already exists");
  }
  void check_empty(const std::string& folder) {
    if (!run_.disk.names_in(folder).empty()) refuse("DirAvailable-" + dashed(folder), folder + " is not empty");
  }
  void finish() const {
    if (errors_.empty()) return;
    give_up("[preflight] Some fatal errors occurred:\n" + errors_ +
            "[preflight] If you know what you are doing, you can make a check non-fatal with "
            "`--ignore-preflight-errors=...`");
  }

 private:
  static std::string dashed(std::string path) {
    std::ranges::replace(path, '/', '-');
    return path;
  }
  void warn(const std::string& name, const std::string& text) const {
    run_.shell.fail(fmt::format("\t[WARNING {}]: {}", name, text));
  }
  void refuse(const std::string& name, const std::string& text) {
    if (ignored_.contains("all") || ignored_.contains(to_lower(name))) return warn(name, text);
    errors_ += fmt::format("\t[ERROR {}]: {}\n", name, text);
  }

  const KubeadmRun& run_;
  std::set<std::string> ignored_;
  std::string errors_;
};

}  // namespace

void check_node(const KubeadmRun& run, NodeTask task) {
  run.say("[preflight] Running pre-flight checks");
  Preflight preflight(run);
  preflight.check_system();
  preflight.check_kubelet(task == NodeTask::kInit);
  if (task != NodeTask::kInit) preflight.check_absent(kKubeletKubeconfig);
  if (task == NodeTask::kJoin) preflight.check_absent(kNodeCaFile);
  if (task != NodeTask::kJoin) {
    for (const int port : {run.configuration.port, 10259, 10257, 2379, 2380}) preflight.check_port(port);
    for (const char* component : kComponents) preflight.check_absent(manifest_path(component));
    preflight.check_empty(text_at(run.configuration.cluster, "etcd.local.dataDir"));
  }
  preflight.finish();
}

void check_node_identity(const KubeadmRun& run, const Json& api_endpoint) {
  const Configuration& own = run.configuration;
  const std::string name = run.flags.value("node-name", text_at(own.registration, "name"));
  if (!name.empty() && name != own.node)
    give_up(fmt::format("kubeloop: this node can only have the name {}", own.node));
  const std::string address = run.flags.value("apiserver-advertise-address", text_at(api_endpoint, "advertiseAddress"));
  if (!address.empty() && address != "0.0.0.0" && address != own.address)
    give_up(fmt::format("cannot use {:?} as the address of the API server: this node has {}", address, own.address));
  const auto port = run.flags.number("apiserver-bind-port", kubectl::integer_at(api_endpoint, "bindPort"));
  if (port != 0 && port != own.port)
    give_up(fmt::format("kubeloop: the API server can only have the port {}", own.port));
}

void start_kubelet(KubeadmRun& run) {
  const std::string flags_file = "/var/lib/kubelet/kubeadm-flags.env";
  std::string arguments = "--node-ip=" + run.configuration.address;
  for (const Json& extra : json_at(run.configuration.registration, "kubeletExtraArgs"))
    arguments += fmt::format(" --{}={}", text_at(extra, "name"), text_at(extra, "value"));
  run.say(fmt::format("[kubelet-start] Writing kubelet environment file with flags to file {:?}", flags_file));
  run.disk.write(flags_file, fmt::format("KUBELET_KUBEADM_ARGS=\"{}\"\n", arguments));
  run.say(fmt::format("[kubelet-start] Writing kubelet configuration to file \"{}\"", kKubeletConfigFile));
  run.disk.write(kKubeletConfigFile, api::to_yaml(run.configuration.kubelet));
  run.say("[kubelet-start] Starting the kubelet");
  run_systemctl(run.machine, run.shell, {"systemctl", "daemon-reload"});
  run_systemctl(run.machine, run.shell, {"systemctl", "restart", "kubelet"});
}

void wait_for_kubelet(const KubeadmRun& run, std::string_view stage) {
  run.say(fmt::format("[{}] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz", stage));
  run.retry(kKubeletPatience, "the kubelet is not healthy", [&] {
    if (!run.machine.kubelet().is_active()) give_up("it does not run; `journalctl -xeu kubelet` says why");
  });
}

void write_manifest(KubeadmRun& run, const std::string& component, const std::string& other_members) {
  const bool is_etcd = component == "etcd";
  run.say(fmt::format("[{}] Creating static Pod manifest for {:?}", is_etcd ? "etcd" : "control-plane", component));
  if (is_etcd) run.disk.make_folder(text_at(run.configuration.cluster, "etcd.local.dataDir"))->mode = 0700;
  run.disk.write(manifest_path(component), manifest_text(component, run.configuration, other_members), 0600);
}

void mark_control_plane(const KubeadmRun& run, ApiSession& api) {
  const std::string& name = run.configuration.node;
  Json wanted = json_at(run.configuration.registration, "taints");
  if (!wanted.is_array()) wanted = Json::array({Json{{"key", kControlPlaneRole}, {"effect", "NoSchedule"}}});
  run.say(
      fmt::format("[mark-control-plane] Marking the node {} as control-plane by adding its labels and taints", name));
  run.retry(kKubeletPatience, "cannot mark the node", [&] {
    const Json node = api.get("/api/v1/nodes/" + name);
    Json patch, taints = wanted;
    for (const Json& taint : json_at(node, "spec.taints")) {
      if (std::find(wanted.begin(), wanted.end(), taint) == wanted.end()) taints.push_back(taint);
    }
    patch["spec"]["taints"] = taints;
    patch["metadata"]["resourceVersion"] = text_at(node, "metadata.resourceVersion");
    patch["metadata"]["labels"] = {{kControlPlaneRole, ""},
                                   {"node.kubernetes.io/exclude-from-external-load-balancers", ""}};
    api.patch("/api/v1/nodes/" + name, "merge", patch);
  });
}

}  // namespace kubeloop::kubelet_sim::kubeadm
