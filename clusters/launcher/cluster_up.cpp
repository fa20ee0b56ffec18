// Starts the daemons of a cluster, each after those that it needs, and waits until its nodes are ready.
#include "clusters/launcher/cluster_up.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>
#include <exception>
#include <filesystem>
#include <set>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/cluster_snapshot.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/etcd_members.hpp"
#include "clusters/launcher/moved_state.hpp"
#include "clusters/launcher/release_change.hpp"
#include "clusters/launcher/running_cluster.hpp"
#include "clusters/launcher/several_hubs.hpp"
#include "clusters/spec/component_options.hpp"
#include "clusters/spec/kubeadm_support.hpp"
#include "clusters/spec/program_launch.hpp"
#include "clusters/spec/scaling_pools.hpp"
#include "clusters/spec/start_state.hpp"
#include "kubelet-sim/runtime/release_mark.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kStartLimit = std::chrono::seconds(30);   // until a new API server is ready
constexpr Duration kRecoverLimit = std::chrono::seconds(5);  // until one that was running already is ready
constexpr Duration kServeLimit = std::chrono::seconds(60);   // without progress of the others
constexpr Duration kKubeletLimit = std::chrono::seconds(12);  // systemd starts a failed kubelet again after 10 s
constexpr Duration kStartPoll = std::chrono::milliseconds(5);
constexpr int kRounds = 3;     // how often `up` starts what has ended in the meantime

class ClusterStarter {
 public:
  ClusterStarter(const Env& env, boost::asio::io_context& context, const ClusterDirectory& directory,
                 const UpOptions& options, const Progress& progress)
      : env_(env), context_(context), directory_(directory), options_(options), progress_(progress) {}

  ClusterRecord record;
  std::set<std::string> started;
  // Whether a failure removes the cluster. Not if it has found data in its directory.
  bool is_disposable() const { return is_new_ && !has_found_data_; }
  bool is_new() const { return is_new_; }

  awaitable<Result<void>> run() {
    Result<void> undone;
    if (!options_.starts_only_etcd) undone = co_await undo_unfinished_restore(env_, directory_, progress_);
    if (!undone) co_return undone;
    if (auto prepared = prepare(); !prepared) co_return prepared;
    const ClusterStart job{env_, context_, directory_, options_, progress_, is_new_};
    if (record.is_kubeadm) co_return co_await kubeadm_support().start_cluster(job, record, started);
    if (options_.starts_only_etcd) co_return co_await start_etcd();
    auto configured = co_await load_imported_objects_into_etcd();
    if (configured && needs_release_change(job, record)) {
      configured = co_await start_etcd();
      if (configured) configured = co_await change_release(job, record);
    }
    if (configured) configured = co_await configure_scheduler();
    if (configured) configured = co_await configure_hub();
    if (configured && options_.nodes.value_or(0) > record.nodes) {
      configured = co_await grow_cluster(env_, context_, directory_, record, *options_.nodes);
    }
    if (!configured) co_return configured;
    for (int round = 1;; ++round) {
      auto up = co_await start_missing();
      if (up) up = co_await wait_until_serving();
      if (up || up.error().reason() != kEnded || round == kRounds) co_return up;
    }
  }

 private:
  bool is_off(const std::string& name) const { return record.off.contains(name) || options_.stay_dead.contains(name); }
  std::string first_hub() const { return apiserver_names(record.plane).front(); }
  // The daemon at the port that the kubeconfigs name.
  std::string front() const { return has_balancer(record) ? kBalancer : first_hub(); }

  // An existing cluster keeps its original settings: conflicting options are refused, never ignored.
  Result<void> check_options() const {
    auto refuse = [&](const std::string& option, const std::string& recorded) -> Result<void> {
      return failure(409, "Conflict",
                     "cluster \"" + record.name + "\" " + option + (recorded.empty() ? "" : " ") + recorded +
                         "; run kubeloop down --name " + record.name + " first to create a different one");
    };
    const int nodes = options_.nodes.value_or(record.nodes);
    if (nodes < record.nodes) return refuse("has", fmt::format("--nodes {}, and cannot be made smaller", record.nodes));
    if (nodes > record.nodes && record.has_machines) return refuse("gets its nodes from", "--cluster-config");
    if (const auto has = store_difference(options_.store, record); !has.empty()) return refuse("has", has);
    if (options_.is_kubeadm && !record.is_kubeadm) return refuse("was created without", "--kubeadm");
    if (options_.is_insecure && !record.is_insecure) return refuse("was created without", "--insecure");
    if (!options_.data_dir.empty() && std::filesystem::absolute(options_.data_dir).string() != record.data_dir) {
      return refuse("has its data in", record.data_dir);
    }
    if (options_.port > 0 && options_.port != record.port && is_daemon_alive(record, front())) {
      return failure(409, "Conflict",
                     fmt::format("cluster \"{0}\" has --port {1}; run kubeloop stop --name {0} first to move it",
                                 record.name, record.port));
    }
    return check_data_is_reachable(record, directory_);
  }

  Result<void> write_imported_objects() {
    progress_("Loading " + options_.state.path);
    if (record.store == "memory") return failure(400, "BadRequest", "an imported cluster needs --store sqlite or etcd");
    const auto rescheduled = rescheduled_names(options_.state, scheduler_setup(options_.components));
    if (!rescheduled) return failure(rescheduled.error());
    const auto start =
        state_reader().load(options_.state, {.rescheduled = *rescheduled, .release = release_of(record)});
    if (!start) return failure(start.error());
    std::error_code ignored;  // writing will fail
    std::filesystem::create_directories(import_folder(), ignored);
    return write_database(start->objects, import_folder());
  }

  // etcd does not run yet when the objects are read, so they wait in a database of their own.
  std::string import_folder() const { return record.data_dir + (record.plane.has_etcd ? "/imported" : ""); }

  awaitable<Result<void>> load_imported_objects_into_etcd() {
    if (!record.plane.has_etcd || !path_exists(import_folder() + "/kubeloop.db")) co_return Result<void>();
    const auto started = co_await start_etcd();
    if (!started) co_return started;
    co_return co_await move_into_etcd(env_, import_folder(), record);
  }

  Result<void> prepare() {
    directory_.remove_leftovers();
    is_new_ = !directory_.exists();
    has_found_data_ = path_exists(directory_.file("data"));
    if (is_new_) {
      record.name = directory_.name();
      if (auto chosen = choose_store(options_.store, record); !chosen) return chosen;
      record.is_data_ours = options_.data_dir.empty();
      record.data_dir =
          record.is_data_ours ? directory_.file("data") : std::filesystem::absolute(options_.data_dir).string();
      record.version = first_release(options_, record.data_dir).build();
      record.is_insecure = options_.is_insecure;
      record.is_kubeadm = options_.is_kubeadm;
      record.nodes = options_.nodes.value_or(record.is_kubeadm ? 2 : 3);
      record.has_machines = !options_.machines.empty();
      for (const auto& [name, setup] : options_.components) {
        if (setup.is_off) record.off.insert(name);
        for (const auto& [flag, value] : setup.flags) record.flags[name].push_back("--" + flag + "=" + value);
      }
    } else {
      auto read = directory_.read();
      if (!read) return std::unexpected(read.error());
      record = std::move(*read);
      if (auto same = check_options(); !same) return same;
    }
    if (auto fits = record.is_kubeadm ? check_kubeadm_start(options_, record) : Result<void>(); !fits) return fits;
    if (auto made = directory_.create(); !made) return made;
    if (is_disposable()) {
      if (auto marked = write_file(directory_.file(kUnfinishedMark), "", 0600, Durability::kNone); !marked)
        return marked;
    }
    std::error_code ec;
    const bool is_made = std::filesystem::create_directories(record.data_dir, ec);
    if (is_made) std::filesystem::permissions(record.data_dir, std::filesystem::perms::owner_all, ec);
    if (ec) return failure(500, "InternalError", record.data_dir + ": " + ec.message());
    if (is_new_ && record.has_machines) {
      auto written = write_file(directory_.file(kMachinesFile), options_.machines);
      if (!written) return written;
    }
    if (is_new_ && !options_.state.path.empty()) {
      if (auto written = write_imported_objects(); !written) return written;
    }
    if (auto marked = kubelet_sim::set_release_of_data(record.data_dir, release_of(record)); !marked) return marked;
    if (is_new_ && !record.is_insecure) progress_("Creating certificates");
    if (is_new_ && record.plane.etcd_members > 0) {
      if (auto prepared = prepare_etcd_members(directory_, record, env_.clock.wall()); !prepared) return prepared;
    }
    if (record.is_insecure) return {};
    return make_credentials(directory_, env_.clock.wall());
  }

  // Stops a scheduler that runs with another configuration; start_missing() starts it again.
  awaitable<Result<void>> configure_scheduler() {
    auto setup = options_.components.find("scheduler");
    const std::string wanted = setup == options_.components.end() ? "" : setup->second.config;
    const std::string path = directory_.file(kSchedulerFile);
    if (wanted.empty() || read_file(path).value_or("") == wanted) co_return Result<void>();
    co_await stop("scheduler");
    co_return write_file(path, wanted, 0600);
  }

  // Restarts the hub even if its flags stay the same, because their files may have changed. If it does not start with
  // the new flags, it gets the old ones back.
  awaitable<Result<void>> configure_hub() {
    if (options_.apiserver_flags.empty()) co_return Result<void>();
    if (record.store == "memory" && is_daemon_alive(record, "apiserver")) {
      co_return failure(409, "Conflict", "with --store memory, a restart of the API server would lose all objects");
    }
    auto& flags = record.flags["apiserver"];
    const auto before = flags;
    if (auto changed = change_apiserver_flags(flags, options_); !changed) co_return changed;
    if (is_new_ || record.store == "memory") co_return Result<void>();
    auto restarted = co_await start_etcd();
    if (!restarted) co_return restarted;
    progress_("Restarting the API server");
    co_await stop(first_hub());
    restarted = co_await start_first_hub();
    if (restarted) {
      const auto hubs = apiserver_names(record.plane);
      for (std::size_t i = 1; i < hubs.size(); ++i) co_await stop(hubs[i]);  // start_missing() starts them again
    } else {
      co_await stop(first_hub());
      flags = before;
      const auto restored = co_await start_first_hub();
      restarted.error().message() += restored ? "\nThe API server runs with its previous flags."
                                              : "\nThe API server is down. Correct this, and repeat the command.";
    }
    started.clear();  // an error must not stop them
    co_return restarted;
  }

  awaitable<void> stop(std::string name) {
    ClusterRecord outdated;
    outdated.plane = record.plane;
    if (is_daemon_alive(record, name)) outdated.daemons[name] = record.daemons[name];
    co_await stop_daemons(env_, outdated);
  }

  awaitable<Result<void>> start_missing() {
    // A hub with an in-memory store starts as a new cluster, so its clients have to restart too; likewise if it moves.
    const bool moves = options_.port > 0 && options_.port != record.port;
    if (!is_daemon_alive(record, front()) && (record.store == "memory" || moves)) co_await stop_daemons(env_, record);
    auto up = co_await start_etcd();
    if (up && has_balancer(record)) up = co_await start_balanced_hubs();
    if (!up) co_return up;
    if (is_daemon_alive(record, front())) {
      const Duration limit = record.plane.has_etcd ? kStartLimit : kRecoverLimit;
      up = co_await connect_and_wait(front(), limit);
    } else {
      progress_(has_balancer(record) ? "Starting the balancer" : "Starting the API server");
      up = co_await start_front();
    }
    if (up && has_flag(record, scheduler::kNodePoolsFlag)) up = co_await authorize_autoscaler(*hub_);
    if (!up) co_return up;
    bool is_complete = true;
    for (const auto& name : daemon_names(record)) {
      is_complete = is_complete && (is_off(name) || is_daemon_alive(record, name));
    }
    const char* others = record.off.empty() ? "the scheduler, the controller manager and the kubelets" : "the rest";
    if (!is_complete) progress_(fmt::format("Starting {}", others));
    for (const char* name : {"scheduler", "controller-manager", "kubelet-sim"}) {
      if (is_daemon_alive(record, name) || options_.stay_dead.contains(name)) continue;
      int port = find_free_port();
      auto begun = co_await start(name, component_argv(directory_, name, record, options_, port), port);
      if (!begun) co_return begun;
    }
    co_return Result<void>();
  }

  // Starts the members that are missing, and waits until etcd has a quorum.
  awaitable<Result<void>> start_etcd() {
    if (!record.plane.has_etcd) co_return Result<void>();
    const auto names = etcd_member_names(record.plane);
    const auto is_alive = [this](const std::string& name) { return is_daemon_alive(record, name); };
    if (!std::ranges::all_of(names, is_alive)) progress_("Starting etcd");
    for (int index = 0; index < record.plane.etcd_members; ++index) {
      if (is_alive(names[index])) continue;
      auto member = etcd_member_daemon(directory_, record, index);
      if (!member) co_return failure(member.error());
      auto begun = co_await start(names[index], member->argv, member->port);
      if (!begun) co_return begun;
    }
    co_return co_await wait_for_etcd(env_, directory_, record);
  }

  // Starts the API servers that are missing. Stops a balancer that does not know their ports.
  awaitable<Result<void>> start_balanced_hubs() {
    auto names = apiserver_names(record.plane);
    std::erase_if(names, [this](const std::string& name) { return is_daemon_alive(record, name); });
    if (!names.empty()) progress_("Starting the API servers");
    Result<void> up;
    if (record.port == 0) up = write_component_configs(directory_, server_url(record), record.is_insecure);
    for (const auto& name : names) {
      if (up) up = co_await start_balanced(name);
    }
    if (up && !knows_all_hubs(record)) co_await stop(kBalancer);
    co_return up;
  }

  // It keeps its port, unless another program has taken it.
  awaitable<Result<void>> start_balanced(std::string name) {
    const int port = record.daemons[name].port > 0 ? record.daemons[name].port : find_free_port();
    auto up = co_await start(name, apiserver_argv(directory_, record, options_, port), port);
    if (up) up = co_await connect_and_wait(name, kStartLimit);
    if (!up && up.error().reason() == "AddressInUse") {
      record.daemons[name].port = 0;
      up.error().reason() = kEnded;
    }
    co_return up;
  }

  // Starts the daemon, or only records how to start it if it is off. Its predecessor must be gone: it holds its port,
  // its data and its lease until then.
  awaitable<Result<void>> start(std::string name, std::vector<std::string> argv, int port) {
    Daemon& daemon = record.daemons[name];
    if (daemon.process.pid > 0) {
      bool is_gone = co_await wait_until_gone(env_, daemon.process, kKillLimit);
      if (!is_gone) {
        co_return failure(504, "Timeout",
                          fmt::format("{} (process {}) was killed, but has not exited", name, daemon.process.pid));
      }
      if (hub_) co_await release_lease_of(env_, *hub_, name, daemon);
    }
    daemon.identity.clear();  // its process stays, which shows that it has run
    daemon.argv = std::move(argv);
    daemon.port = port;
    if (is_off(name)) co_return directory_.write(record);
    started.insert(name);
    auto process = restart_daemon(directory_, record, name, options_.dies_with_parent);
    if (!process) co_return failure(process.error());
    co_return Result<void>();
  }

  // The recorded port, else the preferred one, else a free one. Only one, if the user named it or daemons that run
  // know it already.
  std::vector<int> ports() const {
    if (options_.port > 0) return {options_.port};
    const auto is_behind = [](const std::string& name) { return is_etcd_name(name) || name.starts_with("apiserver-"); };
    if (record.port > 0 && !std::ranges::all_of(living_daemons(record), is_behind)) return {record.port};
    if (options_.dies_with_parent && record.port == 0) return {find_free_port(), find_free_port()};
    return {record.port > 0 ? record.port : options_.preferred_port, find_free_port(), find_free_port()};
  }

  awaitable<Result<void>> start_first_hub() {
    return has_balancer(record) ? start_balanced(first_hub()) : start_front();
  }

  awaitable<Result<void>> start_front_at(int port) {
    const ProcessId predecessor = record.daemons[front()].process;
    co_await wait_until_gone(env_, predecessor, kKillLimit);
    // Nothing listens on the port of a kubeadm cluster while its API server is down, but that port is reserved.
    const auto reservation = reserve_port(port);
    if (!reservation && reservation.error().reason() == "AddressInUse") co_return failure(reservation.error());
    record.port = port;
    auto written = write_component_configs(directory_, server_url(record), record.is_insecure);
    if (!written) co_return written;
    auto argv = has_balancer(record) ? balancer_argv(directory_, record, options_)
                                     : apiserver_argv(directory_, record, options_, port);
    auto begun = co_await start(front(), std::move(argv), port);
    if (!begun) co_return begun;
    co_return co_await connect_and_wait(front(), kStartLimit);
  }

  awaitable<Result<void>> start_front() {
    Status last(500, "InternalError", "no port");
    const int known_port = record.port;
    for (int port : ports()) {
      auto ready = co_await start_front_at(port);
      if (ready && known_port > 0 && port != known_port) {
        progress_(fmt::format("Moving from port {} to {}", known_port, port));
        co_return publish_address(directory_, record);
      }
      if (ready) co_return ready;
      last = ready.error();
      if (last.reason() != "AddressInUse" || last.message().find("Address already in use") == std::string::npos) break;
      last.message() += "; `kubeloop up --port PORT` takes another port";
    }
    if (record.port != known_port && !is_new_) {
      // The kubeconfigs still have the old port.
      record.port = known_port;
      auto restored = write_component_configs(directory_, server_url(record), record.is_insecure);
      if (restored) restored = directory_.write(record);
      if (!restored) co_return restored;
    }
    co_return failure(last);
  }

  // Names the folder of the logs, for the end of an error message. The logs of a new cluster are removed with it, so
  // their last lines are shown instead.
  std::string log_hint(const std::vector<std::string>& daemons) const {
    if (!is_new_) return "; see " + directory_.file("logs");
    std::string text;
    for (const auto& name : daemons) {
      std::string line = last_log_line(directory_, name);
      if (!line.empty() && !is_etcd_name(name)) text += "\n  " + name + ": " + line;
    }
    return text;
  }

  awaitable<Result<void>> connect_and_wait(std::string name, Duration limit) {
    auto connected = connect_to_apiserver(env_, context_, directory_, apiserver_url(record, name));
    if (!connected) co_return failure(connected.error());
    hub_ = std::move(*connected);  // any of them will do
    Instant deadline = env_.clock.now() + limit;
    for (;;) {
      auto running = co_await check_running(env_, directory_, record.daemons[name].process, name);
      if (!running) co_return running;
      std::string reason = co_await ask_server(env_, *hub_);
      if (reason.empty()) co_return Result<void>();
      if (env_.clock.now() >= deadline) {
        co_return failure(504, "Timeout", "the API server is not ready: " + reason + log_hint({name}));
      }
      co_await sleep_for(env_, kStartPoll);
    }
  }

  awaitable<Result<void>> wait_until_serving() {
    const std::string count = options_.state.path.empty() ? std::to_string(record.nodes) : "the";
    progress_(gets_ready_nodes(record)
                  ? fmt::format("Waiting for {} {} to be Ready", count, count == "1" ? "node" : "nodes")
                  : "Waiting for the control plane");
    WallTime since = env_.clock.wall();
    Instant deadline = env_.clock.now() + kServeLimit;
    std::set<std::string> seen;  // a new obstacle is progress, such as one more node that is Ready
    ClusterRecord needed = record;
    needed.off.insert(options_.stay_dead.begin(), options_.stay_dead.end());
    const NodeGoal goal = node_goal(is_new_, options_.may_be_broken);
    for (;;) {
      const Instant asked = env_.clock.now();
      std::string obstacle = co_await find_obstacle(env_, context_, directory_, needed, *hub_, since, goal);
      const Duration took = env_.clock.now() - asked;
      const bool is_node_broken = obstacle.starts_with(kKubeletDown);
      if (seen.insert(obstacle).second) deadline = env_.clock.now() + (is_node_broken ? kKubeletLimit : kServeLimit);
      // Afterwards, because a daemon may have been killed since it answered.
      const auto names = daemon_names(record);
      for (const auto& name : names) {
        if (is_off(name)) continue;
        auto running = co_await check_running(env_, directory_, record.daemons[name].process, name);
        if (!running) co_return running;
      }
      if (obstacle.empty()) co_return Result<void>();
      if (is_disk_full(obstacle) && env_.clock.wall() - since > kRecoverLimit)
        co_return failure(504, "Timeout", "the cluster is not ready: " + obstacle);
      if (env_.clock.now() >= deadline) {
        if (is_node_broken) {
          started.clear();  // the node can be mended only while they run
          co_return failure(504, "Timeout", "the cluster runs, but " + obstacle);
        }
        std::string logs = log_hint(names);
        co_return failure(504, "Timeout",
                          "the cluster is not ready, and nothing has changed for 60 s: " + obstacle + logs);
      }
      // With thousands of nodes each question costs much, so leave most of the time to the cluster.
      const Duration pause = std::max(took, kStartPoll) * 4;
      co_await sleep_for(env_, pause);
    }
  }

  const Env& env_;
  boost::asio::io_context& context_;
  const ClusterDirectory& directory_;
  const UpOptions& options_;
  const Progress& progress_;
  std::unique_ptr<http::Transport> hub_;
  bool is_new_ = false, has_found_data_ = false;
};

}  // namespace

UpOptions up_options_of(const ClusterSpec& spec) {
  UpOptions options;
  options.release = spec.state.path.empty() ? spec.release : release_of(spec);
  options.nodes = node_count(spec);
  if (has_own_machines(spec)) options.machines = kubelet_sim::config_text(machines_of(spec));
  options.is_kubeadm = spec.is_kubeadm;
  options.components = spec.components;
  options.timings = spec.real_timings;
  options.state = spec.state;
  options.store = with_control_plane(StoreOptions(), spec.control_plane);
  return options;
}

awaitable<Result<ClusterRecord>> start_cluster(const Env& env, boost::asio::io_context& context,
                                               ClusterDirectory directory, UpOptions options, Progress progress) {
  if (!scheduler_setup(options.components).program.line.empty()) {
    co_return failure(400, "BadRequest", "a scheduler with a \"command\" is driven only in virtual time");
  }
  ClusterStarter starter(env, context, directory, options, progress);
  Result<void> up;
  std::exception_ptr interruption;
  try {
    up = co_await starter.run();
  } catch (...) {
    interruption = std::current_exception();
  }
  if (up && !interruption && !options.starts_only_etcd) up = directory.mark_finished();
  if (up && !interruption) co_return starter.record;
  if (interruption) co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  ClusterRecord begun = starter.record;
  std::erase_if(begun.daemons, [&](const auto& entry) { return !starter.started.contains(entry.first); });
  co_await stop_daemons(env, begun);
  if (starter.is_new() && !starter.is_disposable()) std::remove(directory.file("cluster.json").c_str());
  if (starter.is_disposable()) {
    // A cluster that never started leaves nothing behind, not even its logs.
    auto removed = directory.remove(starter.record);
    if (!removed) env.log.warning("{}", removed.error().message());
  }
  if (interruption) std::rethrow_exception(interruption);
  co_return failure(up.error());
}

}  // namespace kubeloop::simulator
