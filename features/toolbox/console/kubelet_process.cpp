// Opens the kubelet's ports, and starts what it does in the background: certificates, --manifest-url, exclusive CPUs.
#include "features/toolbox/console/kubelet_process.hpp"

#include <fmt/format.h>

#include "features/toolbox/console/cpu_manager.hpp"
#include "features/toolbox/console/kubelet_certificates.hpp"
#include "kubelet-sim/programs/clients/certificate_check.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kManifestPoll = 20s, kManifestTimeout = 10s, kCpuReconcilePeriod = 1s;

std::shared_ptr<TlsSettings> kubelet_tls(FileSystem& files, const KubeletPorts& ports) {
  auto tls = std::make_shared<TlsSettings>(TlsSettings{.is_self_signed = true, .reads_client_certificate = true});
  tls->offer.oldest = std::max(tls_version_named(ports.tls_min_version, "VersionTLS").value_or(kTls12), kTls12);
  if (const auto ciphers = ciphers_of_iana_list(ports.tls_cipher_suites)) tls->offer.ciphers = *ciphers;
  const auto text = [&](const std::string& named, const char* own) {
    const std::string path = named.empty() ? own : named;
    return read_node_config(files, ports.requests_certificate ? kIssuedServingFile : path).value_or("");
  };
  tls->certificate = text(ports.certificate_file, "/var/lib/kubelet/pki/kubelet.crt");
  tls->key = text(ports.key_file, "/var/lib/kubelet/pki/kubelet.key");
  tls->lacks_certificate = ports.requests_certificate && !crypto::is_key_of(tls->certificate, tls->key);
  return tls;
}

// Callers get at most half of the node's processes, so that somebody can still log in.
std::function<void(Connection)> accept_for_kubelet(Process& self, WebHandler handler) {
  return [&self, accept = serve_http(self, std::move(handler))](Connection connection) {
    if (self.container().processes->by_id.size() < kMaxProcesses / 2) accept(std::move(connection));
  };
}

// Returns Go's error, or "".
std::string open_kubelet_ports(Machine& machine, Process& self, const std::shared_ptr<const TlsSettings>& tls) {
  const KubeletPorts& ports = machine.setup().ports;
  KubeletServer& server = *machine.kubelet_server;
  const std::string& node = machine.node.name;
  const auto plain = std::make_shared<const TlsSettings>(TlsSettings{.is_plain = true});
  const WebHandler secure = [&server, &node, access = machine.setup().access](const WebRequest& web) {
    return server.serve_secure(node, access, web);
  };
  const WebHandler read_only = [&server, &node](const WebRequest& web) { return server.serve_read_only(node, web); };
  const std::tuple<std::string, std::int64_t, WebHandler, std::shared_ptr<const TlsSettings>> wanted[] = {
      {ports.address, ports.secure, secure, tls},
      {ports.address, ports.read_only, read_only, plain},
      {ports.health_address, ports.health, KubeletServer::serve_health, plain}};
  for (const auto& [address, port, handler, settings] : wanted) {
    if (port == 0) continue;
    const bool is_any = address.empty() || address == "0.0.0.0" || address.starts_with("::");
    if (!is_any && !address.starts_with("127.") && address != machine.node.address)
      return fmt::format("listen tcp {}:{}: bind: cannot assign requested address", address, port);
    const Listener listener{.port = port,
                            .is_loopback_only = address.starts_with("127."),
                            .owner = &self,
                            .accept = accept_for_kubelet(self, handler),
                            .tls = settings};
    if (!self.container().network->listen(listener))
      return fmt::format("listen tcp {}:{}: bind: address already in use", address, port);
  }
  return "";
}

// The body of the URL's page.
std::expected<std::string, std::string> download_manifest(Shell& shell, const std::string& address) {
  const auto url = traffic::WebAddress::parse(address);
  const auto failed = [&](std::string_view why) { return std::unexpected(fmt::format("Get {:?}: {}", address, why)); };
  if (url.scheme != "http" && url.scheme != "https") return failed("unsupported protocol scheme");
  auto dialed = dial(shell, url.host, url.port_or_default().value_or(0), kManifestTimeout);
  if (dialed.ip.empty()) return failed("dial tcp: lookup " + url.host + ": no such host");
  if (!dialed.connection) return failed("dial tcp " + url.authority() + ": connect: " + to_lower(dialed.error_text()));
  if (traffic::is_public_address(dialed.connection->peer))
    return failed("kubeloop: servers on the internet are not simulated; serve the manifest from a pod or a node");
  const std::string problem = url.scheme == "https" ? check_certificate(shell, dialed, url.host, "").problem : "";
  if (!problem.empty()) return failed("tls: failed to verify certificate: " + problem);
  auto page = fetch_page(shell, *dialed.connection, client_request("GET", url, {}, ""),
                         shell.process().now() + kManifestTimeout);
  if (!page) return failed(page.error());
  if (page->code != 200) return failed(page->status_line());
  if (page->body.size() > kMaxNodeConfigBytes) return failed("the manifest is too large");
  return std::move(page->body);
}

// After an error, the pod of the last manifest stays.
void follow_manifest_url(Machine& machine, Process& self) {
  for (;; self.sleep(kManifestPoll)) {
    Shell shell(self, "kubelet");
    const auto manifest = download_manifest(shell, std::string(machine.setup().manifest_url));
    if (manifest) machine.set_downloaded_manifest(*manifest);
    if (!manifest) machine.log_kubelet_error("Failed to read pods from URL", manifest.error());
  }
}

void reconcile_cpus(Machine& machine, Process& self) {
  do {
    self.sleep(kCpuReconcilePeriod);
  } while (sync_cpu_manager_state(machine).empty());  // a state that somebody has damaged fails the next start
}

// What the kubelet does in the background, each in a hidden process that ends with it.
class KubeletLoops {
 public:
  KubeletLoops(Machine& machine, Process& kubelet) : machine_(machine), kubelet_(kubelet) {}
  KubeletLoops(const KubeletLoops&) = delete;
  ~KubeletLoops() {
    for (const auto& loop : loops_) loop->signal(SIGKILL);
  }

  void start(std::function<void(Machine&, Process&)> loop) {
    const auto process = kubelet_.fork([&machine = machine_, loop = std::move(loop)](Process& self) {
      loop(machine, self);
      return 0;
    });
    if (!process) return;
    process->line.clear();
    loops_.push_back(process);
  }
  bool is_empty() const { return loops_.empty(); }

 private:
  Machine& machine_;
  Process& kubelet_;
  std::vector<ProcessPointer> loops_;
};

}  // namespace

int run_kubelet_process(Machine& machine, Process& self) {
  self.line = machine.kubelet().command;
  const auto tls = kubelet_tls(*self.files, machine.setup().ports);
  if (const std::string error = open_kubelet_ports(machine, self, tls); !error.empty()) {
    machine.log_kubelet_error("Failed to listen and serve", error);
    return 1;
  }
  if (const std::string error = sync_cpu_manager_state(machine); !error.empty()) {
    machine.log_kubelet_error("Failed to start ContainerManager", error);
    return 1;
  }
  machine.lacks_serving_certificate = tls->lacks_certificate;
  const KubeletSetup& setup = machine.setup();
  KubeletLoops loops(machine, self);
  if (setup.ports.requests_certificate) loops.start(std::bind_front(rotate_serving_certificate, tls));
  if (setup.rotates_certificate && !setup.identity.certificate.empty()) loops.start(rotate_client_certificate);
  if (!setup.manifest_url.empty()) loops.start(follow_manifest_url);
  if (setup.cpu_policy == "static") loops.start(reconcile_cpus);
  while (!loops.is_empty()) self.wait();
  self.linger();
  return 0;
}

}  // namespace kubeloop::kubelet_sim
