// Finds out which server a client of https has reached, checks its certificate, and shows the client's.
#include "kubelet-sim/programs/clients/certificate_check.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "kubelet-sim/runtime/control_plane.hpp"
#include "kubelet-sim/traffic/gateway.hpp"
#include "kubelet-sim/traffic/ingress.hpp"
#include "libs/api/container_requests.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/key_proof.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/call_record.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr const char* kClusterCaFile = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt";
constexpr std::size_t kMaxTrustedBytes = 256 << 10;  // of a bundle of CAs
constexpr Duration kCertificateCheckCost = 10ms;
constexpr std::int64_t kKubeadmApiPort = 6443;

// " USER [GROUP]" for one of kubeadm's placeholders in virtual time, which names only the user. Else empty.
std::string subject_of_placeholder(const std::string& certificate) {
  constexpr std::string_view kBefore = "A placeholder for ", kAfter = ": virtual time";
  const auto begin = certificate.find(kBefore), end = certificate.find(kAfter, begin);
  if (end == std::string::npos) return "";
  const std::string user = certificate.substr(begin + kBefore.size(), end - begin - kBefore.size());
  if (std::ranges::any_of(user, is_space)) return "";
  if (user == "kubernetes-admin") return " " + user + " kubeadm:cluster-admins";
  if (user == "kubernetes-super-admin") return " " + user + " system:masters";
  return " " + user + (user.starts_with("system:node:") ? " system:nodes" : "");
}

// The cluster's authority is the one in the pod's own file. A cluster in virtual time has none, so any file will do.
CertificateCheck check_api_certificate(Shell& shell, const std::string& ca_file, const std::string& trusted) {
  CertificateCheck check{"CN=kube-apiserver", "CN=kubernetes"};
  auto authority = shell.text_of_file(kClusterCaFile);
  while (!authority.empty() && is_space(authority.back())) authority.pop_back();
  const std::string error = api_certificate_error(shell, trusted);
  if (!ca_file.empty() && shell.has_file(ca_file) && trusted.contains(authority) && error.empty()) return check;
  if (error.contains("has expired")) {
    check.problem = "certificate has expired";
    return check;
  }
  check.problem = "unable to get local issuer certificate";
  check.rule = fmt::format("the API server's certificate comes from the cluster's own authority, {}",
                           shell.container().network->pod.empty() ? "/etc/kubernetes/pki/ca.crt" : kClusterCaFile);
  return check;
}

CertificateCheck check_ingress_certificate(const traffic::Cluster& cluster, const std::string& host,
                                           const std::string& trusted, WallTime now) {
  const auto shown = traffic::ingress_certificate(cluster, to_lower(host));
  if (!shown.chain)
    return {traffic::kFakeCertificateName, traffic::kFakeCertificateName, "self-signed certificate", shown.reason};
  return {shown.chain->subject(), shown.chain->issuer(), shown.chain->why_untrusted(trusted, now), shown.reason};
}

CertificateCheck check_gateway_certificate(const traffic::IngressCertificate& shown, const std::string& host,
                                           const std::string& trusted, WallTime now) {
  if (!shown.chain) return {"", "", "the server shows no certificate", shown.reason};
  auto problem = shown.chain->why_untrusted(trusted, now);
  if (problem.empty() && !host.empty() && !shown.chain->has_name(host))
    problem = "no alternative certificate subject name matches target hostname '" + host + "'";
  return {shown.chain->subject(), shown.chain->issuer(), problem, shown.reason};
}

// `host` is "" if the client does not check the name.
CertificateCheck check_server_certificate(const TlsSettings& server, const std::string& host,
                                          const std::string& trusted, WallTime now) {
  auto chain = crypto::ServerChain::read(server.certificate, server.key);
  if (chain) {
    const auto facts = crypto::read_certificate(server.certificate);
    const bool names_address = facts && std::ranges::count(facts->ip_addresses, host) > 0;
    return check_gateway_certificate({std::move(chain), ""}, names_address ? "" : host, trusted, now);
  }
  if (!server.is_self_signed) return {};
  return {"CN=localhost", "CN=localhost-ca", "self-signed certificate in certificate chain"};
}

// The built-in one, or an installed ingress-nginx, which passes requests to it.
bool is_ingress_controller(const traffic::Cluster& cluster, const Connection& connection) {
  if (connection.peer == traffic::ingress_pod().status.podIP) return true;
  if (connection.port != 443) return false;
  for (const auto* pod : cluster.pods.with(connection.peer)) {
    for (const auto& container : pod->spec.containers) {
      if (container.image.contains("ingress-nginx/controller")) return true;
    }
  }
  return false;
}

// Of the Ingress controller or a Gateway; nothing for another server.
std::optional<TlsSettings> tls_of_proxy(Shell& shell, const Dialed& dialed) {
  const auto* network = dialed.connection && !dialed.ip.starts_with("127.") ? cluster_network(shell) : nullptr;
  if (!network) return std::nullopt;
  const auto port = static_cast<int>(dialed.connection->port);
  if (is_ingress_controller(network->cluster(), *dialed.connection))
    return TlsSettings{.is_plain = port != 443, .is_go = false};
  const auto* gateway = traffic::gateway_at(network->cluster(), dialed.connection->peer);
  if (!gateway) return std::nullopt;
  return TlsSettings{.is_plain = !traffic::has_https_listener(network->cluster(), *gateway, port), .is_go = false};
}

}  // namespace

TlsSettings tls_settings_at(Shell& shell, const Dialed& dialed) {
  auto settings = dialed.connection ? dialed.connection->tls : nullptr;
  const ControlPlane* plane = shell.container().kernel.control_plane;
  if (!settings && plane && is_api_server(shell, dialed)) {  // by way of its Service
    const auto node = plane->node_network(plane->plan.address);
    const Listener* listener = node ? node->listener_for(kKubeadmApiPort, "127.0.0.1", shell.process().now()) : nullptr;
    if (listener) settings = listener->tls;
  }
  return settings ? *settings : tls_of_proxy(shell, dialed).value_or(TlsSettings());
}

CertificateCheck check_certificate(Shell& shell, const Dialed& dialed, const std::string& host,
                                   const std::string& named_file, bool checks_name) {
  const auto* network = cluster_network(shell);
  if (!network || !dialed.connection) return {};
  shell.process().work(kCertificateCheckCost);
  const bool uses_bundle = named_file.empty() && shell.container().is_machine && shell.find_file(kSystemCaBundle) &&
                           !shell.text_of_file(kSystemCaBundle).empty();
  const std::string ca_file = uses_bundle ? kSystemCaBundle : named_file;
  const auto trusted = ca_file.empty() ? "" : shell.text_of_file(ca_file);
  const bool is_api = is_api_server(shell, dialed);
  const bool is_ingress = is_ingress_controller(network->cluster(), *dialed.connection);
  const auto* gateway = traffic::gateway_at(network->cluster(), dialed.connection->peer);
  CertificateCheck check;
  if (is_api) {
    check = check_api_certificate(shell, ca_file, trusted);
  } else if (is_ingress) {
    check = check_ingress_certificate(network->cluster(), host, trusted, shell.process().wall());
  } else if (gateway) {
    const auto port = static_cast<int>(dialed.connection->port);
    check = check_gateway_certificate(traffic::gateway_certificate(network->cluster(), *gateway, port, to_lower(host)),
                                      to_lower(host), trusted, shell.process().wall());
  } else if (const auto& server = dialed.connection->tls) {
    check = check_server_certificate(*server, checks_name ? to_lower(host) : "", trusted, shell.process().wall());
  }
  // The files of the public authorities are not simulated.
  if (ca_file.empty() || ca_file.starts_with("/etc/ssl/") || ca_file.starts_with("/etc/pki/")) return check;
  const bool is_garbage = (is_ingress || gateway) && shell.find_file(ca_file) && !crypto::has_certificate(trusted);
  check.is_ca_file_bad = !shell.has_file(ca_file) || is_garbage;
  return check;
}

std::optional<WebPage> page_for_missing_tls(Shell& shell, const Dialed& dialed) {
  auto server = dialed.connection->tls ? *dialed.connection->tls : tls_of_proxy(shell, dialed);
  if (!server && dialed.connection->is_to_api_server) server = TlsSettings();
  if (!server || server->is_plain) return std::nullopt;
  if (server->is_go)
    return WebPage{400, "HTTP/1.0 400 Bad Request\r\n\r\n", {}, "Client sent an HTTP request to an HTTPS server.\n"};
  return WebPage{400,
          "HTTP/1.1 400 Bad Request\r\n\r\n",
          {},
          "<html>\n<head><title>400 The plain HTTP request was sent to HTTPS port</title></head>\n</html>\n"};
}

std::string client_certificate_alert(const TlsSettings& server, const std::string& certificate, WallTime now) {
  if (server.client_authorities.empty()) return "";
  if (certificate.empty()) return "error:0A00045C:SSL routines::tlsv13 alert certificate required";
  if (!crypto::has_certificate(server.client_authorities)) return "";  // a placeholder of virtual time
  const std::string error = crypto::verification_error(certificate, server.client_authorities, now);
  if (error.empty()) return "";
  return error.contains("has expired") ? "error:0A000415:SSL routines::sslv3 alert certificate expired"
                                       : "error:0A000418:SSL routines::tlsv1 alert unknown ca";
}

bool is_api_server(Shell& shell, const Dialed& dialed) {
  const ControlPlane* plane = shell.container().kernel.control_plane;
  const auto* network = plane || !dialed.ip.starts_with("127.") ? cluster_network(shell) : nullptr;
  if (!network || !dialed.connection) return false;
  const auto* service = network->cluster().services.find("default/kubernetes");
  if (service && service->spec.clusterIP == dialed.ip) return true;
  if (!plane || dialed.connection->port != kKubeadmApiPort) return false;
  const std::string ip = dialed.ip.starts_with("127.") ? shell.container().network->address : dialed.ip;
  return ip == plane->plan.address || !network->cluster().nodes.with(ip).empty();
}

std::string api_certificate_error(Shell& shell, const std::string& trusted) {
  const ControlPlane* plane = shell.container().kernel.control_plane;
  if (!plane || !plane->plan.has_keys()) return "";
  // The calls of a lab's setup were made before its certificates existed.
  if (shell.container().calls && shell.container().calls->has_calls_to_replay()) return "";
  shell.scan(trusted.size());
  const std::string& shown = plane->trust ? plane->trust->serving_certificate : plane->plan.ca.certificate_pem;
  return crypto::verification_error(shown, trusted.substr(0, kMaxTrustedBytes), shell.process().wall());
}

Result<void> show_client_certificate(Shell& shell, http::Request& request, const std::string& certificate,
                                     const std::string& key) {
  shell.process().work(kCertificateCheckCost);
  if (const auto subject = subject_of_placeholder(certificate.substr(0, kMaxPathBytes)); !subject.empty()) {
    request.headers.set(api::kContainerCertificate, concatenated({api::kPlaceholderCertificate, subject}));
    return {};
  }
  auto proof = crypto::make_key_proof({certificate, key}, request.method + " " + request.target);
  if (!proof) return failure(proof.error());
  request.headers.set(api::kContainerCertificate, std::move(*proof));
  return {};
}

void guess_about_certificate(Shell& shell, const CertificateCheck& check, const std::string& host) {
  if (check.issuer.empty()) shell.container().guess("the certificate of " + host + " is assumed to be trusted");
}

}  // namespace kubeloop::kubelet_sim
