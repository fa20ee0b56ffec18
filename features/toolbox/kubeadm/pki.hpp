// The certificates, keys and kubeconfigs of a node, as kubeadm makes and renews them. With a plan that has no keys,
// they are placeholders.
#pragma once
#include <span>

#include "features/toolbox/kubeadm/configuration.hpp"
#include "libs/base/crypto/issuing.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

struct CertificateKind {
  std::string_view name;                       // as kubeadm's commands call it: "etcd-server", "admin.conf"
  std::string_view file;                       // below the folder of certificates, without ".crt"; "" for a kubeconfig
  std::string_view authority;                  // the name of its issuer; "" for an authority
  std::string_view common_name, organization;  // no common name: that of the node
  std::string_view usages;
  std::string_view purpose;  // for messages

  bool is_authority() const { return authority.empty(); }
  bool is_kubeconfig() const { return file.empty(); }
};

// In the order in which they are made: the files, then the kubeconfigs except the kubelet's.
std::span<const CertificateKind> certificate_kinds();
const CertificateKind* find_certificate_kind(std::string_view name);  // null if there is none

// `user` is as in the file: "client-certificate-data" and the like. Without it, only the cluster is described.
Json kubeconfig_for(const std::string& cluster, const std::string& endpoint, const std::string& ca_pem,
                    const std::string& user_name = "", const Json& user = {});

class Pki {
 public:
  // All must outlive it.
  Pki(NodeDisk& disk, const Configuration& configuration, const ClusterPlan& plan)
      : disk_(disk), configuration_(configuration), plan_(plan) {}

  // Of the certificate, or of the kubeconfig.
  std::string path(const CertificateKind& kind) const;
  // Nothing if the file is missing.
  std::optional<std::string> certificate(const CertificateKind& kind) const;
  // Writes it anew with a new key. The cluster's authority is that of the plan.
  void create(const CertificateKind& kind);
  // A new certificate with the names of the present one. A kubeconfig keeps its other settings.
  void renew(const CertificateKind& kind);
  void create_token_keys();
  // Writes a new key and a certificate request (.csr) for it. The key of a kubeconfig goes into a new one in `folder`.
  void create_request(const CertificateKind& kind, const std::string& folder);

  // A kubeconfig with a new client certificate.
  std::string kubeconfig_of(const std::string& user, const Words& groups, const std::string& endpoint) const;
  crypto::Credential kubelet_client(const crypto::Credential& authority) const;
  crypto::Credential authority(std::string_view name) const;
  // kubelet.conf with its client certificate, and the kubelet's self-signed serving certificate.
  void write_kubelet_files(const crypto::Credential& client, const std::string& endpoint);

  Duration backdating = 5min;  // of new certificates, for clocks that differ

 private:
  struct Holder {
    std::string common_name;
    Words organizations, hosts;
    std::string usages;  // "": it is an authority
  };
  static crypto::CertificateOrder order_for(const Holder& holder);
  Holder holder_of(const CertificateKind& kind) const;
  crypto::Credential issue(const Holder& holder, const crypto::Credential& issuer) const;
  void store(const CertificateKind& kind, const crypto::Credential& credential);
  Json read_kubeconfig(const CertificateKind& kind) const;

  NodeDisk& disk_;
  const Configuration& configuration_;
  const ClusterPlan& plan_;
};

}  // namespace kubeloop::kubelet_sim::kubeadm
