// The program kube-apiserver in a static pod: runs the hub for as long as it reaches etcd, and copies its audit log to
// the node. Only one hub can have the store open, so the API server of a further node passes its requests on to that
// one, and takes over when it ends.
#include <fmt/format.h>

#include "features/toolbox/control-plane/programs.hpp"
#include "features/toolbox/control-plane/running_etcd.hpp"
#include "features/toolbox/control-plane/server_tls.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

#include <algorithm>

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kEtcdPatience = 20s, kEtcdComplaintPeriod = 2s;
constexpr Duration kHubPoll = 100ms, kHubStartPoll = 10ms;
constexpr std::size_t kMaxNodeAuditBytes = 16 << 20;  // then the older half goes

// The hub refuses unknown flags itself, but starts only when etcd is reached. "" if all that concern etcd are known.
std::string unknown_etcd_flag(const Words& line) {
  const auto known = split(
      "cafile certfile compaction-interval count-metric-poll-period db-metric-poll-interval healthcheck-timeout "
      "keyfile "
      "prefix readycheck-timeout servers servers-overrides",
      ' ');
  for (const auto& word : line) {
    const std::string name = word.substr(0, word.find('='));
    if (!name.starts_with("--") || (!name.starts_with("--etcd") && !name.ends_with("-servers"))) continue;
    if (std::ranges::none_of(known, [&](auto one) { return name == concatenated({"--etcd-", one}); })) return name;
  }
  return "";
}

class ApiServerProgram {
 public:
  ApiServerProgram(Shell& shell, const Words& line)
      : shell_(shell),
        self_(shell.process()),
        line_(line),
        plane_(*shell.container().kernel.control_plane),
        port_(whole_number(component_flag(line, "secure-port", std::to_string(kApiServerPort)))) {
    const std::string audit = component_flag(line, "audit-log-path", "-");
    if (audit != "-" && !audit.empty()) audit_path_ = shell.absolute(audit);
  }
  ApiServerProgram(const ApiServerProgram&) = delete;
  ~ApiServerProgram() { stop_hub(); }

  int run() {
    self_.pretend_memory(250 << 20);
    if (!plane_.host) publish_api_server_trust(shell_, line_);
    if (!plane_.host) return listen() ? (self_.linger(), 0) : 1;
    if (const auto wrong = unknown_etcd_flag(line_); !wrong.empty())
      return shell_.fail("Error: unknown flag: " + wrong);
    if (const std::string error = open_audit_log(); !error.empty()) return shell_.fail("Error: " + error);
    for (;; self_.sleep(is_listening_ ? kHubPoll : kHubStartPoll)) {
      if (const auto code = etcd_.expired() ? find_etcd() : std::nullopt) return *code;
      if (const auto code = hub_ ? follow_hub() : start_hub()) return *code;
    }
  }

 private:
  std::string flag(std::string_view name) const { return component_flag(line_, name); }
  bool listen() {
    if (std::exchange(is_listening_, true)) return true;
    return listen_for_probes(shell_, port_, flag("bind-address") == "127.0.0.1", plane_.api_server);
  }

  std::string open_audit_log() {
    if (audit_path_.empty()) return "";
    auto made = shell_.make_folders(absolute_path(audit_path_, ".."));
    const auto file = made ? shell_.create(audit_path_, File::Kind::kRegular) : std::unexpected(made.error());
    return file ? "" : fmt::format("ensureLogFile: open {}: {}", audit_path_, to_lower(file.error()));
  }
  void copy_audit_log() {
    const std::string added = audit_path_.empty() ? "" : hub_->take_written(audit_path_);
    if (added.empty()) return;
    const auto file = shell_.create(audit_path_, File::Kind::kRegular);
    if (!file) return;
    const std::string& text = (*file)->text();
    if (text.size() > kMaxNodeAuditBytes)
      (*file)->set_text(text.substr(text.find('\n', text.size() / 2) + 1), self_.wall());
    (*file)->append(added, self_.wall());
  }

  // These return an exit code if the program ends.
  std::optional<int> find_etcd() {
    stop_hub();
    const EtcdClientFiles files{flag("etcd-cafile"), flag("etcd-certfile"), flag("etcd-keyfile")};
    const std::string servers = flag("etcd-servers");
    const Instant began = self_.now();
    for (Instant complains_at = began + 1s;; self_.sleep(self_.now() < began + 2s ? kHubStartPoll : kHubPoll * 3)) {
      std::string error = "--etcd-servers must be specified";
      for (const auto url : servers.empty() ? std::vector<std::string_view>() : split(servers, ',')) {
        const auto found = reach_etcd(shell_, std::string(url), files);
        if (found) return etcd_ = *found, std::nullopt;
        error = found.error();
      }
      if (servers.empty() || error.starts_with("open ")) return fail_at_once(error);
      if (self_.now() >= began + kEtcdPatience) break;
      if (self_.now() < complains_at) continue;
      complains_at += kEtcdComplaintPeriod;
      const auto [host, port] = host_and_port(servers.substr(0, servers.find(',')));
      print_klog(
          shell_, 'W',
          fmt::format("logging.go:55] [core] grpc: addrConn.createTransport failed to connect to {{Addr: "
                      "\"{0}:{1}\", ServerName: \"{0}:{1}\", }}. Err: connection error: desc = \"transport: {2}\"",
                      host, port, error));
    }
    print_klog(shell_, 'F',
               "instance.go:232] Error creating leases: error creating storage factory: context deadline exceeded");
    return 255;
  }
  int fail_at_once(const std::string& error) {
    print_klog(shell_, 'E', fmt::format("run.go:72] \"command failed\" err={:?}", error));
    return 1;
  }

  std::optional<int> start_hub() {
    if (plane_.host->runs_api_server()) return stand_by();
    publish_api_server_trust(shell_, line_);
    record_loaded_files(shell_, line_);  // it may have waited for etcd since its container started
    auto request = daemon_request(shell_, Component::kApiServer, line_, audit_path_);
    request.store = etcd_.lock()->member.store;
    request.serves_cluster = port_ == kApiServerPort;
    auto started = plane_.host->start(request);
    if (!started) return shell_.fail("kubeloop: " + started.error().message());
    hub_ = std::move(*started);
    return std::nullopt;
  }
  std::optional<int> stand_by() {
    if (!listen()) return 1;
    self_.sleep(kHubPoll * 3);
    return std::nullopt;
  }

  std::optional<int> follow_hub() {
    const auto code = hub_->exit_code();
    const bool is_ready = pass_daemon_output(shell_, *hub_).contains("ready port=");
    copy_audit_log();
    if (code || !is_ready) return code;
    if (!listen()) return 1;
    plane_.is_serving = port_ == kApiServerPort;
    plane_.began_serving.notify();
    return std::nullopt;
  }
  void stop_hub() {
    if (std::exchange(hub_, nullptr)) plane_.is_serving = false;
  }

  Shell& shell_;
  Process& self_;
  const Words& line_;
  ControlPlane& plane_;
  std::int64_t port_;
  std::string audit_path_;
  std::weak_ptr<const RunningEtcd> etcd_;
  std::unique_ptr<HostProcess> hub_;
  bool is_listening_ = false;
};

}  // namespace

int run_kube_apiserver(Shell& shell, const Words& line) {
  return ApiServerProgram(shell, line).run();
}

}  // namespace kubeloop::kubelet_sim
