// Creates CertificateSigningRequests as the node, waits until they are signed, and stores the certificates.
#include "features/toolbox/console/kubelet_certificates.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/console/programs.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kKubeletCsrPath = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
constexpr Duration kSigningPoll = 1s, kSigningRetry = 10s;
constexpr Duration kRenewalCheck = 1h;  // the wall clock may jump, as when a laptop sleeps

enum class KubeletRole { kClient, kServer };

Result<nlohmann::json> kubelet_csr(const NodeProfile& node, KubeletRole role, const std::string& key) {
  const bool is_server = role == KubeletRole::kServer;
  crypto::CertificateOrder order{.subject = {{"O", "system:nodes"}, {"CN", "system:node:" + node.name}},
                                 .key_pem = key};
  if (is_server) order.extensions.emplace_back("subjectAltName", fmt::format("DNS:{},IP:{}", node.name, node.address));
  const auto request = crypto::make_request(order);
  if (!request) return failure(request.error());
  nlohmann::json object = {{"apiVersion", "certificates.k8s.io/v1"}, {"kind", "CertificateSigningRequest"}};
  object["metadata"]["generateName"] = "csr-";
  object["spec"]["request"] = crypto::base64_encode(*request);
  object["spec"]["signerName"] =
      is_server ? "kubernetes.io/kubelet-serving" : "kubernetes.io/kube-apiserver-client-kubelet";
  object["spec"]["usages"] = Words{"digital signature", is_server ? "server auth" : "client auth"};
  return object;
}

// Waits until somebody has approved the request, and it is signed.
Result<std::string> issued_certificate(Machine& machine, Process& self, KubeletRole role, const std::string& key) {
  if (!machine.setup().cut_off_by.empty()) return failure(401, "Unauthorized", machine.setup().cut_off_by);
  const std::string& node = machine.node.name;
  const auto object = kubelet_csr(machine.node, role, key);
  if (!object) return failure(object.error());
  auto answer = machine.kubelet_server->call_as_node(self, node, "POST", kKubeletCsrPath, object->dump());
  if (!answer) return failure(answer.error());
  const std::string path = fmt::format("{}/{}", kKubeletCsrPath, answer->value("/metadata/name"_json_pointer, ""));
  for (;;) {
    self.sleep(kSigningPoll);
    if (!machine.setup().cut_off_by.empty()) continue;
    answer = machine.kubelet_server->call_as_node(self, node, "GET", path, "");
    if (!answer && answer.error().code() == 404) return failure(answer.error());
    if (!answer) continue;
    const std::string issued = answer->value("/status/certificate"_json_pointer, "");
    if (!issued.empty()) return crypto::base64_decode(issued);
    for (const auto& condition : answer->value("/status/conditions"_json_pointer, nlohmann::json::array())) {
      const std::string type = condition.value("type", "");
      if (type == "Denied" || type == "Failed") return failure(403, type, "the certificate signing request is " + type);
    }
  }
}

// The certificate goes into a file with the date in its name, and `current` becomes a link to that.
void store_certificate(Machine& machine, const std::string& current, const crypto::Credential& issued, WallTime now) {
  const std::string path = replace_all(current, "current", node_time_text(now, "%F-%H-%M-%S"));
  File& root = *machine.runtime.machine(machine.node.name);
  const auto file = root.add(path, File::Kind::kRegular, issued.certificate_pem + issued.key_pem);
  file->mode = 0600;
  file->modified = now;
  root.add(current, File::Kind::kLink, path)->modified = now;
}

crypto::Credential obtain_certificate(Machine& machine, Process& self, KubeletRole role) {
  // Virtual time must not depend on the system's random numbers.
  const bool is_real = dynamic_cast<const RealClock*>(&self.container().kernel.clock) != nullptr;
  const bool makes_key = is_real || crypto::is_randomness_seeded();
  const std::string key = makes_key ? crypto::make_private_key("P-256").value_or("") : crypto::practice_ca().key_pem;
  for (;; self.sleep(kSigningRetry)) {
    const auto issued = issued_certificate(machine, self, role, key);
    if (!issued) {
      machine.log_kubelet_error("Certificate request was not signed", issued.error().message());
      continue;
    }
    crypto::Credential credential{*issued, key};
    store_certificate(machine, role == KubeletRole::kServer ? kIssuedServingFile : kRotatedClientFile, credential,
                      self.wall());
    return credential;
  }
}

void wait_for_renewal(Process& self, const std::string& certificate) {
  const auto facts = crypto::read_certificate(certificate);
  if (!facts) return;
  const auto percent = static_cast<int>(70 + Rng(1).fork(facts->serial).below(21));
  const WallTime due = facts->not_before + (facts->not_after - facts->not_before) / 100 * percent;
  while (self.wall() < due) self.sleep(std::min<Duration>(due - self.wall(), kRenewalCheck));
}

}  // namespace

void rotate_serving_certificate(const std::shared_ptr<TlsSettings>& tls, Machine& machine, Process& self) {
  for (;; self.sleep(kSigningRetry)) {
    if (!tls->lacks_certificate) wait_for_renewal(self, tls->certificate);
    const auto issued = obtain_certificate(machine, self, KubeletRole::kServer);
    tls->certificate = issued.certificate_pem;
    tls->key = issued.key_pem;
    machine.lacks_serving_certificate = tls->lacks_certificate = false;
  }
}

void rotate_client_certificate(Machine& machine, Process& self) {
  for (;; self.sleep(kSigningRetry)) {
    if (self.files->find(kRotatedClientFile)) wait_for_renewal(self, machine.setup().identity.certificate);
    machine.use_client_certificate(obtain_certificate(machine, self, KubeletRole::kClient).certificate_pem);
  }
}

}  // namespace kubeloop::kubelet_sim
