// A kubeadm cluster in virtual time whose static pods start the API server, the scheduler and the controller manager.
// The messages that are expected are those of docs/guides/kubeadm.md.
#include <doctest/doctest.h>

#include "clusters/cluster/manifest_control_plane.hpp"
#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/sim_loop.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/task_group.hpp"
#include "libs/base/user_file.hpp"
#include "libs/http/wire_transport.hpp"
#include "scenario-runner/checks/exec_client.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kManifestFunctions = R"sh(
m=/etc/kubernetes/manifests pki=/etc/kubernetes/pki
flag() { sed -i "s|^    - $1\$|&\n    - $2|" $m/$1.yaml; }
mount() {
  sed -i -e "s|^    volumeMounts:|&\n    - {name: own, mountPath: $1}|" \
    -e "s|^  volumes:|&\n  - {name: own, hostPath: {path: $1}}|" $m/kube-apiserver.yaml
}
logs() { cat /var/log/pods/kube-system_$1-*/*/*.log; }
etcd() { etcdctl --cacert=$pki/etcd/ca.crt --cert=$pki/etcd/server.crt --key=$pki/etcd/server.key "$@"; }
)sh";

class ManifestWorld {
 public:
  explicit ManifestWorld(std::uint64_t seed = 1)
      : env_(loop_.executor(), loop_, Rng(seed), Log(), faults_),
        cluster(loop_, env_.child("cluster"), {.nodes = 1, .is_driven_by_manifests = true}) {
    const auto started = finish(cluster.start());
    REQUIRE_MESSAGE(started, started.error().message());
    console_.emplace(env_.child("console"), kubelet_sim::node_control_handler(*cluster.kubelet_sim()), http::Peer());
  }
  ManifestWorld(const ManifestWorld&) = delete;
  ~ManifestWorld() {
    finish(stop());
    CHECK(cluster.defect() == "");
  }

  // Both streams of a script on the node.
  std::string sh(const std::string& script, const std::string& node = "controlplane") {
    std::string output;
    ExecStreams streams;
    streams.take_output = [&output](std::string_view bytes, bool /*is_error*/) {
      output += bytes;
      return Result<void>();
    };
    const auto request = exec_request("/kubeloop/v1/nodes/" + node + "/console?output=1&error=1",
                                      {"bash", "-c", kManifestFunctions + script});
    const auto code = finish(run_exec(env_, *console_, request, streams));
    REQUIRE_MESSAGE(code, code.error().message());
    return output;
  }
  // "CODE BODY", or the error of the connection.
  std::string get(const std::string& path, http::Transport* client = nullptr) {
    const auto response = finish((client ? *client : cluster.admin()).send(http::Request("GET", path)));
    return response ? fmt::format("{} {}", response->code, response->text()) : response.error().message();
  }
  WallTime now() const { return loop_.wall(); }

 private:
  template <class T>
  static awaitable<void> keep(awaitable<T> task, std::optional<T>* value) {
    value->emplace(co_await std::move(task));
  }
  template <class T>
  T finish(awaitable<T> task) {
    std::optional<T> value;
    TaskGroup tasks(env_);
    tasks.spawn("test", keep(std::move(task), &value));
    REQUIRE(loop_.run_until(loop_.now() + 10min, [&] { return value.has_value(); }));
    return std::move(*value);
  }
  awaitable<bool> stop() {
    co_await console_->stop();
    co_await cluster.stop();
    co_return true;
  }

  SimLoop loop_;
  NoFaults faults_;
  Env env_;

 public:
  VirtualCluster cluster;

 private:
  std::optional<http::WireTransport> console_;
};

#define CHECK_TEXT_HAS(text, part)              \
  do {                                          \
    const std::string& whole = (text);          \
    CHECK_MESSAGE(whole.contains(part), whole); \
  } while (false)

constexpr const char* kRefusedApiServer = "dial tcp 172.18.0.1:6443: connect: connection refused";

}  // namespace

TEST_CASE("manifests: a component runs for as long as its static pod") {
  ManifestWorld world;
  CHECK(world.get("/readyz") == "200 ok");
  const std::string phase = "; sleep 20; kubectl get pod web -o jsonpath='<{.status.phase}>'";
  CHECK_TEXT_HAS(world.sh("mv $m/kube-scheduler.yaml /root; sleep 3; kubectl run web --image=nginx" + phase),
                 "<Pending>");
  CHECK(!world.cluster.is_alive("scheduler"));
  CHECK_TEXT_HAS(world.sh("mv /root/kube-scheduler.yaml $m" + phase), "<Running>");
  CHECK(world.cluster.scheduler() != nullptr);
  CHECK_TEXT_HAS(world.get("/api/v1/namespaces/default/pods/web/log"), "200 ");

  world.sh("mv $m/kube-apiserver.yaml /root; sleep 40");  // longer than the Leases last
  CHECK(world.get("/readyz") == kRefusedApiServer);
  world.sh("mv /root/kube-apiserver.yaml $m; sleep 40; kubectl create deployment shop --image=nginx; sleep 20");
  CHECK(world.sh("kubectl get deployment shop -o jsonpath={.status.readyReplicas}") == "1");
  CHECK_TEXT_HAS(world.sh("logs kube-controller-manager"), "starting again, to rejoin the election");
}

TEST_CASE("manifests: a mistake ends a component, which sees only the files of its container") {
  ManifestWorld world;
  REQUIRE(read_user_file("/etc/passwd"));
  world.sh("flag kube-scheduler --config=/etc/passwd; flag kube-controller-manager --nonsense=1; sleep 3");
  CHECK_TEXT_HAS(world.sh("logs kube-scheduler"), "open /etc/passwd: no such file or directory");
  CHECK_TEXT_HAS(world.sh("logs kube-controller-manager"), "Error: unknown flag: --nonsense");
  world.sh("flag kube-apiserver --token-auth-file=$pki; sleep 3");
  CHECK_TEXT_HAS(world.sh("logs kube-apiserver"), "read /etc/kubernetes/pki: is a directory");
  CHECK(world.get("/readyz") == kRefusedApiServer);
  CHECK(node_mode() == nullptr);
}

TEST_CASE("manifests: the API server audits, encrypts and admits as its flags say") {
  ManifestWorld world;
  world.sh(R"sh(kubectl create secret generic old --from-literal=a=plain-word
mkdir /own; cd /own; mount /own
echo '{apiVersion: audit.k8s.io/v1, kind: Policy,
  rules: [{level: Metadata, resources: [{resources: [secrets]}]}]}' > audit
echo '{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [secrets],
  providers: [{aescbc: {keys: [{name: k, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}, {identity: {}}]}]}' > keys
echo '{current-context: c, contexts: [{name: c, context: {cluster: c}}],
  clusters: [{name: c, cluster: {server: "https://scanner.test:8443/review"}}]}' > scanner
echo '{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: ImagePolicyWebhook,
  configuration: {imagePolicy: {kubeConfigFile: /own/scanner, defaultAllow: false}}}]}' > admission
for one in audit-policy-file=/own/audit audit-log-path=/own/log encryption-provider-config=/own/keys \
  admission-control-config-file=/own/admission enable-admission-plugins=ImagePolicyWebhook; do
  flag kube-apiserver --$one
done
sleep 10; kubectl create secret generic new --from-literal=a=b; sleep 1)sh");
  CHECK_TEXT_HAS(world.sh("grep create /own/log"), R"("username":"kubernetes-admin")");
  CHECK_TEXT_HAS(world.sh("etcd get /registry/secrets/default/new"), "k8s:enc:aescbc:v1:k:");
  CHECK_TEXT_HAS(world.sh("etcd get /registry/secrets/default/old"), "plain-word");
  world.sh("kubectl get secret old -o json | kubectl replace -f -");
  CHECK_TEXT_HAS(world.sh("etcd get /registry/secrets/default/old"), "k8s:enc:aescbc:v1:k:");
  CHECK_TEXT_HAS(world.sh("kubectl run web --image=nginx"), "dial tcp scanner.test:8443: connect: connection refused");

  world.sh("sed -i /encryption-provider-config/d $m/kube-apiserver.yaml; sleep 5");
  CHECK_TEXT_HAS(world.sh("logs kube-apiserver"), R"(is encrypted with the aescbc key "k")");
}

TEST_CASE("manifests: a snapshot of etcd brings objects back") {
  ManifestWorld world;
  world.sh(R"sh(kubectl create configmap before; etcd snapshot save /root/db
kubectl delete configmap before; kubectl create configmap after
etcdutl snapshot restore /root/db --data-dir /var/lib/restored
sed -i 's#path: /var/lib/etcd$#path: /var/lib/restored#' $m/etcd.yaml; sleep 30)sh");
  CHECK_TEXT_HAS(world.get("/api/v1/namespaces/default/configmaps/before"), R"("resourceVersion":"1000000)");
  CHECK_TEXT_HAS(world.get("/api/v1/namespaces/default/configmaps/after"), "404 ");
}

TEST_CASE("manifests: clients and the server are who their certificates say") {
  ManifestWorld world;
  ManifestControlPlane& plane = *world.cluster.manifests();
  const auto get_with = [&](const api::KubeConfig& config) {
    return world.get("/api/v1/nodes", plane.connect(config).value().get());
  };
  const crypto::Validity validity(world.now() - 1h);
  const auto foreign_ca = crypto::make_ca("kubernetes", validity).value();
  const auto foreign = crypto::make_client_certificate(foreign_ca, "eve", {"system:masters"}, validity).value();
  api::KubeConfig config = plane.admin_kubeconfig();
  CHECK(get_with(config).starts_with("200 "));
  config.client_certificate_pem = foreign.certificate_pem;
  CHECK(plane.connect(config).error().message().starts_with("TLS: the key is not usable"));
  config.client_key_pem = foreign.key_pem;
  CHECK_TEXT_HAS(get_with(config), "401 ");
  config.client_certificate_pem = config.client_key_pem = "";
  CHECK_TEXT_HAS(get_with(config), "system:anonymous");
  config.token = world.sh("kubectl create token default | tr -d '\\n'");
  CHECK_TEXT_HAS(get_with(config), "system:serviceaccount:default:default");
  config.ca_pem = foreign_ca.certificate_pem;
  CHECK_TEXT_HAS(get_with(config), "certificate signed by unknown authority");
  config.server = "https://172.18.0.1:6444";
  CHECK(get_with(config) == "dial tcp 172.18.0.1:6444: connect: connection refused");

  world.sh(R"sh(echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, certificateValidityPeriod: 0s}' |
kubeadm certs renew apiserver --config -; flag kube-apiserver --v=1; sleep 5)sh");
  CHECK_TEXT_HAS(world.get("/readyz"), "certificate has expired");
  world.sh("kubeadm certs renew apiserver; flag kube-apiserver --v=2; sleep 5");
  CHECK(world.get("/readyz") == "200 ok");
}

TEST_CASE("manifests: the same seed gives the same keys, tokens and history") {
  const auto history = [](std::uint64_t seed) {
    ManifestWorld world(seed);
    const std::string keys = world.sh(R"sh(openssl genrsa 1024; kubeadm token create; kubeadm certs renew admin.conf
kubectl create secret generic keys --from-file=/etc/kubernetes/admin.conf; flag kube-apiserver --v=1; sleep 5
kubectl create token default; kubectl get secret keys -o yaml)sh");
    CHECK_TEXT_HAS(keys, "BEGIN PRIVATE KEY");
    CHECK_TEXT_HAS(keys, "admin.conf: ");
    return std::pair(keys, world.cluster.history_hash());
  };
  const auto first = history(1), again = history(1), other = history(2);
  CHECK(first == again);
  CHECK(first.first.substr(0, 200) != other.first.substr(0, 200));

  REQUIRE(!crypto::is_randomness_seeded());
  const crypto::Validity validity{WallTime()};
  CHECK(crypto::make_ca("real", validity).value().key_pem != crypto::make_ca("real", validity).value().key_pem);
}

}  // namespace kubeloop::simulator
