// `kubeadm join`: finds the cluster and checks that it is the right one, has the kubelet's certificate signed, and
// with --control-plane starts further components.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/repeated_run.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/crypto/signing.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

// kubeadm waits five minutes for each.
constexpr Duration kDiscoveryPatience = 10s, kSigningPatience = 1min;
constexpr const char* kSigningRequests = "/apis/certificates.k8s.io/v1/certificatesigningrequests";

constexpr const char* kJoinSuccess = R"(
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.)";
constexpr const char* kControlPlaneJoinSuccess = R"(
This node has joined the cluster and a new control plane instance was created:
* Certificate signing request was sent to apiserver and approval was received.
* The node has the label and the taint of the control plane.
* A new etcd member was added to the local/stacked etcd cluster.

/etc/kubernetes/admin.conf on this node administers the cluster.)";

class Join {
 public:
  explicit Join(KubeadmRun& run)
      : run_(run),
        settings_(run.document("JoinConfiguration")),
        is_control_plane_(run.flags.is_on("control-plane") || settings_.contains("controlPlane")),
        certificate_key_(setting("certificate-key", "controlPlane.certificateKey")) {
    const Words& operands = run.flags.operands;
    const bool names_endpoint = !operands.empty() && (!run.runs_one_phase() || operands.back().contains(':'));
    endpoint_ = names_endpoint ? operands.back() : text_at(settings_, "discovery.bootstrapToken.apiServerEndpoint");
    for (const auto& list : run.flags.all("discovery-token-ca-cert-hash")) {
      for (const auto hash : split(list, ',')) hashes_.push_back(to_lower(hash));
    }
    for (const Json& hash : json_at(settings_, "discovery.bootstrapToken.caCertHashes"))
      hashes_.push_back(to_lower(hash.get<std::string>()));
    token_ = run.flags.value("token", setting("discovery-token", "discovery.bootstrapToken.token"));
    file_ = setting("discovery-file", "discovery.file.kubeConfigPath");
    check_settings();
  }

  std::vector<Phase> phases() {
    std::vector<Phase> all = {{"preflight", [this] { check(); }}};
    const auto add_for_control_plane = [&](const char* name, const std::function<void()>& step) {
      all.push_back({name, [this, step] {
                       if (!is_control_plane_) return;
                       api();  // reads the configuration
                       step();
                     }});
    };
    add_for_control_plane("control-plane-prepare/download-certs", [this] { download(); });
    add_for_control_plane("control-plane-prepare/certs", [this] { ensure_certificates(false); });
    add_for_control_plane("control-plane-prepare/kubeconfig", [this] { ensure_certificates(true); });
    add_for_control_plane("control-plane-prepare/control-plane", [this] {
      for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"})
        write_manifest(run_, name);
    });
    all.push_back({"kubelet-start", [this] { bootstrap_kubelet(); }});
    add_for_control_plane("control-plane-join/etcd", [this] { add_etcd_member(); });
    add_for_control_plane("control-plane-join/mark-control-plane", [this] {
      ApiSession admin = run_.session();
      mark_control_plane(run_, admin);
    });
    return all;
  }
  void report_success() const { run_.say(is_control_plane_ ? kControlPlaneJoinSuccess : kJoinSuccess); }

 private:
  std::string setting(const char* flag, const char* path) const {
    return run_.setting(flag, "JoinConfiguration", path);
  }

  void check_settings() const {
    check_node_identity(run_, json_at(settings_, "controlPlane.localAPIEndpoint"));
    if (!file_.empty()) return;
    if (token_.empty()) give_up(R"(discovery: Invalid value: "": bootstrapToken or file must be set)");
    if (!endpoint_.contains(':'))
      give_up(fmt::format("discovery.bootstrapToken.apiServerEndpoint: Invalid value: {:?}: it must be HOST:PORT",
                          endpoint_));
    const bool skips_check = run_.flags.is_on("discovery-token-unsafe-skip-ca-verification") ||
                             json_at(settings_, "discovery.bootstrapToken.unsafeSkipCAVerification") == true;
    if (!hashes_.empty() || skips_check) return;
    give_up(
        "using token-based discovery without caCertHashes can be unsafe. Pass --discovery-token-ca-cert-hash, or "
        "--discovery-token-unsafe-skip-ca-verification to continue");
  }

  // The server proves that it knows the token, by a signature of its own kubeconfig.
  std::string signed_cluster_info(const BootstrapToken& token) const {
    kubectl::ApiAccess anonymous{.server = "https://" + endpoint_, .trusts_any_server = true};
    const Json info = ApiSession(run_.shell, anonymous).get("/api/v1/namespaces/kube-public/configmaps/cluster-info");
    std::string kubeconfig = text_at(info, "data.kubeconfig");
    const std::string signature = text_at(info, "data.jws-kubeconfig-" + token.id);
    if (signature.empty())
      give_up(fmt::format("could not find a JWS signature in the cluster-info ConfigMap for token ID {:?}", token.id));
    const std::string header = signature.substr(0, signature.find('.'));
    const auto expected = crypto::hmac_sha256(token.secret, header + "." + crypto::base64url_encode(kubeconfig));
    if (signature != header + ".." + crypto::base64url_encode(expected))
      give_up("failed to verify JWS signature of received cluster info object, can't trust this API Server");
    return kubeconfig;
  }
  kubectl::ApiAccess discover_by_token() const {
    const std::string context = "couldn't validate the identity of the API Server";
    const BootstrapToken token(token_);
    std::string kubeconfig;
    run_.retry(kDiscoveryPatience, context, [&] { kubeconfig = signed_cluster_info(token); });
    const auto documents = kubectl::read_yaml(run_.shell, kubeconfig, "cluster-info");
    kubectl::ApiAccess access{.server = "https://" + endpoint_, .token = token_};
    for (const Json& document : documents) {
      for (const Json& cluster : json_at(document, "clusters"))
        access.ca = crypto::base64_decode(text_at(cluster, "cluster.certificate-authority-data")).value_or("");
    }
    if (hashes_.empty() || std::ranges::count(hashes_, ca_hash(access.ca)) > 0) return access;
    give_up(fmt::format(
        "{}: cluster CA found in cluster-info ConfigMap is invalid: none of the public keys {:?} are pinned", context,
        ca_hash(access.ca)));
  }
  // With the token. The first call finds the cluster, and reads its configuration.
  ApiSession& api() {
    if (api_) return *api_;
    access_ = file_.empty() ? discover_by_token() : kubectl::access_by_kubeconfig(run_.shell, file_);
    const std::string own_token = setting("tls-bootstrap-token", "discovery.tlsBootstrapToken");
    if (!own_token.empty() || !token_.empty()) access_.token = own_token.empty() ? token_ : own_token;
    run_.fetch_configuration(api_.emplace(run_.shell, access_), "preflight");
    return *api_;
  }

  void check() {
    check_node(run_, is_control_plane_ ? NodeTask::kJoinControlPlane : NodeTask::kJoin);
    api();
    if (!is_control_plane_) return;
    const std::string context = "unable to add a new control plane instance: ";
    if (text_at(run_.configuration.cluster, "controlPlaneEndpoint").empty())
      give_up(context + "the cluster doesn't have a stable controlPlaneEndpoint address");
    for (const char* file : {"/ca.key", "/front-proxy-ca.key", "/etcd/ca.key", "/sa.key", "/sa.pub"}) {
      const std::string path = run_.configuration.pki_folder() + file;
      if (certificate_key_.empty() && !run_.disk.has(path))
        give_up(fmt::format("{}{} is missing. Copy the shared certificates, or use --certificate-key", context, path));
    }
  }
  void download() {
    if (certificate_key_.empty()) return;
    run_.say(
        R"([download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace)");
    download_certificates(run_, api(), certificate_key_);
  }
  void ensure_certificates(bool are_kubeconfigs) {
    for (const auto& kind : certificate_kinds()) {
      if (!kind.is_authority() && kind.is_kubeconfig() == are_kubeconfigs && kind.name != "super-admin.conf")
        ensure_certificate(run_, kind);
    }
  }

  crypto::Credential request_certificate() {
    if (!run_.plan.has_keys()) return run_.pki.kubelet_client({});
    crypto::CertificateOrder order;
    order.subject = {{"O", "system:nodes"}, {"CN", "system:node:" + run_.configuration.node}};
    order.key_pem = value_or_give_up(crypto::make_private_key("P-256"));
    Json request = {{"apiVersion", "certificates.k8s.io/v1"}, {"kind", "CertificateSigningRequest"}};
    request["metadata"]["generateName"] = "csr-";
    request["spec"] = {{"request", crypto::base64_encode(value_or_give_up(crypto::make_request(order)))},
                       {"signerName", "kubernetes.io/kube-apiserver-client-kubelet"},
                       {"usages", Words{"digital signature", "client auth"}}};
    const std::string name = text_at(api().write("POST", kSigningRequests, request), "metadata.name");
    std::string issued;
    run_.retry(kSigningPatience, "error while waiting for the TLS bootstrap", [&] {
      issued = text_at(api().get(fmt::format("{}/{}", kSigningRequests, name)), "status.certificate");
      if (issued.empty()) give_up(fmt::format("the CertificateSigningRequest {} was not approved and signed", name));
    });
    return {value_or_give_up(crypto::base64_decode(issued)), order.key_pem};
  }
  void bootstrap_kubelet() {
    const std::string path = "/api/v1/nodes/" + run_.configuration.node;
    const Json present = api().find(path);
    for (const Json& condition : json_at(present, "status.conditions")) {
      if (is_repeated_ || text_at(condition, "type") != "Ready" || text_at(condition, "status") != "True") continue;
      give_up(fmt::format(R"(a Node with name {:?} and status "Ready" already exists in the cluster. You must delete )"
                          "the existing Node or change the name of this new joining Node",
                          run_.configuration.node));
    }
    const auto credential = request_certificate();
    run_.disk.write(kNodeCaFile, access_.ca);
    run_.pki.write_kubelet_files(credential, std::string(base_name(access_.server)));
    start_kubelet(run_);
    wait_for_kubelet(run_, "kubelet-check");
    run_.say("[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap");
    run_.retry(kSigningPatience, "the kubelet has not registered its node", [&] { api().get(path); });
  }
  void add_etcd_member() {
    ApiSession admin = run_.session();
    Words members;
    for (const Json& pod : component_pods(admin, "etcd")) {
      const std::string node = text_at(pod, "spec.nodeName");
      const Machine* machine = run_.machine.find_machine(node);
      if (machine && machine != &run_.machine)
        members.push_back(fmt::format("{}=https://{}:2380", node, machine->node.address));
    }
    if (members.empty()) give_up("could not retrieve the list of etcd endpoints: no etcd Pod was found");
    run_.say("[etcd] Announced new etcd member joining to the existing etcd cluster");
    write_manifest(run_, "etcd", fmt::format("{}", fmt::join(members, ",")));
  }

  KubeadmRun& run_;
  bool is_repeated_ = repeats_interrupted_run(run_);
  const Json& settings_;
  bool is_control_plane_;
  std::string certificate_key_, endpoint_, token_, file_;
  Words hashes_;
  kubectl::ApiAccess access_;
  std::optional<ApiSession> api_;
};

}  // namespace

void join_cluster(KubeadmRun& run) {
  run.allow_operands(run.runs_one_phase() ? 4 : 1);
  Join join(run);
  run_repeatable_phases(run, join.phases());
  if (!run.runs_one_phase()) join.report_success();
}

}  // namespace kubeloop::kubelet_sim::kubeadm
