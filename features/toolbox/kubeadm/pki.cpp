// The table of kubeadm's certificates, and how each is issued and stored.
#include "features/toolbox/kubeadm/pki.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/console/service_setup.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr Duration kLongestValidity = std::chrono::years(100);
constexpr std::string_view kForClients = "clientAuth", kForServers = "serverAuth", kForBoth = "serverAuth,clientAuth";

constexpr CertificateKind kCertificateKinds[] = {
    {"ca", "ca", "", "kubernetes", "", "", ""},
    {"apiserver", "apiserver", "ca", "kube-apiserver", "", kForServers, "for serving the Kubernetes API"},
    {"apiserver-kubelet-client", "apiserver-kubelet-client", "ca", "kube-apiserver-kubelet-client",
     "kubeadm:cluster-admins", kForClients, "for the API server to connect to kubelet"},
    {"front-proxy-ca", "front-proxy-ca", "", "front-proxy-ca", "", "", ""},
    {"front-proxy-client", "front-proxy-client", "front-proxy-ca", "front-proxy-client", "", kForClients,
     "for the front proxy client"},
    {"etcd-ca", "etcd/ca", "", "etcd-ca", "", "", ""},
    {"etcd-server", "etcd/server", "etcd-ca", "", "", kForBoth, "for serving etcd"},
    {"etcd-peer", "etcd/peer", "etcd-ca", "", "", kForBoth, "for etcd nodes to communicate with each other"},
    {"etcd-healthcheck-client", "etcd/healthcheck-client", "etcd-ca", "kube-etcd-healthcheck-client", "", kForClients,
     "for liveness probes to healthcheck etcd"},
    {"apiserver-etcd-client", "apiserver-etcd-client", "etcd-ca", "kube-apiserver-etcd-client", "", kForClients,
     "the apiserver uses to access etcd"},
    {"admin.conf", "", "ca", "kubernetes-admin", "kubeadm:cluster-admins", kForClients,
     "embedded in the kubeconfig file for the admin to use and for kubeadm itself"},
    {"super-admin.conf", "", "ca", "kubernetes-super-admin", "system:masters", kForClients,
     "embedded in the kubeconfig file for the super-admin"},
    {"controller-manager.conf", "", "ca", "system:kube-controller-manager", "", kForClients,
     "embedded in the kubeconfig file for the controller manager to use"},
    {"scheduler.conf", "", "ca", "system:kube-scheduler", "", kForClients,
     "embedded in the kubeconfig file for the scheduler manager to use"},
};

std::string placeholder_pem(std::string_view type, std::string_view of) {
  return fmt::format("-----BEGIN {0}-----\nA placeholder for {1}: virtual time has no keys.\n-----END {0}-----\n", type,
                     of);
}

bool looks_like_address(std::string_view host) {
  return host.contains(':') || host.find_first_not_of("0123456789.") == std::string_view::npos;
}

Json embedded_user(const crypto::Credential& credential) {
  return {{"client-certificate-data", crypto::base64_encode(credential.certificate_pem)},
          {"client-key-data", crypto::base64_encode(credential.key_pem)}};
}

}  // namespace

std::span<const CertificateKind> certificate_kinds() {
  return kCertificateKinds;
}

const CertificateKind* find_certificate_kind(std::string_view name) {
  const auto* found = std::ranges::find(kCertificateKinds, name, &CertificateKind::name);
  return found == std::end(kCertificateKinds) ? nullptr : found;
}

Json kubeconfig_for(const std::string& cluster, const std::string& endpoint, const std::string& ca_pem,
                    const std::string& user_name, const Json& user) {
  Json config = {{"apiVersion", "v1"}, {"kind", "Config"}, {"current-context", ""}};
  config["clusters"][0] = {
      {"name", cluster},
      {"cluster", {{"server", "https://" + endpoint}, {"certificate-authority-data", crypto::base64_encode(ca_pem)}}}};
  if (user_name.empty()) return config;
  const std::string context = user_name + "@" + cluster;
  config["contexts"][0] = {{"name", context}, {"context", {{"cluster", cluster}, {"user", user_name}}}};
  config["current-context"] = context;
  config["users"][0] = {{"name", user_name}, {"user", user}};
  return config;
}

std::string Pki::path(const CertificateKind& kind) const {
  if (kind.is_kubeconfig()) return fmt::format("/etc/kubernetes/{}", kind.name);
  return fmt::format("{}/{}.crt", configuration_.pki_folder(), kind.file);
}

Json Pki::read_kubeconfig(const CertificateKind& kind) const {
  const std::string text = disk_.read(path(kind)), context = "failed to load kubeconfig file " + path(kind) + ": ";
  if (text.size() > kMaxNodeConfigBytes) give_up(context + "file too large");
  const auto documents = value_or_give_up(api::parse_yaml(text, path(kind)), context);
  const Json config = documents.empty() ? Json() : documents[0].value;
  if (!json_at(config, "users").is_array() || config["users"].empty()) give_up(context + "it has no user");
  return config;
}

std::optional<std::string> Pki::certificate(const CertificateKind& kind) const {
  if (!kind.is_kubeconfig() || !disk_.has(path(kind))) return disk_.find(path(kind));
  const Json user = json_at(read_kubeconfig(kind)["users"][0], "user");
  if (user.contains("client-certificate")) return disk_.find(text_at(user, "client-certificate"));
  return crypto::base64_decode(text_at(user, "client-certificate-data")).value_or("");
}

crypto::Credential Pki::authority(std::string_view name) const {
  const std::string base = fmt::format("{}/{}", configuration_.pki_folder(), find_certificate_kind(name)->file);
  crypto::Credential credential;
  const auto refusal =
      kubectl::refusal_of([&] { credential = {disk_.read(base + ".crt"), disk_.read(base + ".key")}; });
  if (refusal) give_up(fmt::format("couldn't load {} certificate authority: {}", name, refusal->message));
  return credential;
}

Pki::Holder Pki::holder_of(const CertificateKind& kind) const {
  Holder holder;
  holder.common_name = kind.common_name.empty() ? configuration_.node : std::string(kind.common_name);
  if (!kind.organization.empty()) holder.organizations.emplace_back(kind.organization);
  holder.usages = kind.usages;
  std::string more_hosts = kind.name == "etcd-peer" ? "etcd.local.peerCertSANs" : "etcd.local.serverCertSANs";
  if (kind.usages == kForBoth) {
    holder.hosts = {configuration_.node, "localhost", configuration_.address, "127.0.0.1", "::1"};
  } else if (kind.usages == kForServers) {
    const std::string endpoint = configuration_.endpoint();
    holder.hosts = {configuration_.node,
                    "kubernetes",
                    "kubernetes.default",
                    "kubernetes.default.svc",
                    "kubernetes.default.svc." + text_at(configuration_.cluster, "networking.dnsDomain"),
                    "localhost",
                    configuration_.service_address(1),
                    configuration_.address,
                    "127.0.0.1",
                    endpoint.substr(0, endpoint.rfind(':'))};
    more_hosts = "apiServer.certSANs";
  } else {
    return holder;
  }
  for (const Json& host : json_at(configuration_.cluster, more_hosts)) holder.hosts.push_back(host.get<std::string>());
  return holder;
}

// Only its subject and its alternative names.
crypto::CertificateOrder Pki::order_for(const Holder& holder) {
  crypto::CertificateOrder order;
  for (const auto& organization : holder.organizations) order.subject.emplace_back("O", organization);
  order.subject.emplace_back("CN", holder.common_name);
  Words names;
  for (const auto& host : holder.hosts) {
    const std::string name = (looks_like_address(host) ? "IP:" : "DNS:") + host;
    if (std::ranges::count(names, name) == 0) names.push_back(name);
  }
  if (!names.empty()) order.extensions.emplace_back("subjectAltName", fmt::format("{}", fmt::join(names, ",")));
  return order;
}

crypto::Credential Pki::issue(const Holder& holder, const crypto::Credential& issuer) const {
  if (!plan_.has_keys())
    return {placeholder_pem("CERTIFICATE", holder.common_name), placeholder_pem("EC PRIVATE KEY", holder.common_name)};
  const bool is_authority = holder.usages.empty();
  crypto::CertificateOrder order = order_for(holder);
  crypto::Attributes usages = {
      {"keyUsage", is_authority ? "critical,digitalSignature,keyCertSign" : "critical,digitalSignature"},
      {"basicConstraints", is_authority ? "critical,CA:TRUE" : "critical,CA:FALSE"}};
  if (!is_authority) usages.emplace_back("extendedKeyUsage", holder.usages);
  order.extensions.insert(order.extensions.begin(), usages.begin(), usages.end());
  const char* field = is_authority ? "caCertificateValidityPeriod" : "certificateValidityPeriod";
  const auto period = parse_go_duration(text_at(configuration_.cluster, field));
  if (!period) give_up(fmt::format("{}: invalid duration", field));
  order.not_before = disk_.now - backdating;
  order.not_after = disk_.now + std::min(*period, kLongestValidity);
  return value_or_give_up(crypto::issue_certificate(order, issuer),
                          "unable to sign the certificate of " + holder.common_name + ": ");
}

void Pki::store(const CertificateKind& kind, const crypto::Credential& credential) {
  disk_.write(path(kind), credential.certificate_pem);
  disk_.write(fmt::format("{}/{}.key", configuration_.pki_folder(), kind.file), credential.key_pem, 0600);
}

std::string Pki::kubeconfig_of(const std::string& user, const Words& groups, const std::string& endpoint) const {
  const auto issuer = authority("ca");
  const auto credential = issue({user, groups, {}, std::string(kForClients)}, issuer);
  return api::to_yaml(kubeconfig_for(text_at(configuration_.cluster, "clusterName"), endpoint, issuer.certificate_pem,
                                     user, embedded_user(credential)));
}

void Pki::create(const CertificateKind& kind) {
  if (kind.name == "ca" && plan_.has_keys()) return store(kind, plan_.ca);
  const Holder holder = holder_of(kind);
  if (!kind.is_kubeconfig())
    return store(kind, issue(holder, kind.is_authority() ? crypto::Credential() : authority(kind.authority)));
  const bool is_for_people = !kind.organization.empty();
  const std::string endpoint = is_for_people ? configuration_.endpoint() : configuration_.local_endpoint();
  disk_.write(path(kind), kubeconfig_of(holder.common_name, holder.organizations, endpoint), 0600);
}

void Pki::renew(const CertificateKind& kind) {
  Holder holder = holder_of(kind);
  if (plan_.has_keys()) {
    const auto facts = value_or_give_up(crypto::read_certificate(certificate(kind).value_or("")),
                                        fmt::format("failed to load existing certificate {}: ", kind.name));
    holder.common_name = facts.common_name;
    holder.organizations = facts.organizations;
    holder.hosts = facts.dns_names;
    holder.hosts.insert(holder.hosts.end(), facts.ip_addresses.begin(), facts.ip_addresses.end());
  }
  const auto credential = issue(holder, authority(kind.authority));
  if (!kind.is_kubeconfig()) return store(kind, credential);
  Json config = read_kubeconfig(kind);
  config["users"][0]["user"] = embedded_user(credential);
  disk_.write(path(kind), api::to_yaml(config), 0600);
}

void Pki::create_token_keys() {
  const std::string base = configuration_.pki_folder() + "/sa";
  const bool is_real = !plan_.token_key.empty();
  disk_.write(base + ".key", is_real ? plan_.token_key : placeholder_pem("PRIVATE KEY", "tokens"), 0600);
  disk_.write(
      base + ".pub",
      is_real ? value_or_give_up(crypto::public_key_pem(plan_.token_key)) : placeholder_pem("PUBLIC KEY", "tokens"),
      0600);
}

void Pki::create_request(const CertificateKind& kind, const std::string& folder) {
  if (!plan_.has_keys()) give_up("kubeloop: certificate requests are not simulated in virtual time");
  const std::string base = fmt::format("{}/{}", folder, kind.is_kubeconfig() ? kind.name : kind.file);
  const std::string key_file = kind.is_kubeconfig() ? base : base + ".key";
  if (disk_.has(key_file) || disk_.has(base + ".csr"))
    give_up(fmt::format("file already exists: {} {}", kind.is_kubeconfig() ? "kube config:" : "key or CSR", base));
  const Holder holder = holder_of(kind);
  crypto::CertificateOrder order = order_for(holder);
  order.key_pem = value_or_give_up(crypto::make_private_key("P-256"));
  disk_.write(base + ".csr", value_or_give_up(crypto::make_request(order)), 0600);
  if (!kind.is_kubeconfig()) return disk_.write(key_file, order.key_pem, 0600);
  const bool is_for_people = kind.name.contains("admin");
  Json config = kubeconfig_for(text_at(configuration_.cluster, "clusterName"),
                               is_for_people ? configuration_.endpoint() : configuration_.local_endpoint(), "",
                               holder.common_name, {{"client-key-data", crypto::base64_encode(order.key_pem)}});
  config["clusters"][0]["cluster"].erase("certificate-authority-data");
  disk_.write(key_file, api::to_yaml(config), 0600);
}

crypto::Credential Pki::kubelet_client(const crypto::Credential& authority) const {
  return issue({"system:node:" + configuration_.node, {"system:nodes"}, {}, std::string(kForClients)}, authority);
}

void Pki::write_kubelet_files(const crypto::Credential& client, const std::string& endpoint) {
  disk_.write(kKubeletClientFile, client.certificate_pem + client.key_pem, 0600);
  const Json user = {{"client-certificate", kKubeletClientFile}, {"client-key", kKubeletClientFile}};
  Json config = kubeconfig_for("default-cluster", endpoint, "", "default-auth", user);
  config["clusters"][0]["cluster"] = {{"server", "https://" + endpoint}, {"certificate-authority", kNodeCaFile}};
  config["current-context"] = config["contexts"][0]["name"] = "default-context";
  config["contexts"][0]["context"]["namespace"] = "default";
  disk_.write(kKubeletKubeconfig, api::to_yaml(config), 0600);

  // A common name has at most 64 characters.
  const auto stamped = [&](std::string_view suffix) {
    return fmt::format("{:.48}{}@{}", configuration_.node, suffix, disk_.now.time_since_epoch() / 1s);
  };
  const auto own_ca = issue({stamped("-ca"), {}, {}, ""}, {});
  const auto serving = issue({stamped(""), {}, {configuration_.node}, std::string(kForServers)}, own_ca);
  disk_.write("/var/lib/kubelet/pki/kubelet.crt", serving.certificate_pem + own_ca.certificate_pem);
  disk_.write("/var/lib/kubelet/pki/kubelet.key", serving.key_pem, 0600);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
