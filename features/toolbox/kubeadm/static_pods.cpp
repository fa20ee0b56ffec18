// The flags, probes and mounts of the four components, and the pod around them.
#include "features/toolbox/kubeadm/static_pods.hpp"

#include <fmt/format.h>

#include "libs/api/codec/yaml.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

// In all of them, {P} is the folder of certificates.
constexpr const char* kApiServerFlags =
    "advertise-address={address} allow-privileged=true authorization-mode=Node,RBAC client-ca-file={P}/ca.crt "
    "enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true etcd-cafile={P}/etcd/ca.crt "
    "etcd-certfile={P}/apiserver-etcd-client.crt etcd-keyfile={P}/apiserver-etcd-client.key "
    "etcd-servers=https://127.0.0.1:2379 kubelet-client-certificate={P}/apiserver-kubelet-client.crt "
    "kubelet-client-key={P}/apiserver-kubelet-client.key "
    "kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname proxy-client-cert-file={P}/front-proxy-client.crt "
    "proxy-client-key-file={P}/front-proxy-client.key requestheader-allowed-names=front-proxy-client "
    "requestheader-client-ca-file={P}/front-proxy-ca.crt requestheader-extra-headers-prefix=X-Remote-Extra- "
    "requestheader-group-headers=X-Remote-Group requestheader-username-headers=X-Remote-User secure-port={port} "
    "service-account-issuer=https://kubernetes.default.svc.{domain} service-account-key-file={P}/sa.pub "
    "service-account-signing-key-file={P}/sa.key service-cluster-ip-range={services} "
    "tls-cert-file={P}/apiserver.crt tls-private-key-file={P}/apiserver.key";
constexpr const char* kSchedulerFlags =
    "authentication-kubeconfig={kubeconfig} authorization-kubeconfig={kubeconfig} bind-address=127.0.0.1 "
    "kubeconfig={kubeconfig} leader-elect=true";
constexpr const char* kControllerManagerFlags =  // in addition to the scheduler's
    " client-ca-file={P}/ca.crt cluster-name={cluster} cluster-signing-cert-file={P}/ca.crt "
    "cluster-signing-key-file={P}/ca.key controllers=*,bootstrapsigner,tokencleaner "
    "requestheader-client-ca-file={P}/front-proxy-ca.crt root-ca-file={P}/ca.crt "
    "service-account-private-key-file={P}/sa.key use-service-account-credentials=true";
constexpr const char* kPodRangeFlags =
    " allocate-node-cidrs=true cluster-cidr={pods} service-cluster-ip-range={services}";
constexpr const char* kEtcdManifestFlags =
    "advertise-client-urls=https://{address}:2379 cert-file={P}/etcd/server.crt client-cert-auth=true data-dir={data} "
    "feature-gates=InitialCorruptCheck=true initial-advertise-peer-urls=https://{address}:2380 "
    "key-file={P}/etcd/server.key listen-client-urls=https://127.0.0.1:2379,https://{address}:2379 "
    "listen-metrics-urls=http://127.0.0.1:2381 listen-peer-urls=https://{address}:2380 name={node} "
    "peer-cert-file={P}/etcd/peer.crt peer-client-cert-auth=true peer-key-file={P}/etcd/peer.key "
    "peer-trusted-ca-file={P}/etcd/ca.crt snapshot-count=10000 trusted-ca-file={P}/etcd/ca.crt "
    "watch-progress-notify-interval=5s initial-cluster=";

struct HostMount {
  std::string host_path, mount_path;
  bool is_read_only = true;
  std::string type = "DirectoryOrCreate";
};

// What differs between the components.
struct StaticPod {
  std::string flags;
  std::string settings;    // the part of the ClusterConfiguration with its extraArgs and extraVolumes
  std::string kubeconfig;  // "": it has none
  std::string probe_host = "127.0.0.1", probe_scheme = "HTTPS";
  int probe_port = 0;
  std::string liveness = "/livez", readiness = "/readyz", startup = "/livez";
  Json requests, annotations;
  std::map<std::string, HostMount> mounts;  // by name

  void mount(const std::string& name, const std::string& path, bool is_read_only = true) {
    mounts[name] = {path, path, is_read_only};
  }
  void mount_certificates(const Configuration& configuration) {
    mount("ca-certs", "/etc/ssl/certs");
    mount("etc-ca-certificates", "/etc/ca-certificates");
    mount("k8s-certs", configuration.pki_folder());
    mount("usr-local-share-ca-certificates", "/usr/local/share/ca-certificates");
    mount("usr-share-ca-certificates", "/usr/share/ca-certificates");
  }
  void use_kubeconfig(const std::string& path) {
    kubeconfig = path;
    mounts["kubeconfig"] = {path, path, true, "FileOrCreate"};
  }
};

StaticPod api_server_pod(const Configuration& configuration) {
  StaticPod pod{kApiServerFlags, "apiServer"};
  pod.probe_host = configuration.address;
  pod.probe_port = configuration.port;
  pod.requests["cpu"] = "250m";
  pod.annotations["kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"] = configuration.local_endpoint();
  pod.mount_certificates(configuration);
  return pod;
}

StaticPod controller_manager_pod(const Configuration& configuration) {
  StaticPod pod{std::string(kSchedulerFlags) + kControllerManagerFlags, "controllerManager"};
  if (!text_at(configuration.cluster, "networking.podSubnet").empty()) pod.flags += kPodRangeFlags;
  pod.probe_port = 10257;
  pod.liveness = pod.startup = "/healthz";
  pod.readiness = "";
  pod.requests["cpu"] = "200m";
  pod.mount_certificates(configuration);
  if (!api::FeatureGates(nearest_release(configuration.version())).is_on("KubeadmWithoutFlexVolumes"))
    pod.mount("flexvolume-dir", "/usr/libexec/kubernetes/kubelet-plugins/volume/exec", false);
  pod.use_kubeconfig("/etc/kubernetes/controller-manager.conf");
  return pod;
}

StaticPod scheduler_pod() {
  StaticPod pod{kSchedulerFlags, "scheduler"};
  pod.probe_port = 10259;
  pod.requests["cpu"] = "100m";
  pod.use_kubeconfig("/etc/kubernetes/scheduler.conf");
  return pod;
}

StaticPod etcd_pod(const Configuration& configuration, const std::string& other_members) {
  StaticPod pod{kEtcdManifestFlags, "etcd.local"};
  if (!other_members.empty()) pod.flags += other_members + ",";
  pod.flags += "{node}=https://{address}:2380";
  if (!other_members.empty()) pod.flags += " initial-cluster-state=existing";
  pod.probe_port = 2381;
  pod.probe_scheme = "HTTP";
  pod.startup = "/readyz";
  pod.requests = {{"cpu", "100m"}, {"memory", "100Mi"}};
  pod.annotations["kubeadm.kubernetes.io/etcd.advertise-client-urls"] = "https://" + configuration.address + ":2379";
  pod.mount("etcd-certs", configuration.pki_folder() + "/etcd", false);
  pod.mount("etcd-data", text_at(configuration.cluster, "etcd.local.dataDir"), false);
  return pod;
}

// Sorted by name. Extra arguments replace those with the same name.
Words component_command(std::string_view component, const StaticPod& pod, const Configuration& configuration) {
  const Json& cluster = configuration.cluster;
  const std::pair<const char*, std::string> values[] = {{"{P}", configuration.pki_folder()},
                                                        {"{address}", configuration.address},
                                                        {"{port}", std::to_string(configuration.port)},
                                                        {"{node}", configuration.node},
                                                        {"{kubeconfig}", pod.kubeconfig},
                                                        {"{cluster}", text_at(cluster, "clusterName")},
                                                        {"{domain}", text_at(cluster, "networking.dnsDomain")},
                                                        {"{services}", text_at(cluster, "networking.serviceSubnet")},
                                                        {"{pods}", text_at(cluster, "networking.podSubnet")},
                                                        {"{data}", text_at(cluster, "etcd.local.dataDir")}};
  std::multimap<std::string, std::string> flags;
  for (const auto flag : split(pod.flags, ' ')) {
    std::string value(flag.substr(flag.find('=') + 1));
    for (const auto& [mark, text] : values) value = replace_all(value, mark, text);
    flags.emplace(flag.substr(0, flag.find('=')), value);
  }
  const Json& extra = json_at(cluster, pod.settings + ".extraArgs");
  for (const Json& argument : extra) flags.erase(text_at(argument, "name"));
  for (const Json& argument : extra) flags.emplace(text_at(argument, "name"), text_at(argument, "value"));
  Words command{std::string(component)};
  for (const auto& [name, value] : flags) command.push_back(fmt::format("--{}={}", name, value));
  return command;
}

void add_probes(Json& container, const StaticPod& pod) {
  const auto probe = [&](const std::string& path, int failures, int period_seconds) {
    Json made = {{"failureThreshold", failures}, {"periodSeconds", period_seconds}, {"timeoutSeconds", 15}};
    made["httpGet"] = {{"host", pod.probe_host}, {"path", path}, {"port", "probe-port"}, {"scheme", pod.probe_scheme}};
    if (period_seconds > 1) made["initialDelaySeconds"] = 10;
    return made;
  };
  container["ports"][0] = {{"containerPort", pod.probe_port}, {"name", "probe-port"}, {"protocol", "TCP"}};
  container["livenessProbe"] = probe(pod.liveness, 8, 10);
  container["startupProbe"] = probe(pod.startup, 24, 10);
  if (!pod.readiness.empty()) container["readinessProbe"] = probe(pod.readiness, 3, 1);
}

}  // namespace

std::string manifest_path(std::string_view component) {
  return fmt::format("{}/{}.yaml", kManifestFolder, component);
}

std::string manifest_text(std::string_view component, const Configuration& configuration,
                          const std::string& other_members) {
  StaticPod pod = component == "etcd"             ? etcd_pod(configuration, other_members)
                  : component == "kube-apiserver" ? api_server_pod(configuration)
                  : component == "kube-scheduler" ? scheduler_pod()
                                                  : controller_manager_pod(configuration);
  for (const Json& volume : json_at(configuration.cluster, pod.settings + ".extraVolumes")) {
    pod.mounts[text_at(volume, "name")] = {text_at(volume, "hostPath"), text_at(volume, "mountPath"),
                                           json_at(volume, "readOnly") == true, text_at(volume, "pathType")};
  }
  Json container = {{"name", component}, {"image", configuration.image(component)}};
  container["command"] = component_command(component, pod, configuration);
  container["imagePullPolicy"] = "IfNotPresent";
  container["resources"]["requests"] = pod.requests;
  add_probes(container, pod);
  const Json& variables = json_at(configuration.cluster, pod.settings + ".extraEnvs");
  if (!variables.empty()) container["env"] = variables;

  Json spec = {{"hostNetwork", true}, {"priority", 2000001000}, {"priorityClassName", "system-node-critical"}};
  spec["securityContext"]["seccompProfile"]["type"] = "RuntimeDefault";
  for (const auto& [name, mount] : pod.mounts) {
    container["volumeMounts"].push_back(Json{{"name", name}, {"mountPath", mount.mount_path}});
    if (mount.is_read_only) container["volumeMounts"].back()["readOnly"] = true;
    spec["volumes"].push_back(Json{{"name", name}, {"hostPath", {{"path", mount.host_path}, {"type", mount.type}}}});
  }
  spec["containers"][0] = container;
  Json manifest = {{"apiVersion", "v1"}, {"kind", "Pod"}, {"spec", spec}, {"status", Json::object()}};
  manifest["metadata"] = {{"name", component}, {"namespace", "kube-system"}};
  manifest["metadata"]["labels"] = {{"component", component}, {"tier", "control-plane"}};
  if (!pod.annotations.is_null()) manifest["metadata"]["annotations"] = pod.annotations;
  return api::to_yaml(manifest);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
