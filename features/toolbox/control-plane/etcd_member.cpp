// The program etcd in a static pod: checks its flags and certificates, finds the store that its data folder stands for,
// and opens its ports.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/control-plane/programs.hpp"
#include "features/toolbox/control-plane/running_etcd.hpp"
#include "features/toolbox/control-plane/server_tls.hpp"
#include "kubelet-sim/programs/servers/servers.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/image.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Each store begins so far above the one before, so that no client ever sees a revision go backwards.
constexpr std::int64_t kRevisionsOfStore = 1'000'000'000;
constexpr Duration kEtcdPurgePeriod = 5s;  // so often it notices that its files are gone
constexpr std::string_view kEtcdFlags =
    " advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention auto-tls"
    " backend-batch-interval backend-batch-limit bcrypt-cost cert-file cipher-suites client-cert-allowed-hostname"
    " client-cert-auth client-cert-file client-crl-file client-key-file compact-hash-check-time corrupt-check-time cors"
    " data-dir election-timeout enable-grpc-gateway enable-log-rotation enable-pprof feature-gates force-new-cluster"
    " grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout heartbeat-interval host-whitelist"
    " initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token"
    " initial-election-tick-advance key-file listen-client-http-urls listen-client-urls listen-metrics-urls"
    " listen-peer-urls log-format log-level log-outputs logger max-concurrent-streams max-learners max-request-bytes"
    " max-snapshots max-txn-ops max-wals metrics name peer-auto-tls peer-cert-allowed-cn peer-cert-allowed-hostname"
    " peer-cert-file peer-client-cert-auth peer-crl-file peer-key-file peer-trusted-ca-file pre-vote"
    " quota-backend-bytes self-signed-cert-validity snapshot-catchup-entries snapshot-count strict-reconfig-check"
    " tls-max-version tls-min-version trusted-ca-file unsafe-no-fsync wal-dir watch-progress-notify-interval ";

class EtcdProgram {
 public:
  EtcdProgram(Shell& shell, Words line)
      : shell_(shell), line_(std::move(line)), plane_(*shell.container().kernel.control_plane) {}

  int run() {
    for (const auto& word : line_) {
      if (!word.starts_with("--")) continue;
      const std::string name = word.substr(2, word.find('=') - 2);
      if (!kEtcdFlags.contains(" " + name + " ") && !name.starts_with("experimental-"))
        return shell_.fail("flag provided but not defined: -" + name, 2);
    }
    if (!add_flags_of_variables()) return 1;
    if (const auto offer = tls_offer_of_etcd(line_); !offer) {
      log("warn", "failed to verify flags", offer.error());
      return 1;
    }
    const auto server = std::make_shared<RunningEtcd>();
    const std::string tag = image_tag(shell_.container().image_name);
    server->member = {flag("name", "default"), tag.substr(0, tag.find('-')), "", flag("advertise-client-urls"),
                      flag("initial-advertise-peer-urls")};
    server->address = shell_.container().network->address;
    std::string error = read_addresses(*server);
    if (error.empty() && plane_.host) error = read_certificates(*server);
    if (error.empty() && plane_.host) error = open_store(server->member.store);
    if (!error.empty()) return log("fatal", "failed to start etcd", error), 1;
    if (!listen(*server)) return 1;
    std::erase_if(plane_.etcd_members, [](const auto& one) { return one.expired(); });
    plane_.etcd_members.push_back(server);
    log("info", "ready to serve client requests");
    shell_.process().pretend_memory(40 << 20);
    const std::string mark = concatenated({kStoreMark, server->member.store, "\n"});
    do {
      shell_.process().sleep(plane_.host ? kEtcdPurgePeriod : kLongestRun);
    } while (read_component_file(shell_, member_folder() + "/snap/db") == mark);
    return log("fatal", "failed to purge snap db file", "its data folder has been removed or replaced"), 1;
  }

 private:
  bool add_flags_of_variables() {
    for (const auto& [variable, value] : shell_.container().variables.unpacked()) {
      if (!variable.starts_with("ETCD_") || value.empty()) continue;
      const std::string name = etcd_flag_of(variable).substr(2);
      if (!kEtcdFlags.contains(" " + name + " ")) continue;
      if (!flag(name).empty()) {
        log("fatal", "conflicting environment variable is shadowed by corresponding command-line flag", variable);
        return false;
      }
      line_.push_back(fmt::format("--{}={}", name, value));
    }
    return true;
  }

  std::string flag(std::string_view name, std::string otherwise = "") const {
    return component_flag(line_, name, std::move(otherwise));
  }
  std::string member_folder() const { return flag("data-dir", flag("name", "default") + ".etcd") + "/member"; }
  void log(const char* level, const char* message, const std::string& error = "") {
    nlohmann::ordered_json entry = {
        {"level", level}, {"ts", api::format_micro_time(shell_.process().wall())}, {"msg", message}};
    if (!error.empty()) entry["error"] = error;
    shell_.write(2, entry.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
  }

  // These three return an error, or "".
  std::string read_addresses(RunningEtcd& server) const {
    const std::string clients = flag("listen-client-urls", "http://localhost:2379");
    for (const auto url : split(clients, ',')) {
      auto [host, port] = host_and_port(url);
      if (host == "localhost") host = "127.0.0.1";
      if (port <= 0) return fmt::format("URL address does not have the form \"host:port\": {}", url);
      if (!host.starts_with("127.") && host != "0.0.0.0" && host != server.address)
        return fmt::format("listen tcp {}:{}: bind: cannot assign requested address", host, port);
      server.client_addresses.emplace(host, port);
      server.has_tls |= url.starts_with("https://");
    }
    const std::string others = flag("listen-peer-urls", "http://localhost:2380") + "," + flag("listen-metrics-urls");
    for (const auto url : split(others, ',')) {
      if (const auto port = host_and_port(url).second; port > 0) server.other_ports.insert(port);
    }
    return "";
  }
  std::string read_certificates(RunningEtcd& server) const {
    std::map<std::string, std::string> texts;
    for (const char* name :
         {"peer-cert-file", "peer-key-file", "peer-trusted-ca-file", "cert-file", "key-file", "trusted-ca-file"}) {
      const auto text = read_component_file(shell_, flag(name));
      if (!text && !flag(name).empty()) return text.error();
      texts[name] = text.value_or("");
    }
    if (!server.has_tls) return "";
    if (texts["cert-file"].empty() || texts["key-file"].empty())
      return "TLS key/cert (--cert-file, --key-file) must be provided for client url " + flag("listen-client-urls");
    if (!crypto::is_key_of(texts["cert-file"], texts["key-file"])) return "tls: private key does not match public key";
    server.certificate = texts["cert-file"];
    server.trusted = texts["trusted-ca-file"];
    server.wants_certificate = flag("client-cert-auth") == "true" || !server.trusted.empty();
    return "";
  }
  std::string open_store(std::string& store) {
    const std::string folder = member_folder();
    for (const char* part : {"/snap", "/wal"}) {
      if (const auto made = shell_.make_folders(folder + part); !made)
        return fmt::format("cannot access data directory: mkdir {}: {}", folder, to_lower(made.error()));
    }
    const std::string data = read_component_file(shell_, folder + "/snap/db").value_or("");
    const auto found = store_of(data);
    if (!found) return found.error();
    store = *found;
    if (data != concatenated({kStoreMark, store, "\n"}))
      shell_.write_file(folder + "/snap/db", concatenated({kStoreMark, store, "\n"}));
    if (const auto created = data.empty() ? shell_.find_file(folder + "/snap/db") : nullptr) created->mode = 0600;
    return "";
  }

  // Whatever is not the newest store is copied into a new one.
  std::expected<std::string, std::string> store_of(const std::string& data) {
    DaemonHost& host = *plane_.host;
    const bool joins = flag("initial-cluster-state") == "existing";
    if (joins && (data.empty() || data.starts_with(kStoreMark))) return host.newest_store();
    std::expected<std::string, std::string> snapshot = data;
    if (data.starts_with(kStoreMark)) {
      std::string named = data.substr(kStoreMark.size(), data.find('\n') - kStoreMark.size());
      if (named == host.newest_store()) return named;
      if (!host.has_store(named)) return std::unexpected("failed to open database: invalid database");
      snapshot = call_store_tool(shell_, named, {"save"});
    } else if (!data.empty() && !call_store_tool(shell_, "", {"status"}, data)) {
      return std::unexpected("failed to open database: invalid database");
    }
    if (!snapshot) return snapshot;
    // After `kubeloop snapshot restore`, a store may have higher revisions than its number suggests.
    const auto last = leading_number(call_store_tool(shell_, host.newest_store(), {"revision"}).value_or(""), 0LL);
    const auto made = host.new_store();
    if (!made) return std::unexpected("kubeloop: " + made.error().message());
    const auto revision = std::to_string(std::max(std::stoll(*made) - 1, last / kRevisionsOfStore + 1) *
                                         kRevisionsOfStore);
    const auto restored = call_store_tool(shell_, *made, {"restore", revision}, *snapshot);
    return restored ? *made : restored;
  }

  bool listen(const RunningEtcd& server) {
    std::map<std::int64_t, bool> is_loopback_only;
    for (const auto& [host, port] : server.client_addresses)
      is_loopback_only.try_emplace(port, true).first->second &= host.starts_with("127.");
    const std::string metrics = flag("listen-metrics-urls");
    for (const auto port : server.other_ports)
      is_loopback_only[port] = host_and_port(metrics) == std::pair(std::string("127.0.0.1"), port);
    return std::ranges::all_of(is_loopback_only,
                               [&](const auto& one) { return listen_for_probes(shell_, one.first, one.second); });
  }

  Shell& shell_;
  Words line_;
  ControlPlane& plane_;
};

}  // namespace

int print_etcd_help(Shell& shell) {
  shell.print("Usage:\n\n  etcd [flags]\n\nFlags:\n");
  for (const auto name : split(kEtcdFlags, ' ')) {
    if (!name.empty()) shell.print(fmt::format("  --{}\n", name));
  }
  return 0;
}

int run_etcd_member(Shell& shell, const Words& line) {
  return EtcdProgram(shell, line).run();
}

}  // namespace kubeloop::kubelet_sim
