// `kubeadm init`: the phases that make a node the first one of a cluster.
#include <fmt/format.h>

#include "features/toolbox/kubeadm/addons.hpp"
#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/objects.hpp"
#include "features/toolbox/kubeadm/repeated_run.hpp"
#include "features/toolbox/kubeadm/static_pods.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr Duration kControlPlanePatience = 2min;
constexpr const char* kSuperAdminKubeconfig = "/etc/kubernetes/super-admin.conf";

// The flags that set a field of the ClusterConfiguration.
constexpr std::pair<const char*, const char*> kClusterFlags[] = {
    {"kubernetes-version", "/kubernetesVersion"},  {"control-plane-endpoint", "/controlPlaneEndpoint"},
    {"image-repository", "/imageRepository"},      {"pod-network-cidr", "/networking/podSubnet"},
    {"service-cidr", "/networking/serviceSubnet"}, {"service-dns-domain", "/networking/dnsDomain"}};

constexpr const char* kInitSuccess = R"(
Your Kubernetes control-plane has initialized successfully!

To use the cluster, copy the administrator's kubeconfig:

  mkdir -p $HOME/.kube
  sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Nodes are NotReady until a network plugin runs on them. This machine has one:

  kubectl apply -f /root/network-plugin.yaml
)";

void configure_init(KubeadmRun& run) {
  Configuration& configuration = run.configuration;
  Json& cluster = configuration.cluster;
  for (const auto& [flag, field] : kClusterFlags) {
    if (!run.flags.has(flag)) continue;
    if (run.flags.has("config")) give_up(fmt::format("can not mix '--config' with arguments [{}]", flag));
    cluster[Json::json_pointer(field)] = run.flags.value(flag);
  }
  for (const auto& list : run.flags.all("apiserver-cert-extra-sans")) {
    for (const auto host : split(list, ',')) cluster["apiServer"]["certSANs"].push_back(std::string(host));
  }
  cluster["kubernetesVersion"] = resolved_version(configuration.version(), run.own_release);
  // The simulated kubelets give their pods addresses only from the range of their Node.
  if (text_at(cluster, "networking.podSubnet").empty()) cluster["networking"]["podSubnet"] = kPodSubnet;
  validate_configuration(configuration);
  check_node_identity(run, json_at(run.document("InitConfiguration"), "localAPIEndpoint"));
  const Json& own = run.document("KubeletConfiguration");
  if (!own.contains("clusterDNS")) configuration.kubelet["clusterDNS"] = Words{configuration.service_address(10)};
  if (!own.contains("clusterDomain")) configuration.kubelet["clusterDomain"] = text_at(cluster, "networking.dnsDomain");
}

// Fields that would make another cluster than the one that is simulated.
void refuse_idle_fields(const KubeadmRun& run) {
  const Json& cluster = run.document("ClusterConfiguration");
  if (!json_at(cluster, "featureGates").empty()) give_up("kubeloop: featureGates is not simulated");
  if (cluster.contains("encryptionAlgorithm") && text_at(cluster, "encryptionAlgorithm") != "ECDSA-P256")
    give_up("kubeloop: another encryptionAlgorithm than ECDSA-P256 is not simulated");
  constexpr std::size_t kVersionAndKind = 2;
  if (run.document("KubeProxyConfiguration").size() > kVersionAndKind)
    give_up("kubeloop: a KubeProxyConfiguration is not simulated; edit the ConfigMap kube-proxy afterwards");
}

class Init {
 public:
  explicit Init(KubeadmRun& run) : run_(run) {}

  std::vector<Phase> phases() {
    std::vector<Phase> all = {{"preflight", [this] { check_node(run_, NodeTask::kInit); }}};
    add_certificate_phases(all);
    all.push_back({"etcd/local", [this] { write_manifest(run_, "etcd"); }});
    for (const std::string name : {"apiserver", "controller-manager", "scheduler"})
      all.push_back({"control-plane/" + name, [this, name] { write_manifest(run_, "kube-" + name); }});
    all.push_back({"kubelet-start", [this] { start_first_kubelet(); }});
    all.push_back({"wait-control-plane", [this] { wait_for_control_plane(); }});
    all.push_back({"upload-config/kubeadm", [this] { upload(kubeadm_config_objects(run_.configuration)); }});
    all.push_back({"upload-config/kubelet", [this] { upload(kubelet_config_objects(run_.configuration)); }});
    all.push_back({"upload-certs", [this] { share_certificates(); }});
    all.push_back({"mark-control-plane", [this] { mark_control_plane(run_, api()); }});
    all.push_back({"bootstrap-token", [this] { allow_joining(); }});
    all.push_back({"addon/coredns", [this] { add_addon("coredns", "CoreDNS", "dns.disabled"); }});
    all.push_back({"addon/kube-proxy", [this] { add_addon("kube-proxy", "kube-proxy", "proxy.disabled"); }});
    all.push_back({"show-join-command", [this] { show_join_command(); }});
    return all;
  }

 private:
  void add_certificate_phases(std::vector<Phase>& all) {
    for (const auto& kind : certificate_kinds()) {
      if (kind.name == "admin.conf") all.push_back({"certs/sa", [this] { ensure_token_keys(); }});
      const auto name = kind.is_kubeconfig() ? fmt::format("kubeconfig/{}", kind.name.substr(0, kind.name.find('.')))
                                             : fmt::format("certs/{}", kind.name);
      all.push_back({name, [this, &kind] { ensure_certificate(run_, kind); }});
    }
    all.push_back({"kubeconfig/kubelet", [this] { ensure_kubelet_kubeconfig(); }});
  }
  void ensure_token_keys() {
    const std::string base = run_.configuration.pki_folder() + "/sa";
    if (run_.disk.has(base + ".key") && run_.disk.has(base + ".pub"))
      return run_.say(R"([certs] Using the existing "sa" key)");
    run_.say(R"([certs] Generating "sa" key and public key)");
    run_.pki.create_token_keys();
  }
  void ensure_kubelet_kubeconfig() {
    if (run_.disk.has(kKubeletKubeconfig))
      return run_.say(fmt::format("[kubeconfig] Using existing kubeconfig file: \"{}\"", kKubeletKubeconfig));
    run_.say(R"([kubeconfig] Writing "kubelet.conf" kubeconfig file)");
    run_.pki.write_kubelet_files(run_.pki.kubelet_client(run_.pki.authority("ca")),
                                 run_.configuration.local_endpoint());
  }
  void start_first_kubelet() {
    // What the network plugin of an earlier cluster has left would make the node Ready without one.
    if (!run_.runs_one_phase()) run_.disk.remove("/etc/cni/net.d/10-kubeloop.conflist");
    start_kubelet(run_);
  }

  // admin.conf has no rights until the super-admin has bound its group.
  ApiSession& api() {
    if (api_) return *api_;
    if (!run_.flags.has("kubeconfig") && run_.disk.has(kSuperAdminKubeconfig)) {
      ApiSession super_admin = run_.session(kSuperAdminKubeconfig);
      create_or_update(super_admin, std::vector<Json>(1, admins_binding()));
    }
    return api_.emplace(run_.session());
  }
  void wait_for_control_plane() {
    run_.say(
        fmt::format("[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from "
                    "directory \"{}\"",
                    kManifestFolder));
    wait_for_kubelet(run_, "kubelet-check");
    run_.retry(kControlPlanePatience, "the control plane did not start (see `crictl ps -a` and `crictl logs`)", [&] {
      run_.session(kSuperAdminKubeconfig).send("GET", "/readyz");
      api().get("/api/v1/namespaces/kube-public");
    });
    run_.say("[control-plane-check] kube-apiserver is healthy");
  }
  void upload(const std::vector<Json>& objects) {
    run_.say(fmt::format(
        R"([upload-config] Storing the configuration used in ConfigMap {:?} in the "kube-system" Namespace)",
        text_at(objects.at(0), "metadata.name")));
    create_or_update(api(), objects);
  }
  void share_certificates() {
    if (!run_.flags.is_on("upload-certs")) return run_.say("[upload-certs] Skipping phase. Please see --upload-certs");
    certificate_key_ = run_.setting("certificate-key", "InitConfiguration", "certificateKey");
    if (certificate_key_.empty()) certificate_key_ = random_certificate_key(run_);
    run_.say(R"([upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace)");
    upload_certificates(run_, api(), certificate_key_);
    if (!run_.flags.is_on("skip-certificate-key-print"))
      run_.say("[upload-certs] Using certificate key:\n" + certificate_key_);
  }
  void allow_joining() {
    Json wanted = json_at(run_.document("InitConfiguration"), "bootstrapTokens");
    if (!wanted.is_array() || wanted.empty()) wanted = Json::array({Json::object()});
    for (const Json& settings : wanted) {
      BootstrapToken token(run_.flags.value("token", settings.value("token", random_token(run_))));
      const Duration lifetime = parse_go_duration(text_at(settings, "ttl")).value_or(token.lifetime);
      token.lifetime = run_.flags.duration("token-ttl", std::min(lifetime, kLongestRun));
      token.description = settings.value("description", "The default bootstrap token generated by 'kubeadm init'.");
      token.usages = settings.value("usages", token.usages);
      token.groups = settings.value("groups", token.groups);
      const std::string secret = fmt::format("{}/bootstrap-token-{}", kSystemSecrets, token.id);
      if (!is_repeated_ || api().find(secret).is_null()) store_token(run_, api(), token);
      if (run_.flags.is_on("skip-token-print")) continue;
      run_.say("[bootstrap-token] Using token: " + token.text());
      token_ = token.text();
    }
    run_.say("[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles");
    create_or_update(api(), bootstrap_objects(run_.configuration, ca_pem()));
  }
  void add_addon(const std::string& name, const std::string& title, const char* switch_field) {
    const Configuration& configuration = run_.configuration;
    if (json_at(configuration.cluster, switch_field) == true) return run_.say("[addons] Skipping the addon " + title);
    std::vector<Json> objects = addon_objects(name, run_.plan, configuration.version());
    for (Json& object : objects) {
      const auto pointer = "/spec/template/spec/containers/0/image"_json_pointer;
      if (object.contains(pointer)) object[pointer] = configuration.image(name);
      if (object["kind"] == "Service") object["spec"]["clusterIP"] = configuration.service_address(10);
      if (object["kind"] != "ConfigMap") continue;
      for (Json& text : object["data"]) {
        text = replace_all(text.get<std::string>(), "cluster.local",
                           text_at(configuration.cluster, "networking.dnsDomain"));
        text = replace_all(text.get<std::string>(), kPodSubnet, text_at(configuration.cluster, "networking.podSubnet"));
      }
    }
    create_or_update(api(), objects);
    run_.say("[addons] Applied essential addon: " + title);
  }
  void show_join_command() {
    run_.say(kInitSuccess);
    const auto command = [&](const std::string& key) {
      return join_command(run_.configuration.endpoint(), token_, ca_pem(), key, " \\\n\t");
    };
    if (!certificate_key_.empty() && !run_.flags.is_on("skip-certificate-key-print"))
      run_.say("Further control-plane nodes join with:\n\n  " + command(certificate_key_) + "\n");
    run_.say("Then you can join any number of worker nodes by running the following on each as root:\n\n" +
             command(""));
  }
  std::string ca_pem() const { return run_.disk.read(run_.configuration.pki_folder() + "/ca.crt"); }

  KubeadmRun& run_;
  bool is_repeated_ = repeats_interrupted_run(run_);
  std::optional<ApiSession> api_;
  std::string token_ = "<value withheld>", certificate_key_;
};

}  // namespace

void init_cluster(KubeadmRun& run) {
  run.allow_operands(run.runs_one_phase() ? 3 : 0);
  configure_init(run);
  refuse_idle_fields(run);
  if (!run.runs_one_phase()) run.say("[init] Using Kubernetes version: " + run.configuration.version());
  Init init(run);
  run_repeatable_phases(run, init.phases());
}

}  // namespace kubeloop::kubelet_sim::kubeadm
