// The start-up code that all component programs share: event loop, real clock, log, connection to the API server,
// health server, signals and command-line flags. A main.cpp adds its own flags, parses them, and calls run_component
// once. It owns the process.
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "libs/api/kubeconfig.hpp"
#include "libs/base/command_line.hpp"
#include "libs/base/env.hpp"
#include "libs/client/leader_election.hpp"
#include "libs/client/secure_serving.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::client {

struct ComponentOptions {
  std::string program;     // "controller-manager": its name in the log, as actor and in the User-Agent
  std::string kubeconfig;  // path of the file with the API server's address and our client certificate
  int secure_port = 0;     // of the health server on 127.0.0.1; 0 = any free port, -1 = no server
  std::string tls_cert_file, tls_private_key_file;  // PEM; both empty = the health server speaks plain HTTP
  std::string log_file;                             // "" = stderr
  int verbosity = 0;                                // 4 or more shows debug lines
  std::optional<std::uint64_t> seed;                // absent = from the operating system
  bool rejoins_election = false;  // a component that has lost its lease is made anew, in the same process
  SecureServing serving;
  std::string master;  // replaces the server of the kubeconfig
  KubernetesRelease release;
  std::string feature_gates;  // only for /metrics
};

// What the program runs. All functions are called on the thread of the event loop.
struct Component {
  // Runs until stopped. If it ends by itself or throws, the program ends with exit code 1.
  std::function<awaitable<void>()> run;
  std::function<awaitable<void>()> stop;         // cancels and joins everything
  std::function<bool()> is_ready;                // for /readyz
  std::function<std::string()> storage_problem;  // for /readyz: "" if there is none; may be empty
  std::function<std::string()> metrics;          // Prometheus text for /metrics; may be empty
  http::Handler handler;                         // for paths that the health server does not know; may be empty
  std::shared_ptr<void> owner;                   // keeps alive what the functions use
};
using MakeComponent = std::function<Component(Env env, http::Transport& hub)>;

// What a command line asks for.
struct ComponentProgram {
  ComponentOptions options;
  MakeComponent make;
};
// Or the exit code of a program that is already done, and has said why.
using ParsedProgram = std::expected<ComponentProgram, int>;

// The file of --kubeconfig, with the server of --master. Errors are one line for the user.
Result<api::KubeConfig> load_component_kubeconfig(const ComponentOptions& options);

// Runs the component until SIGTERM or SIGINT, which stop it cleanly. Serves health, metrics and fault injection
// (health_service.hpp) on its port. Returns the exit code: 0 stopped, 1 error (reported in the log and on stderr), 7
// the port is in use.
int run_component(const ComponentOptions& options, const MakeComponent& make);

// "<host name>_<uuid>": an identity for one process in leader election. The uuid always comes from the operating
// system, even with --seed, because no two processes may share an identity.
std::string new_identity();
// The identity of this process: $KUBELOOP_IDENTITY, which its launcher has chosen and recorded, otherwise a new one.
std::string process_identity();
inline constexpr const char* kIdentityVariable = "KUBELOOP_IDENTITY";

// Adds --version, --kubernetes-version, --kubeconfig, --secure-port, --tls-cert-file, --tls-private-key-file,
// --log-file, --seed and -v. The values in `options` are the defaults.
void add_component_flags(CommandLine& line, ComponentOptions& options);

// Adds the flags that kube-scheduler and kube-controller-manager have besides: --master, --feature-gates, and those of
// SecureServing.
void add_drop_in_flags(CommandLine& line, ComponentOptions& options);
// Call after parsing. With a flag of SecureServing, --secure-port is read as by Kubernetes: `real_port` is its default,
// and 0 means none. In node mode these flags have no effect, and the component rejoins elections.
void choose_secure_port(const CommandLine& line, ComponentOptions& options, int real_port);

// Adds --leader-elect and the other flags of leader election.
void add_election_flags(CommandLine& line, LeaderElectionOptions& election, bool& is_elected,
                        ComponentOptions& options);
// Call after parsing: returns an error message when the election's durations are inconsistent, otherwise "".
std::string check_election(const LeaderElectionOptions& election, bool is_elected);

}  // namespace kubeloop::client
