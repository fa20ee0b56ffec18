// Starts the daemons of a cluster and waits until its nodes are ready; stops them with the hub last, so that the others
// can still write to it.
#include "simulator/launcher/cluster_up.hpp"

#include <fmt/format.h>
#include <signal.h>

#include <algorithm>
#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/this_coro.hpp>
#include <exception>
#include <filesystem>
#include <set>

#include "libs/base/version.hpp"
#include "libs/client/component_main.hpp"
#include "simulator/cluster/component_options.hpp"
#include "simulator/import/import.hpp"
#include "simulator/launcher/cluster_health.hpp"
#include "simulator/launcher/credentials.hpp"
#include "simulator/launcher/running_cluster.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kStartLimit = std::chrono::seconds(30);   // until a new API server is ready
constexpr Duration kRecoverLimit = std::chrono::seconds(5);  // until one that was running already is ready
constexpr Duration kServeLimit = std::chrono::seconds(60);   // without progress of the others
constexpr Duration kTermLimit = std::chrono::seconds(5);
constexpr Duration kKillLimit = std::chrono::seconds(10);
constexpr Duration kStartPoll = std::chrono::milliseconds(5);
constexpr int kInUseCode = 7;  // the exit code of a daemon whose port or data is in use
constexpr int kRounds = 3;     // how often `up` starts what has ended in the meantime
// The reason of an error when it may help to start the daemon again.
constexpr const char* kEnded = "Ended";

std::string last_line(const std::string& path) {
  auto text = read_file(path);
  if (!text) return "";
  constexpr std::string_view kAfterWrongFlag = "Run with --help for more information.\n";
  if (text->ends_with(kAfterWrongFlag)) text->resize(text->size() - kAfterWrongFlag.size());
  while (!text->empty() && text->back() == '\n') text->pop_back();
  return text->substr(text->rfind('\n') == std::string::npos ? 0 : text->rfind('\n') + 1);
}

bool is_daemon_alive(const ClusterRecord& record, const std::string& name) {
  auto it = record.daemons.find(name);
  return it != record.daemons.end() && is_alive(it->second.process);
}

class ClusterStarter {
 public:
  ClusterStarter(const Env& env, boost::asio::io_context& context, const ClusterDirectory& directory,
                 const UpOptions& options, const Progress& progress)
      : env_(env), context_(context), directory_(directory), options_(options), progress_(progress) {}

  ClusterRecord record;
  std::set<std::string> started;
  bool is_new() const { return is_new_; }

  awaitable<Result<void>> run() {
    if (auto prepared = prepare(); !prepared) co_return prepared;
    auto configured = co_await configure_scheduler();
    if (configured) configured = co_await configure_hub();
    if (configured && options_.nodes.value_or(0) > record.nodes) {
      configured = co_await grow_cluster(env_, context_, directory_, record, *options_.nodes);
    }
    if (!configured) co_return configured;
    for (int round = 1;; ++round) {
      auto up = co_await start_missing();
      if (up) up = co_await wait_until_serving();
      if (up || up.error().reason != kEnded || round == kRounds) co_return up;
    }
  }

 private:
  bool is_off(const std::string& name) const { return record.off.contains(name); }

  // An existing cluster keeps its original settings: conflicting options are refused, never ignored.
  Result<void> check_options() const {
    auto refuse = [&](const std::string& option, const std::string& recorded) -> Result<void> {
      return failure(409, "Conflict",
                     "cluster \"" + record.name + "\" has " + option + " " + recorded + "; run kubeloop down --name " +
                         record.name + " first to create a different one");
    };
    const int nodes = options_.nodes.value_or(record.nodes);
    if (nodes < record.nodes) return refuse("--nodes", fmt::format("{}, and can only grow", record.nodes));
    if (nodes > record.nodes && record.has_machines) return refuse("the nodes of", "its --config");
    if (options_.store && *options_.store != record.store) return refuse("--store", record.store);
    if (options_.is_insecure && !record.is_insecure) return refuse("no", "--insecure");
    if (!options_.data_dir.empty() && std::filesystem::absolute(options_.data_dir).string() != record.data_dir) {
      return refuse("its data in", record.data_dir);
    }
    if (options_.port > 0 && options_.port != record.port && is_daemon_alive(record, "apiserver")) {
      return failure(409, "Conflict",
                     fmt::format("cluster \"{0}\" has --port {1}; run kubeloop stop --name {0} first to move it",
                                 record.name, record.port));
    }
    return {};
  }

  Result<void> write_imported_objects() {
    progress_("Loading " + options_.state.path);
    if (record.store != "sqlite") return failure(400, "BadRequest", "an imported cluster needs --store sqlite");
    const auto start = load_start_state(options_.state);
    if (!start) return failure(start.error());
    return write_database(start->objects, record.data_dir);
  }

  Result<void> prepare() {
    is_new_ = !directory_.exists();
    if (is_new_) {
      record.name = directory_.name();
      record.version = kKubernetesVersion;
      record.store = options_.store.value_or("sqlite");
      record.is_data_ours = options_.data_dir.empty();
      record.data_dir =
          record.is_data_ours ? directory_.file("data") : std::filesystem::absolute(options_.data_dir).string();
      record.is_insecure = options_.is_insecure;
      record.nodes = options_.nodes.value_or(3);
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
    if (auto made = directory_.create(); !made) return made;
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
    if (record.is_insecure) return {};
    if (is_new_) progress_("Creating certificates");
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
    progress_("Restarting the API server");
    co_await stop("apiserver");
    auto restarted = co_await start_hub();
    if (!restarted) {
      co_await stop("apiserver");
      flags = before;
      const auto restored = co_await start_hub();
      restarted.error().message += restored ? "\nThe API server runs with its previous flags."
                                            : "\nThe API server is down. Correct this, and repeat the command.";
    }
    started.erase("apiserver");  // an error must not stop it
    co_return restarted;
  }

  awaitable<void> stop(std::string name) {
    ClusterRecord outdated;
    if (is_daemon_alive(record, name)) outdated.daemons[name] = record.daemons[name];
    co_await stop_daemons(env_, outdated);
  }

  awaitable<Result<void>> start_missing() {
    if (is_daemon_alive(record, "apiserver")) {
      auto connected = co_await connect_and_wait(kRecoverLimit);
      if (!connected) co_return connected;
    } else {
      // A hub with an in-memory store starts as a new cluster, so its clients have to restart too; likewise if it
      // moves.
      const bool moves = options_.port > 0 && options_.port != record.port;
      if (record.store == "memory" || moves) co_await stop_daemons(env_, record);
      progress_("Starting the API server");
      auto up = co_await start_hub();
      if (!up) co_return up;
    }
    bool is_complete = true;
    for (const char* name : kDaemons) is_complete = is_complete && (is_off(name) || is_daemon_alive(record, name));
    const char* others = record.off.empty() ? "the scheduler, the controller manager and the kubelets" : "the rest";
    if (!is_complete) progress_(fmt::format("Starting {}", others));
    for (const char* name : {"scheduler", "controller-manager", "kubelet-sim"}) {
      if (is_daemon_alive(record, name)) continue;
      int port = find_free_port();
      auto begun = co_await start(name, component_argv(directory_, name, record, options_, port), port);
      if (!begun) co_return begun;
    }
    co_return Result<void>();
  }

  // Starts the daemon, or only records how to start it if it is off. Its predecessor must be gone: it holds its port,
  // its data and its lease until then.
  awaitable<Result<void>> start(std::string name, std::vector<std::string> argv, int port) {
    Daemon& daemon = record.daemons[name];
    if (daemon.process.pid > 0) {
      bool is_gone = co_await wait_until_gone(env_, daemon.process, kKillLimit);
      if (!is_gone) {
        co_return failure(504, "Timeout",
                          fmt::format("{} (process {}) was killed, but does not end", name, daemon.process.pid));
      }
      if (hub_ && name != "apiserver") co_await release_lease_of(env_, *hub_, name, daemon);
    }
    daemon = Daemon();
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
    if (record.port > 0 && !living_daemons(record).empty()) return {record.port};
    if (options_.dies_with_parent) return {find_free_port(), find_free_port()};
    return {record.port > 0 ? record.port : options_.preferred_port, find_free_port(), find_free_port()};
  }

  awaitable<Result<void>> start_hub() {
    Status last(500, "InternalError", "no port");
    const int known_port = record.port;
    for (int port : ports()) {
      record.port = port;
      auto written = write_component_configs(directory_, server_url(record), record.is_insecure);
      if (!written) co_return written;
      auto begun = co_await start("apiserver", apiserver_argv(directory_, record, options_), port);
      if (!begun) co_return begun;
      auto ready = co_await connect_and_wait(kStartLimit);
      if (ready && known_port > 0 && port != known_port) {
        progress_(fmt::format("Moving from port {} to {}", known_port, port));
        co_return publish_address(directory_, record);
      }
      if (ready) co_return ready;
      last = ready.error();
      if (last.reason != "AddressInUse" || last.message.find("Address already in use") == std::string::npos) break;
      last.message += "; `kubeloop up --port PORT` takes another port";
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

  // Returns an error when the daemon does not run: kEnded if it was killed or stopped, or if the port that `up` has
  // chosen was taken. When it has failed, the message is the last line of its log.
  awaitable<Result<void>> check_running(std::string name) {
    ProcessId process = record.daemons[name].process;
    ProcessState state = state_of(process);
    if (state == ProcessState::kRunning) co_return Result<void>();
    if (state == ProcessState::kFrozen) {
      co_return failure(500, "InternalError",
                        fmt::format("{0} is frozen: SIGSTOP has stopped process {1}; `kill -CONT {1}` lets it continue",
                                    name, process.pid));
    }
    co_await wait_until_gone(env_, process, kKillLimit);
    int code = exit_code_of(process);  // -1 if another `up` has started it
    if (code <= 0 || code == 128 + SIGKILL || code == 128 + SIGTERM) {
      co_return failure(500, kEnded, name + " was killed or stopped while the cluster started");
    }
    std::string line = last_line(directory_.file("logs/" + name + ".log"));
    // Skips the time and level of the log line.
    if (auto start = line.find(name + ": "); start != std::string::npos) line = line.substr(start);
    if (line.empty()) line = name + " ended";
    bool is_taken = code == kInUseCode;
    if (is_taken && name != "apiserver") co_return failure(500, kEnded, line);
    co_return failure(is_taken ? 409 : 500, is_taken ? "AddressInUse" : "InternalError", line);
  }

  // Names the folder of the logs, for the end of an error message. The logs of a new cluster are removed with it, so
  // their last lines are shown instead.
  std::string log_hint(const std::vector<std::string>& daemons) const {
    if (!is_new_) return "; see " + directory_.file("logs");
    std::string text;
    for (const auto& name : daemons) {
      std::string line = last_line(directory_.file("logs/" + name + ".log"));
      if (!line.empty()) text += "\n  " + name + ": " + line;
    }
    return text;
  }

  awaitable<Result<void>> connect_and_wait(Duration limit) {
    auto connected = connect_to_hub(env_, context_, directory_.file("credentials/admin.conf"));
    if (!connected) co_return failure(connected.error());
    hub_ = std::move(*connected);
    Instant deadline = env_.clock.now() + limit;
    for (;;) {
      auto running = co_await check_running("apiserver");
      if (!running) co_return running;
      std::string reason = co_await ask_server(env_, *hub_);
      if (reason.empty()) co_return Result<void>();
      if (env_.clock.now() >= deadline) {
        co_return failure(504, "Timeout", "the API server is not ready: " + reason + log_hint({"apiserver"}));
      }
      co_await sleep_for(env_, kStartPoll);
    }
  }

  awaitable<Result<void>> wait_until_serving() {
    const std::string count = options_.state.path.empty() ? std::to_string(record.nodes) : "the";
    progress_(fmt::format("Waiting for {} {} to be Ready", count, count == "1" ? "node" : "nodes"));
    WallTime since = env_.clock.wall();
    Instant deadline = env_.clock.now() + kServeLimit;
    std::set<std::string> seen;  // a new obstacle is progress, such as one more node that is Ready
    for (;;) {
      const Instant asked = env_.clock.now();
      std::string obstacle = co_await find_obstacle(env_, context_, directory_, record, *hub_, since);
      const Duration took = env_.clock.now() - asked;
      if (seen.insert(obstacle).second) deadline = env_.clock.now() + kServeLimit;
      // Afterwards, because a daemon may have been killed since it answered.
      for (const char* name : kDaemons) {
        if (is_off(name)) continue;
        auto running = co_await check_running(name);
        if (!running) co_return running;
      }
      if (obstacle.empty()) co_return Result<void>();
      if (env_.clock.now() >= deadline) {
        std::string logs = log_hint({std::begin(kDaemons), std::end(kDaemons)});
        co_return failure(504, "Timeout",
                          "the cluster is not ready, and nothing has changed for 60 s: " + obstacle + logs);
      }
      // With thousands of nodes each question costs much, so leave most of the time to the cluster.
      co_await sleep_for(env_, std::max(kStartPoll * 4, took * 4));
    }
  }

  const Env& env_;
  boost::asio::io_context& context_;
  const ClusterDirectory& directory_;
  const UpOptions& options_;
  const Progress& progress_;
  std::unique_ptr<http::Transport> hub_;
  bool is_new_ = false;
};

}  // namespace

UpOptions up_options_of(const Scenario& scenario) {
  UpOptions options;
  options.nodes = node_count(scenario);
  if (has_own_machines(scenario)) options.machines = kubelet_sim::config_text(machines_of(scenario));
  options.components = scenario.components;
  options.timings = scenario.real_timings;
  options.state = scenario.state;
  return options;
}

std::string server_url(const ClusterRecord& record) {
  return fmt::format("{}://127.0.0.1:{}", record.is_insecure ? "http" : "https", record.port);
}

awaitable<Result<ClusterRecord>> start_cluster(const Env& env, boost::asio::io_context& context,
                                               ClusterDirectory directory, UpOptions options, Progress progress) {
  ClusterStarter starter(env, context, directory, options, progress);
  Result<void> up;
  std::exception_ptr interruption;
  try {
    up = co_await starter.run();
  } catch (...) {
    interruption = std::current_exception();
  }
  if (up && !interruption) co_return starter.record;
  if (interruption) co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  ClusterRecord begun = starter.record;
  std::erase_if(begun.daemons, [&](const auto& entry) { return !starter.started.contains(entry.first); });
  co_await stop_daemons(env, begun);
  if (starter.is_new()) {
    // A cluster that never started leaves nothing behind, not even its logs.
    auto removed = directory.remove(starter.record);
    if (!removed) env.log.warning("{}", removed.error().message);
  }
  if (interruption) std::rethrow_exception(interruption);
  co_return failure(up.error());
}

std::vector<std::string> living_daemons(const ClusterRecord& record) {
  std::vector<std::string> names;
  for (const char* name : kDaemons) {
    if (is_daemon_alive(record, name)) names.emplace_back(name);
  }
  return names;
}

awaitable<void> stop_daemons(const Env& env, const ClusterRecord& record) {
  // The hub goes last, so that the others can still write to it, for example to release their leases.
  for (const char* name : {"kubelet-sim", "controller-manager", "scheduler", "apiserver"}) {
    auto it = record.daemons.find(name);
    if (it == record.daemons.end()) continue;
    ProcessId process = it->second.process;
    send_signal(process, SIGTERM);
    send_signal(process, SIGCONT);  // a frozen process cannot stop
    bool is_gone = co_await wait_until_gone(env, process, kTermLimit);
    if (!is_gone) {
      send_signal(process, SIGKILL);
      co_await wait_until_gone(env, process, kKillLimit);
    }
    exit_code_of(process);
  }
}

Result<ProcessId> restart_daemon(const ClusterDirectory& directory, ClusterRecord& record, const std::string& name,
                                 bool dies_with_parent) {
  auto it = record.daemons.find(name);
  if (it == record.daemons.end()) return failure(404, "NotFound", "the cluster has no daemon " + name);
  Daemon& daemon = it->second;
  daemon.identity = client::new_identity();
  record.off.erase(name);
  DaemonStart start;
  start.argv = daemon.argv;
  start.environment[client::kIdentityVariable] = daemon.identity;
  start.log_path = directory.file("logs/" + name + ".log");
  start.dies_with_parent = dies_with_parent;
  return spawn_daemon(start, [&](ProcessId process) {
    daemon.process = process;
    return directory.write(record);
  });
}

}  // namespace kubeloop::simulator
