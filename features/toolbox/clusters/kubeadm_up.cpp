// Chooses the port, starts kubelet-sim, creates the objects of a new cluster, and waits until all of it is ready.
#include "features/toolbox/clusters/kubeadm_up.hpp"

#include <fmt/format.h>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/running_cluster.hpp"
#include "features/toolbox/clusters/kubeadm_objects.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "kubelet-sim/runtime/daemon_files.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kKubelets = "kubelet-sim";
constexpr Duration kNewClusterPatience = 60s, kOldClusterPatience = 20s, kLabPatience = 10s;  // without progress
constexpr Duration kFullDiskPatience = 5s;
constexpr Duration kKubeadmPoll = 15ms, kSlowestKubeadmPoll = 250ms;

class KubeadmStarter {
 public:
  KubeadmStarter(const ClusterStart& start, ClusterRecord& record) : start_(start), record_(record) {}

  awaitable<Result<void>> run() {
    if (is_daemon_alive(record_, kKubelets)) co_return co_await wait_until_ready();
    co_await stop_daemons(start_.env, record_);
    std::remove(start_.directory.file(kubelet_sim::kRunningDaemonsFile).c_str());  // it may have come with a copy
    const auto up = co_await start_at(preferred_port());
    if (up || up.error().reason() != "AddressInUse" || start_.options.port > 0) co_return up;
    co_return co_await start_at(find_free_port());
  }

 private:
  int preferred_port() const {
    const UpOptions& options = start_.options;
    if (options.port > 0) return options.port;
    if (record_.port > 0) return record_.port;
    return options.dies_with_parent ? find_free_port() : options.preferred_port;
  }

  // Of clusters that start at the same time, the one whose kubelet-sim reserves the port first gets it. Each other
  // kubelet-sim exits before it has done anything.
  awaitable<Result<void>> start_at(int port) {
    auto up = start_kubelets(port);
    if (up) up = co_await wait_until_ready();
    const bool is_taken =
        !up && up.error().reason() == kEnded && up.error().message().contains("Address already in use");
    if (is_taken) co_return failure(409, "AddressInUse", up.error().message());
    co_return up;
  }

  Result<void> start_kubelets(int port) {
    const auto& [env, context, directory, options, progress, is_new] = start_;
    // The kubeconfigs are not changed for a port that is taken already.
    if (const auto is_free = reserve_port(port); !is_free) return failure(is_free.error());
    const int known_port = std::exchange(record_.port, port);
    auto done = write_component_configs(directory, server_url(record_), false);
    if (done && !is_new && known_port != port) done = publish_address(directory, record_);
    if (!done) return done;
    progress("Starting the nodes and the control plane");
    Daemon& daemon = record_.daemons[kKubelets] = Daemon();
    daemon.port = find_free_port();
    daemon.argv = component_argv(directory, kKubelets, record_, options, daemon.port);
    daemon.argv.push_back("--kubeadm=" + directory.path());
    daemon.argv.push_back(fmt::format("--kubeadm-port={}", port));
    const auto process = restart_daemon(directory, record_, kKubelets, options.dies_with_parent);
    return process ? Result<void>() : failure(process.error());
  }

  awaitable<Result<void>> wait_until_ready() {
    const Env& env = start_.env;
    auto hub = connect_to_apiserver(env, start_.context, start_.directory, server_url(record_));
    if (!hub) co_return failure(hub.error());
    const Duration patience = is_first_start_                ? kNewClusterPatience
                              : start_.options.may_be_broken ? kLabPatience
                                                             : kOldClusterPatience;
    std::set<std::string> seen;
    for (Instant deadline;;) {
      const Instant asked = env.clock.now();
      const std::string obstacle = co_await next_obstacle(**hub);
      auto running = co_await check_running(env, start_.directory, record_.daemons[kKubelets].process, kKubelets);
      if (!running || obstacle.empty()) co_return running;
      if (seen.insert(obstacle).second) deadline = env.clock.now() + patience;
      if (is_disk_full(obstacle) && env.clock.wall() - began_ > kFullDiskPatience)
        co_return failure(504, "Timeout", obstacle);
      if (env.clock.now() >= deadline) co_return failure(504, "Timeout", obstacle + advice());
      // On a busy machine, most of the time is left to the cluster.
      const Duration pause = std::clamp<Duration>((env.clock.now() - asked) * 4, kKubeadmPoll, kSlowestKubeadmPoll);
      co_await sleep_for(env, pause);
    }
  }

  awaitable<std::string> next_obstacle(http::Transport& hub) {
    const std::string silence = co_await ask_server(start_.env, hub);
    if (!silence.empty()) co_return "the API server is not ready: " + silence;
    const client::ApiClient client(hub, client::ClientIdentity{"kubeadm"});
    if (is_first_start_ && !has_objects_) {
      const auto added = co_await add_objects(client);
      if (!added) co_return added.error().message();
      has_objects_ = true;
      start_.progress(fmt::format("Waiting for {} nodes and their add-ons to be Ready", all_nodes(record_)));
    }
    if (auto read = start_.directory.read()) record_.daemons = std::move(read->daemons);
    ClusterRecord needed = record_;
    if (start_.options.may_be_broken) needed.off = {"scheduler", "controller-manager"};
    for (const char* name : kDaemons) {
      if (!needed.off.contains(name) && !is_daemon_alive(needed, name))
        co_return fmt::format("the {} does not run", name);
    }
    const NodeGoal goal = node_goal(is_first_start_, start_.options.may_be_broken);
    auto obstacle = co_await find_obstacle(start_.env, start_.context, start_.directory, needed, hub, began_, goal);
    if (obstacle.empty() && is_first_start_ && !start_.options.has_objects)
      obstacle = co_await find_missing_addon(client);
    co_return obstacle;
  }

  awaitable<Result<void>> add_objects(client::ApiClient client) {
    kubelet_sim::kubeadm::ClusterPlan plan;
    plan.release = release_of(record_);
    plan.ca.certificate_pem = read_file(start_.directory.file("pki/ca.crt")).value_or("");
    plan.ca.key_pem = read_file(start_.directory.file("pki/ca.key")).value_or("");
    if (start_.options.has_objects) co_return co_await renew_cluster_info(client, plan);
    co_return co_await create_kubeadm_objects(client, plan);
  }

  std::string advice() const {
    if (start_.is_new) return "\n  apiserver: " + last_log_line(start_.directory, "apiserver");
    return "\nThe nodes run. " + kubeadm_advice(record_);
  }

  const ClusterStart& start_;
  ClusterRecord& record_;
  WallTime began_ = start_.env.clock.wall();
  bool is_first_start_ = start_.is_new || path_exists(start_.directory.file(kUnfinishedMark));
  bool has_objects_ = false;
};

}  // namespace

Result<void> check_kubeadm_options(const UpOptions& options, const ClusterRecord& record) {
  const auto refuse = [](const char* option) {
    return failure(400, "BadRequest",
                   fmt::format("{} cannot be used with --kubeadm; edit the manifests in /etc/kubernetes/manifests on "
                               "the node controlplane instead",
                               option));
  };
  if (record.store != "sqlite") return refuse("another --store");
  if (record.is_insecure) return refuse("--insecure");
  if (!record.is_data_ours) return refuse("--data-dir");
  if (!options.apiserver_flags.empty()) return refuse("--apiserver-flag");
  for (const auto& [name, setup] : options.components) {
    if (setup.is_off) return refuse("--without");
    if (!setup.config.empty()) return refuse("--scheduler-config");
  }
  if (options.nodes.value_or(0) <= kubelet_sim::kMaxKubeadmWorkers) return {};
  return failure(400, "BadRequest",
                 fmt::format("a cluster with --kubeadm has at most {} workers", kubelet_sim::kMaxKubeadmWorkers));
}

awaitable<Result<void>> start_kubeadm_cluster(ClusterStart start, ClusterRecord& record,
                                              std::set<std::string>& started) {
  KubeadmStarter starter(start, record);
  Result<void> up;
  if (start.options.nodes.value_or(0) > record.nodes)
    up = co_await grow_cluster(start.env, start.context, start.directory, record, *start.options.nodes);
  if (start.is_new) started.insert(std::begin(kDaemons), std::end(kDaemons));
  if (up) up = co_await starter.run();
  co_return up;
}

}  // namespace kubeloop::simulator
