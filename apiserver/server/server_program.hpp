// The program apiserver: its command-line flags, and run_server(), which runs store, hub and HTTP server until SIGTERM
// or SIGINT. Flags that kube-apiserver has too have the same names. Everything runs on one thread, except the disk of
// the sqlite store.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/audit/flags.hpp"
#include "apiserver/authentication/flags.hpp"
#include "apiserver/authorization/flags.hpp"
#include "apiserver/fairness/options.hpp"
#include "apiserver/hub/hub.hpp"
#include "apiserver/server/drop_in_flags.hpp"
#include "apiserver/server/etcd_flags.hpp"

namespace kubeloop::apiserver {

struct ServerProgramOptions {
  std::string bind_address = "127.0.0.1";
  int secure_port = 6443;        // 0: any free port
  std::string store = "sqlite";  // or "memory", or "etcd"
  std::string data_dir;
  EtcdFlags etcd;
  AuthorizationFlags authorization;
  std::string kubelet_key_file;  // see NodeConnections
  bool calls_webhook_urls = true;
  std::string pod_ports;  // see parse_handed_ports()
  std::string encryption_file;
  std::string admission_file;
  AuditFlags audit;
  FairnessOptions fairness;
  KubernetesRelease release;
  std::string feature_gates;
  bool is_without_metrics_api = false;
  std::string tls_cert_file, tls_private_key_file;  // PEM
  std::string tls_min_version = "VersionTLS12", tls_cipher_suites;
  AuthenticationFlags authentication;
  std::string log_file;  // "": stderr
  int verbosity = 0;     // 4 and more shows debug lines
  std::optional<std::uint64_t> seed;
  Duration longest_turn{};  // 0: not measured
  DropInFlags drop_in;
  HubOptions hub;
};

// Either the options, or the exit code of a program that is already done: 0 after --help, 2 for wrong usage, which has
// been reported on stderr.
struct ParsedOptions {
  std::optional<int> exit_code;
  ServerProgramOptions options;
};
ParsedOptions parse_server_options(int argc, char** argv);

// Blocks until the program ends; call it once, from main. Returns the exit code: 0 after a signal, 1 for an error, 7
// when the address or the data directory is in use. Errors are one line on stderr.
int run_server(const ServerProgramOptions& options);

}  // namespace kubeloop::apiserver
