// Implements the program apiserver: parses and checks its flags, opens the store, runs the hub and the HTTP server, and
// stops them in order.
#include "apiserver/server/server_program.hpp"

#include <fmt/core.h>
#include <sys/resource.h>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>

#include <algorithm>
#include <csignal>
#include <cstdio>

#include "apiserver/admission/options.hpp"
#include "apiserver/admission/webhooks/dialer.hpp"
#include "apiserver/authentication/client_authorities.hpp"
#include "apiserver/hub/node_connections.hpp"
#include "apiserver/server/server_setup.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "apiserver/storage/shared_store.hpp"
#include "apiserver/storage/sqlite_store.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/api/flags/real_flags.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/command_line.hpp"
#include "libs/base/invariant.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/version.hpp"
#include "libs/base/worker_thread.hpp"
#include "libs/http/server.hpp"

namespace kubeloop::apiserver {
namespace {

std::string check_pod_ports(const std::string& text) {
  const auto ports = parse_handed_ports(text);
  return ports ? "" : ports.error().message();
}

// Adds a flag that `parse` reads into `ranges`. `parse` returns an error message, or "".
void add_range(CommandLine& line, const std::string& name, std::string (*parse)(std::string_view, ServiceRanges&),
               ServiceRanges& ranges, const std::string& help) {
  auto take = [parse, &ranges](const std::string& text) { parse(text, ranges); };
  line.add_reader(name, take, help).checked([parse](const std::string& text) {
    ServiceRanges tried;
    return parse(text, tried);
  });
}

// Unlike other durations, it may be 0.
void add_compaction_interval(CommandLine& line, Duration& interval) {
  auto take = [&interval](const std::string& text) { interval = parse_go_duration(text).value_or(interval); };
  auto check = [](const std::string& text) {
    return parse_go_duration(text) ? "" : text + " is not a duration such as 50s";
  };
  line.add_reader("--etcd-compaction-interval", take, "how often old revisions are dropped; 0: never (5m0s)")
      .checked(check, "DURATION");
}

void add_fairness_flags(CommandLine& line, FairnessOptions& fairness) {
  constexpr int kMostInFlight = 1'000'000;
  line.add("--enable-priority-and-fairness", fairness.is_enabled, "=false: only the next two limits hold (true)");
  line.add("--max-requests-inflight", fairness.max_requests_inflight, "with the next, the seats of all priority levels")
      .in_range(0, kMostInFlight)
      .shows_default();
  line.add("--max-mutating-requests-inflight", fairness.max_mutating_requests_inflight, "the same for writes")
      .in_range(0, kMostInFlight)
      .shows_default();
}

void add_flags(CommandLine& line, ServerProgramOptions& options) {
  line.add("--bind-address", options.bind_address, "the address to listen on").shows_default();
  line.add("--secure-port", options.secure_port, "the port; 0 = any free one").in_range(0, 65535).shows_default();
  line.add("--store", options.store, "where objects are kept; --etcd-servers implies etcd")
      .one_of({"sqlite", "memory", "etcd"})
      .shows_default();
  line.add("--data-dir", options.data_dir, "the folder of the sqlite store");
  options.etcd.add_to(line);
  line.add("--tls-cert-file", options.tls_cert_file, "PEM, the server's certificate");
  line.add("--tls-private-key-file", options.tls_private_key_file, "PEM, the key of that certificate");
  line.add("--tls-min-version", options.tls_min_version, "the oldest version of TLS")
      .one_of({"VersionTLS12", "VersionTLS13"})
      .shows_default();
  line.add("--tls-cipher-suites", options.tls_cipher_suites, "for TLS 1.2: IANA's names, separated by commas");
  add_authentication_flags(line, options.authentication);
  line.add("--insecure", options.hub.is_insecure, "no authentication; plain HTTP without --tls-cert-file");
  options.authorization.add_to(line);
  line.add("--kubelet-key-file", options.kubelet_key_file, "the kubeconfig of kubelet-sim, which gives its key");
  line.add("--call-webhook-urls", options.calls_webhook_urls, "false: webhooks are reached only by a service (true)");
  line.add("--pod-ports", options.pod_ports, "send the hub's calls to these ports of pods to 127.0.0.1 instead")
      .checked(check_pod_ports, "NAMESPACE:SELECTOR:PORT:LOCALPORT[:http];...");
  line.add("--event-ttl", options.hub.event_ttl, "how long events are kept (1h0m0s)");
  line.add("--request-timeout", options.hub.request_timeout, "the time limit for requests other than watches (1m0s)");
  add_compaction_interval(line, options.hub.compaction_interval);
  line.add("--max-flow-log-bytes", options.hub.max_flow_log_bytes, "above it, the flow log drops its oldest events")
      .at_least(1)
      .shows_default();
  auto disable = [&options](const std::string& names) { return disable_admission_plugins(options.hub, names); };
  line.add_reader("--disable-admission-plugins", disable, "admission plugins that do not run, separated by commas")
      .checked(disable, "NAME,...");
  auto enable = [&options](const std::string& names) { return enable_admission_plugins(options.hub, names); };
  line.add_reader("--enable-admission-plugins", enable, "admission plugins that run too, such as AlwaysPullImages")
      .checked(enable, "NAME,...");
  line.add("--admission-control-config-file", options.admission_file, "an AdmissionConfiguration");
  line.add("--default-not-ready-toleration-seconds", options.hub.not_ready_toleration_seconds,
           "how long pods stay on a node that is not ready")
      .at_least(0)
      .shows_default();
  line.add("--default-unreachable-toleration-seconds", options.hub.unreachable_toleration_seconds,
           "how long pods stay on a node that cannot be reached")
      .at_least(0)
      .shows_default();
  auto& ranges = options.hub.service_ranges;
  add_range(line, "--service-cluster-ip-range", parse_network, ranges, "cluster IPs of services (10.96.0.0/12)");
  add_range(line, "--service-node-port-range", parse_ports, ranges, "node ports of services (30000-32767)");
  line.add("--kubernetes-service-node-port", options.hub.service_node_port,
           "the service kubernetes is created with this node port (0: none)")
      .in_range(0, 65535);
  line.add("--advertise-address", options.hub.advertise_address,
           "the endpoint of the service kubernetes; a loopback address means the default")
      .checked(check_advertised)
      .shows_default();
  add_release_flag(line, options.release);
  line.add("--feature-gates", options.feature_gates, "MaxUnavailableStatefulSet=true|false (false)")
      .checked([&options](const std::string& text) { return api::feature_gates_problem(text, options.release); });
  line.add("--without-metrics-api", options.is_without_metrics_api, "behave like a cluster without metrics-server");
  line.add("--encryption-provider-config", options.encryption_file, "an EncryptionConfiguration for sqlite and etcd");
  options.audit.add_to(line);
  options.drop_in.add_to(line);
  add_fairness_flags(line, options.fairness);
  line.add("--log-file", options.log_file, "instead of stderr");
  line.add("--longest-turn", options.longest_turn,
           "for tests: log a warning when a request holds the event loop for more CPU time than this");
  line.add("--seed", options.seed, "for repeatable names and uids");
  line.add("-v,--v", options.verbosity, "4 and more shows debug lines").shows_default();
}

// Checks combinations of flags. Returns an error message, or "".
std::string check_combinations(const ServerProgramOptions& options) {
  if ((options.store == "etcd") == options.etcd.servers.empty())
    return "--store=etcd and --etcd-servers belong together";
  if (auto problem = options.etcd.check(); !problem.empty()) return problem;
  if (options.store == "sqlite" && options.data_dir.empty()) return "--data-dir is required with --store=sqlite";
  if (options.tls_cert_file.empty() != options.tls_private_key_file.empty()) {
    return "--tls-cert-file and --tls-private-key-file must be used together";
  }
  if (options.tls_cert_file.empty() && options.drop_in.cert_dir.empty() && !options.hub.is_insecure)
    return "--tls-cert-file is required without --insecure or --cert-dir";
  const auto& ranges = options.hub.service_ranges;
  const int port = options.hub.service_node_port;
  if (port != 0 && (port < ranges.first_port || port > ranges.last_port))
    return fmt::format("--kubernetes-service-node-port {} is not in --service-node-port-range", port);
  const auto& fairness = options.fairness;
  if (fairness.is_enabled && fairness.max_requests_inflight + fairness.max_mutating_requests_inflight == 0) {
    return "--max-requests-inflight and --max-mutating-requests-inflight must add up to something positive";
  }
  return options.authorization.check();
}

}  // namespace

ParsedOptions parse_server_options(int argc, char** argv) {
  ParsedOptions out;
  CommandLine line(
      "kubeloop apiserver: the hub, which stores the cluster's objects and sends their changes to watchers");
  line.set_version(version_line());
  add_flags(line, out.options);
  out.exit_code = api::parse_as(api::kRealApiserver, line, argc, argv);
  apply_drop_in_flags(line, out.options);
  if (!out.options.etcd.servers.empty() && !line.has_option("--store")) out.options.store = "etcd";
  auto problem = out.exit_code ? "" : apply_node_mode(line, out.options);
  if (!out.exit_code && problem.empty()) problem = check_combinations(out.options);
  if (!problem.empty()) out.exit_code = line.refuse(problem);
  out.options.fairness.takes_turns = true;
  out.options.hub.fairness = std::make_shared<FairnessOptions>(out.options.fairness);
  out.options.hub.reports_process = true;
  out.options.hub.store_name = out.options.store == "sqlite" ? "SQLite" : out.options.store;
  return out;
}

namespace {

constexpr int kFailed = 1;
constexpr int kInUse = 7;
constexpr Duration kStopLimit = std::chrono::seconds(10);

Result<std::unique_ptr<Store>> open_store(asio::io_context& context, const Env& env,
                                          const ServerProgramOptions& options, WorkerThread& worker) {
  if (options.store == "memory") return std::unique_ptr<Store>(std::make_unique<MemoryStore>(env));
  SqliteStoreOptions sqlite;
  sqlite.directory = options.data_dir;
  if (options.drop_in.skips_fsync) sqlite.disk.synchronous = "OFF";
  auto encryption = read_encryption_file(options);
  if (!encryption) return failure(encryption.error());
  sqlite.encryption = std::move(*encryption);
  if (options.store == "etcd") return options.etcd.open(env, std::move(sqlite.encryption), &worker);
  auto store = SqliteStore::open(context.get_executor(), sqlite);
  if (!store) return std::unexpected(store.error());
  return std::unique_ptr<Store>(std::move(*store));
}

// The state that the program's coroutines share. Owned by run_server(), and outlives them.
struct Program {
  Program(Env e, Store& s, HubOptions options)
      : env(std::move(e)),
        store(s),
        tasks(env),
        auditor(options.auditor),
        hub(env.child("hub"), store, std::move(options)) {}
  // Requests that did not stop in time keep the auditor alive, but its backends must not outlive the clock.
  ~Program() {
    if (auditor) auditor->backends.clear();
  }

  Env env;
  Store& store;
  TaskGroup tasks;
  std::shared_ptr<Auditor> auditor;  // may be null
  Hub hub;
  std::unique_ptr<http::HttpServer> server;
  Signal end;
  bool is_stopping = false;
  int exit_code = 0;
};

awaitable<void> start(Program* program, const ServerProgramOptions* options) {
  // In node mode, pods know it by the port of its manifest.
  if (!node_mode()) program->hub.set_secure_port(program->server->port());
  auto started = co_await check_store_fits_release(program->env, program->store, *options);
  if (started && !program->is_stopping) started = co_await program->hub.start();
  if (program->is_stopping) co_return;
  if (!started) {
    program->env.log.error("the store cannot be read: {}", started.error().message());
    program->exit_code = kFailed;
    program->end.notify();
    co_return;
  }
  program->env.log.info("ready port={}", program->server->port());
}

// Ends the process when one of the hub's background tasks has failed.
awaitable<void> exit_on_hub_failure(Program* program) {
  std::string reason;
  try {
    co_await program->hub.until_stopped();
    co_return;
  } catch (const std::exception& e) {
    reason = e.what();
  }
  program->env.log.error("stopping: {}", reason);
  program->exit_code = kFailed;
  program->end.notify();
}

awaitable<bool> stop_all(Program* program) {
  program->is_stopping = true;
  // Ends the watches first; their connections would not close otherwise.
  co_await program->hub.stop();
  co_await program->server->stop();
  if (SharedStore* shared = program->store.shared()) co_await shared->stop();
  if (program->auditor) co_await program->auditor->stop();
  co_return true;
}

awaitable<void> stop_at_end(Program* program, asio::io_context* context) {
  co_await program->end.wait();
  auto stopping = stop_all(program);
  auto stopped = co_await with_deadline(program->env, kStopLimit, std::move(stopping));
  if (!stopped) program->env.log.error("not everything stopped in time");
  // After a failure, the last line of the log should be its reason.
  if (program->exit_code == 0) program->env.log.info("stopped");
  context->stop();
}

int fail(const ServerProgramOptions& options, const Log& log, const Status& status) {
  log.error("{}", status.message());
  if (!options.log_file.empty()) fmt::print(stderr, "apiserver: {}\n", status.message());
  return status.reason() == "AddressInUse" ? kInUse : kFailed;
}

// Raises this process's limit for open files, which is often only 1024, and keeps the connections below it.
void fit_connections(http::SessionLimits& limits) {
  constexpr std::size_t kOtherFiles = 64;  // the store, the log, ...
  rlimit files{};
  if (getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
  getrlimit(RLIMIT_NOFILE, &files);
  std::size_t free = std::max<std::size_t>(files.rlim_cur, 2 * kOtherFiles) - kOtherFiles;
  limits.strangers = std::min(limits.strangers, free / 4);
  limits.connections = std::min(limits.connections, free - limits.strangers);
}

Result<void> listen(asio::io_context& context, Program& program, const ServerProgramOptions& options) {
  auto tls = read_server_tls(options, program.env.clock.wall());
  if (!tls) return std::unexpected(tls.error());
  http::ServerOptions server;
  server.address = options.bind_address;
  server.port = static_cast<std::uint16_t>(options.secure_port);
  server.tls = std::move(*tls);
  if (server.tls) server.tls->client_authorities = ClientAuthorities(program.env.clock, options.authentication.options);
  server.offers_http2 = !options.drop_in.disables_http2;
  fit_connections(server.limits);
  if (!options.hub.is_insecure) {
    server.check_head = [hub = &program.hub](const http::Request& head) { return hub->refuse(head); };
    server.look_up_client = [hub = &program.hub](http::Request head) { return hub->identify(std::move(head)); };
  }
  auto handler = [hub = &program.hub](http::Request request) { return hub->handle(std::move(request)); };
  auto listening = http::HttpServer::listen(context, program.env.child("http"), handler, std::move(server));
  if (!listening) return std::unexpected(listening.error());
  program.server = std::move(*listening);
  return {};
}

// Runs the event loop until it is stopped. With a `limit`, reports each turn that takes more CPU time.
void run_loop(asio::io_context& context, Duration limit, const Log& log) {
  if (limit == Duration::zero()) {
    context.run();
    return;
  }
  for (Duration before = thread_cpu_time(); context.run_one() > 0;) {
    const Duration after = thread_cpu_time();
    if (after - before > limit) log.warning("the event loop was held for {} ms", (after - before) / 1ms);
    before = after;
  }
}

}  // namespace

int run_server(const ServerProgramOptions& options) {
  // A file that may not grow (RLIMIT_FSIZE) is an error of the store, like a full disk, and does not end the process.
  std::signal(SIGXFSZ, SIG_IGN);
  std::signal(SIGPIPE, SIG_IGN);  // nor does a reader of the audit log who has gone
  asio::io_context context(1);
  RealClock clock(context);
  NoFaults faults;
  LogLevel level = options.verbosity >= 4 ? LogLevel::kDebug : LogLevel::kInfo;
  Log log("apiserver", make_spdlog_sink(options.log_file), level);
  std::uint64_t seed = options.seed ? *options.seed : random_seed();
  note_seed(seed);
  Env env(context.get_executor(), clock, Rng(seed), log, faults, options.release);

  WorkerThread worker(context.get_executor());
  auto store = open_store(context, env, options, worker);
  if (!store) return fail(options, log, store.error());
  int exit_code = 0;
  {
    auto hub_options = open_hub_options(options, env);
    if (!hub_options) return fail(options, log, hub_options.error());
    hub_options->worker = &worker;
    NodeConnections nodes(context, env.child("nodes"), options.kubelet_key_file);
    hub_options->nodes = &nodes;
    DialerOptions dialing{options.calls_webhook_urls, parse_handed_ports(options.pod_ports).value()};
    hub_options->webhook_dialer = make_socket_dialer(context, env.child("webhooks"), std::move(dialing));
    Program program(env.child("server"), **store, std::move(*hub_options));
    apply_schema_flags(options, program.hub);
    auto listening = listen(context, program, options);
    if (!listening) return fail(options, log, listening.error());
    asio::signal_set signals(context, SIGTERM, SIGINT);
    signals.async_wait([&program](boost::system::error_code error, int) {
      if (!error) program.end.notify();
    });
    log.info("starting, store {}", options.hub.store_name);
    program.tasks.spawn("start", start(&program, &options));
    program.tasks.spawn("exit on hub failure", exit_on_hub_failure(&program));
    program.tasks.spawn("stop", stop_at_end(&program, &context));
    run_loop(context, options.longest_turn, log);
    exit_code = program.exit_code;
  }
  return exit_code;
}

}  // namespace kubeloop::apiserver
