// The kubelet-sim program: parses flags and runs the simulated kubelets.
#include <fmt/format.h>

#include <filesystem>
#include <memory>

#include "kubelet-sim/kubeadm_options.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "kubelet-sim/persistence.hpp"
#include "kubelet-sim/rotating_transport.hpp"
#include "kubelet-sim/runtime/snapshot.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/base/processes.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/client/component_main.hpp"

#ifdef KUBELOOP_FEATURES
#include "features/toolbox/kubeadm/kubeadm_cluster.hpp"
#include "features/toolbox/register.hpp"
#endif

using namespace kubeloop;

namespace {

constexpr std::size_t kMaxPodWrites = 256;  // enough to keep all connections busy
constexpr int kPortInUseCode = 7;           // the exit code, as in the other daemons

struct KubeadmFlags {
  std::string folder;
  int api_port = 0;
  std::optional<kubelet_sim::KubeadmOptions> options;
  Result<std::shared_ptr<PortReservation>> api_port_reservation;

  void add_to(CommandLine& line) {
    line.add("--kubeadm", folder, "the folder of a cluster whose control plane runs in static pods");
    line.add("--kubeadm-port", api_port, "the port of its API server on 127.0.0.1").in_range(1, 65535);
  }
  Result<void> read(int own_port, bool is_lab) {
    if (folder.empty()) return {};
#ifdef KUBELOOP_FEATURES
    std::error_code ignored;
    const auto programs = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path();
    auto found = kubelet_sim::local_kubeadm_options(std::filesystem::absolute(folder, ignored), programs, api_port,
                                                    own_port, is_lab);
    if (!found) return failure(400, "BadRequest", "--kubeadm: " + found.error().message());
    options = std::move(*found);
    return {};
#else
    return missing_feature("--kubeadm", "toolbox");
#endif
  }
  // Adds the control plane to `chosen`, which then owns the returned transport.
  http::Transport& add_control_plane(kubelet_sim::Options& chosen, const Env& env, http::Transport& hub,
                                     const std::string& kubeconfig) const {
    if (!options) return hub;
    const auto transport = std::make_shared<kubelet_sim::RotatingTransport>(
        env.child("hub"), hub, api::load_kubeconfig(kubeconfig).value_or(api::KubeConfig()));
    auto with_transport = *options;
    with_transport.follow_trust = std::bind_front(&kubelet_sim::RotatingTransport::follow, transport);
    chosen.add_control_plane(with_transport);
    return *transport;
  }
  // The API server comes and goes with its static pod, and must find its port free each time.
  bool reserve_api_port() {
    if (api_port == 0) return true;
    api_port_reservation = reserve_port(api_port);
    if (!api_port_reservation) fmt::print(stderr, "kubelet-sim: {}\n", api_port_reservation.error().message());
    return api_port_reservation.has_value();
  }
};

Result<void> read_saved_state(kubelet_sim::PersistenceOptions& saved, const KubeadmFlags& kubeadm) {
  if (saved.directory.empty() && !kubeadm.folder.empty()) saved.directory = kubeadm.folder + "/data/disks";
  const auto snapshot = kubelet_sim::read_snapshot(saved.handover_path);
  if (!snapshot) return failure(400, "BadRequest", "--resume: " + snapshot.error().message());
  if (!snapshot->empty()) saved.handover = nlohmann::json::from_cbor(*snapshot);
  saved.is_lab = !saved.handover_path.empty();
  if (saved.directory.empty()) {
    if (!snapshot->empty()) std::remove(saved.handover_path.c_str());
    return {};
  }
  auto records = kubelet_sim::read_records(saved.directory);
  if (!records) return failure(records.error());
  if (!records->damaged.empty())
    return failure(500, "InternalError", kubelet_sim::damage_message(saved.directory, records->damaged));
  saved.records = std::move(records->sound);
  return kubelet_sim::check_saved_machines(saved.records);
}

Result<kubelet_sim::Options> read_config_file(const std::string& path) {
  const auto text = read_user_file(path);
  if (!text) return failure(text.error());
  return kubelet_sim::parse_config(*text);
}

client::Component as_component(const std::shared_ptr<kubelet_sim::KubeletSim>& sim, int port, const std::string& key) {
  client::Component component;
  component.run = [sim, announced = announce_server(port, key)] { return sim->run(); };
  component.stop = [sim] { return sim->stop(); };
  component.is_ready = [sim] { return sim->is_synced(); };
  component.storage_problem = [sim] { return sim->persistence().problem(); };
  component.metrics = [sim] { return sim->metrics(); };
  component.handler = kubelet_sim::node_control_handler(*sim, key);
  component.owner = sim;
  return component;
}

}  // namespace

int main(int argc, char** argv) {
#ifdef KUBELOOP_FEATURES
  register_toolbox_programs();
#endif
  client::ComponentOptions options;
  options.program = "kubelet-sim";
  options.secure_port = 10250;
  int count = 3;
  std::vector<std::string> names;
  kubelet_sim::Timings timings;
  client::Pace pace;

  CommandLine line("kubeloop kubelet-sim: the kubelets of simulated nodes");
  client::add_component_flags(line, options);
  auto nodes = line.add("--nodes", count, "number of nodes, named node-1 to node-N").in_range(0, 10000).shows_default();
  // Split here, because a list option would consume the words after it.
  auto take_names = [&names](const std::string& text) {
    for (auto name : split(text, ',')) {
      if (!name.empty()) names.emplace_back(name);
    }
  };
  auto named = line.add_reader("--node-names", take_names, "names of the nodes, separated by commas").excludes(nodes);
  std::string config_path;
  line.add("--config", config_path, "JSON file with the nodes and the behaviour of images")
      .excludes(nodes)
      .excludes(named);
  const auto saved = std::make_shared<kubelet_sim::PersistenceOptions>();
  line.add("--data-dir", saved->directory, "directory in which the files of nodes and volumes are kept");
  line.add("--resume", saved->handover_path, "a lab's snapshot of containers; it is used once, and removed");
  line.add("--node-status-update-frequency", timings.node_status_update,
           "how often a node computes its status (default 10s)");
  line.add("--node-lease-renew-interval", timings.lease_renew,
           "time between two renewals of a node's lease (default 10s)");
  client::add_pace_flags(line, pace);
  bool hides_key = true;
  line.add("--hide-key", hides_key, "false: put the key of its port into the Nodes, for all who read them (true)");
  int ingress_port = 0;
  line.add("--serve", ingress_port, "serve Ingresses at this port of 127.0.0.1, and node ports at their own")
      .in_range(1, 65535);
  KubeadmFlags kubeadm;
  kubeadm.add_to(line);
  if (auto code = line.parse(argc, argv)) return *code;
  std::optional<kubelet_sim::Options> config;
  if (!config_path.empty()) {
    auto parsed = read_config_file(config_path);
    if (!parsed) return line.refuse("--config: " + config_path + ": " + parsed.error().message());
    config = std::move(*parsed);
  }
  if (!kubeadm.reserve_api_port()) return kPortInUseCode;
  auto read = read_saved_state(*saved, kubeadm);
  if (read) read = kubeadm.read(options.secure_port, saved->is_lab);
  if (!read) return line.refuse(read.error().message());

  return client::run_component(options, [&](Env env, http::Transport& hub) {
    auto chosen = names.empty() ? kubelet_sim::Options::with_nodes(count) : kubelet_sim::Options::with_names(names);
    if (config) chosen = *config;
    http::Transport& transport = kubeadm.add_control_plane(chosen, env, hub, options.kubeconfig);
    chosen.timings = timings;
    chosen.pace = pace;
    chosen.max_pod_writes = kMaxPodWrites;
    chosen.persistence = saved;
    chosen.ingress_port = ingress_port;
    const std::string key = api::access_key(options.kubeconfig, options.secure_port);
    if (options.secure_port > 0)
      chosen.served_at = fmt::format("127.0.0.1:{}{}", options.secure_port, hides_key ? "" : "/" + key);
    auto sim = std::make_shared<kubelet_sim::KubeletSim>(std::move(env), transport, std::move(chosen));
    return as_component(sim, options.secure_port, key);
  });
}
