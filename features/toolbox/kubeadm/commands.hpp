// The commands of the program kubeadm (kubeadm.cpp lists them with their flags), and the steps that several share. All
// throw a kubectl::Refusal when they fail.
#pragma once
#include "features/toolbox/kubeadm/kubeadm_run.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

using KubeadmCommand = void(KubeadmRun& run);

// init.cpp, join.cpp, reset.cpp
KubeadmCommand init_cluster, join_cluster, reset_node;
// upgrade.cpp
KubeadmCommand plan_upgrade, apply_upgrade, upgrade_node;

// ---- tokens.cpp
KubeadmCommand create_token, list_tokens, delete_tokens, generate_token;

struct BootstrapToken {
  // Gives up if the text is malformed.
  explicit BootstrapToken(const std::string& text);
  std::string text() const { return id + "." + secret; }

  std::string id, secret;
  Duration lifetime = 24h;  // 0: for ever
  std::string description;
  Words usages = {"signing", "authentication"}, groups = {kNodeTokenGroup};
};
std::string random_token(const KubeadmRun& run);
// Returns its Secret as it was stored.
Json store_token(const KubeadmRun& run, ApiSession& api, const BootstrapToken& token);
// "sha256:HEX"
std::string ca_hash(const std::string& ca_pem);
// `separator` stands between the longer parts. With a `certificate_key`, it is for a control-plane node.
std::string join_command(const std::string& endpoint, const std::string& token, const std::string& ca_pem,
                         const std::string& certificate_key, std::string_view separator);

// ---- certs.cpp
KubeadmCommand check_expiration, renew_certificates, generate_requests, print_certificate_key, print_user_kubeconfig;

// Makes the certificate or the kubeconfig, unless there is a valid one.
void ensure_certificate(KubeadmRun& run, const CertificateKind& kind);
std::string random_certificate_key(const KubeadmRun& run);
// Put the authorities and the keys for tokens into the Secret kubeadm-certs for two hours, and take them from there.
void upload_certificates(KubeadmRun& run, ApiSession& api, const std::string& key);
void download_certificates(KubeadmRun& run, ApiSession& api, const std::string& key);

// ---- node_steps.cpp
enum class NodeTask { kInit, kJoin, kJoinControlPlane };
// Gives up with all that keeps the node from that task, except what --ignore-preflight-errors names.
void check_node(const KubeadmRun& run, NodeTask task);
// Gives up if flags or the configuration want another name, address or port than the node has.
void check_node_identity(const KubeadmRun& run, const Json& api_endpoint);
// Writes the kubelet's configuration and flags, and restarts it.
void start_kubelet(KubeadmRun& run);
void wait_for_kubelet(const KubeadmRun& run, std::string_view stage);
void write_manifest(KubeadmRun& run, const std::string& component, const std::string& other_members = "");
void mark_control_plane(const KubeadmRun& run, ApiSession& api);

}  // namespace kubeloop::kubelet_sim::kubeadm
