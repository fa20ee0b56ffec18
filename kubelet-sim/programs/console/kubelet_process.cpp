// Opens the kubelet's ports, and with serverTLSBootstrap asks the API server for a certificate until it has one.
#include "kubelet-sim/programs/console/kubelet_process.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/os/kernel/tls.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kIssuedServingFile = "/var/lib/kubelet/pki/kubelet-server-current.pem";
constexpr const char* kServingRequests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
constexpr Duration kSigningPoll = 1s, kSigningRetry = 10s;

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

// Waits until somebody has approved the request, and it is signed.
Result<std::string> issued_certificate(Machine& machine, Process& self, const std::string& key) {
  const NodeProfile& node = machine.node;
  const auto request =
      crypto::make_request({.subject = {{"O", "system:nodes"}, {"CN", "system:node:" + node.name}},
                            .extensions = {{"subjectAltName", fmt::format("DNS:{},IP:{}", node.name, node.address)}},
                            .key_pem = key});
  if (!request) return request;
  nlohmann::json object = {{"apiVersion", "certificates.k8s.io/v1"}, {"kind", "CertificateSigningRequest"}};
  object["metadata"]["generateName"] = "csr-";
  object["spec"] = {{"request", crypto::base64_encode(*request)}, {"signerName", "kubernetes.io/kubelet-serving"}};
  object["spec"]["usages"] = Words{"digital signature", "server auth"};
  auto answer = machine.kubelet_server->call_as_node(self, node.name, "POST", kServingRequests, object.dump());
  if (!answer) return failure(answer.error());
  const std::string path = fmt::format("{}/{}", kServingRequests, answer->value("/metadata/name"_json_pointer, ""));
  for (;;) {
    self.sleep(kSigningPoll);
    answer = machine.kubelet_server->call_as_node(self, node.name, "GET", path, "");
    if (!answer && answer.error().code == 404) return failure(answer.error());
    if (!answer) continue;
    const std::string issued = answer->value("/status/certificate"_json_pointer, "");
    if (!issued.empty()) return crypto::base64_decode(issued);
    for (const auto& condition : answer->value("/status/conditions"_json_pointer, nlohmann::json::array())) {
      const std::string type = condition.value("type", "");
      if (type == "Denied" || type == "Failed") return failure(403, type, "the certificate signing request is " + type);
    }
  }
}

void obtain_serving_certificate(Machine& machine, Process& self, TlsSettings& tls) {
  // Virtual time must not depend on the system's random numbers.
  const bool is_real = dynamic_cast<const RealClock*>(&self.container().kernel.clock) != nullptr;
  tls.key = is_real ? crypto::make_private_key("P-256").value_or("") : crypto::practice_ca().key_pem;
  for (;; self.sleep(kSigningRetry)) {
    const auto issued = issued_certificate(machine, self, tls.key);
    if (issued) {
      tls.certificate = *issued;
      break;
    }
    machine.log_kubelet_error("Certificate request was not signed", issued.error().message);
  }
  machine.runtime.machine(machine.node.name)
      ->add(kIssuedServingFile, File::Kind::kRegular, tls.certificate + tls.key)
      ->mode = 0600;
  machine.lacks_serving_certificate = tls.lacks_certificate = false;
}

}  // namespace

int run_kubelet_process(Machine& machine, Process& self) {
  self.line = machine.kubelet().command;
  const auto tls = kubelet_tls(*self.files, machine.setup().ports);
  if (const std::string error = open_kubelet_ports(machine, self, tls); !error.empty()) {
    machine.log_kubelet_error("Failed to listen and serve", error);
    return 1;
  }
  machine.lacks_serving_certificate = tls->lacks_certificate;
  if (tls->lacks_certificate) obtain_serving_certificate(machine, self, *tls);
  self.linger();
  return 0;
}

}  // namespace kubeloop::kubelet_sim
