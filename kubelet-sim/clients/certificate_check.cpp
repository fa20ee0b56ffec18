// Finds out which server a client of https has reached, and checks its certificate.
#include "kubelet-sim/clients/certificate_check.hpp"

#include <fmt/format.h>

#include "kubelet-sim/traffic/ingress.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kClusterCaFile = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt";
constexpr Duration kCertificateCheckCost = 10ms;

// The cluster's authority is the one in the pod's own file. A cluster in virtual time has none, so any file will do.
CertificateCheck check_api_certificate(Shell& shell, const std::string& ca_file, const std::string& trusted) {
  CertificateCheck check{"CN=kube-apiserver", "CN=kubernetes"};
  auto authority = shell.text_of_file(kClusterCaFile);
  while (!authority.empty() && is_space(authority.back())) authority.pop_back();
  if (!ca_file.empty() && shell.has_file(ca_file) && trusted.contains(authority)) return check;
  check.problem = "unable to get local issuer certificate";
  check.rule = fmt::format("the API server's certificate comes from the cluster's own authority, {}", kClusterCaFile);
  return check;
}

CertificateCheck check_ingress_certificate(const traffic::Cluster& cluster, const std::string& host,
                                           const std::string& trusted, WallTime now) {
  const auto shown = traffic::ingress_certificate(cluster, to_lower(host));
  if (!shown.chain)
    return {traffic::kFakeCertificateName, traffic::kFakeCertificateName, "self-signed certificate", shown.reason};
  return {shown.chain->subject(), shown.chain->issuer(), shown.chain->why_untrusted(trusted, now), shown.reason};
}

}  // namespace

CertificateCheck check_certificate(Shell& shell, const Dialed& dialed, const std::string& host,
                                   const std::string& ca_file) {
  const auto* network = cluster_network(shell);
  if (!network || !dialed.connection) return {};
  shell.process().work(kCertificateCheckCost);
  const auto trusted = ca_file.empty() ? "" : shell.text_of_file(ca_file);
  const auto* service = network->cluster().services.find("default/kubernetes");
  const bool is_api = service && service->spec.clusterIP == dialed.ip;
  const bool is_ingress = dialed.connection->peer == traffic::ingress_pod().status.podIP;
  CertificateCheck check;
  if (is_api) {
    check = check_api_certificate(shell, ca_file, trusted);
  } else if (is_ingress) {
    check = check_ingress_certificate(network->cluster(), host, trusted, shell.process().wall());
  }
  // The files of the public authorities are not simulated.
  if (ca_file.empty() || ca_file.starts_with("/etc/ssl/") || ca_file.starts_with("/etc/pki/")) return check;
  const bool is_garbage = is_ingress && shell.find_file(ca_file) && !crypto::has_certificate(trusted);
  check.is_ca_file_bad = !shell.has_file(ca_file) || is_garbage;
  return check;
}

void guess_about_certificate(Shell& shell, const CertificateCheck& check, const std::string& host) {
  if (check.issuer.empty()) shell.container().guess("the certificate of " + host + " is taken to be trusted");
}

}  // namespace kubeloop::kubelet_sim
