// What kubeadm knows when it writes the files of one node: the cluster's ClusterConfiguration (v1beta4), the kubelets'
// configuration, and the node's name and address. Like all of kubeadm's parts, these functions throw a kubectl::Refusal
// when they fail.
#pragma once
#include <optional>
#include <string>

#include "features/toolbox/kubeadm/install.hpp"
#include "features/toolbox/kubectl/api_session.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

using kubectl::give_up;
using kubectl::Json;
using kubectl::json_at;
using kubectl::text_at;

inline constexpr const char* kConfigApiVersion = "kubeadm.k8s.io/v1beta4";
inline constexpr const char* kPodSubnet = "10.128.0.0/9";
inline constexpr const char* kNodeTokenGroup = "system:bootstrappers:kubeadm:default-node-token";
inline constexpr const char* kAdminKubeconfig = "/etc/kubernetes/admin.conf";
inline constexpr const char* kKubeletKubeconfig = "/etc/kubernetes/kubelet.conf";
inline constexpr const char* kKubeletConfigFile = "/var/lib/kubelet/config.yaml";
inline constexpr const char* kKubeletClientFile = "/var/lib/kubelet/pki/kubelet-client-current.pem";
inline constexpr const char* kNodeCaFile = "/etc/kubernetes/pki/ca.crt";

// The tags of the images that kubeadm installs beside those of Kubernetes.
struct BundledImages {
  std::string_view since;  // a version of Kubernetes
  std::string etcd, coredns, pause;
};
// For a version such as "v1.35.2".
BundledImages bundled_images(std::string_view version);

struct Configuration {
  // With kubeadm's defaults.
  Configuration(std::string name, std::string ip);

  std::string version() const { return text_at(cluster, "kubernetesVersion"); }
  std::string pki_folder() const { return text_at(cluster, "certificatesDir"); }
  std::string local_endpoint() const { return address + ":" + std::to_string(port); }
  // HOST:PORT of the whole control plane.
  std::string endpoint() const;
  // The `number`th address of the service range: 1 is the API server, 10 the DNS.
  std::string service_address(int number) const;
  // Of "kube-apiserver", "etcd", "coredns", "pause" and the like.
  std::string image(std::string_view component) const;

  std::string node, address;
  int port = 6443;
  Json cluster, kubelet;
  Json registration = Json::object();  // the nodeRegistration of an InitConfiguration or a JoinConfiguration
};

// The files of a node, as root sees them.
class NodeDisk {
 public:
  NodeDisk(FileSystem& files, WallTime time) : now(time), files_(files) {}

  bool has(const std::string& path) const { return files_.find(path) != nullptr; }
  std::optional<std::string> find(const std::string& path) const;  // the text of a regular file
  std::string read(const std::string& path) const;
  Words names_in(const std::string& folder) const;
  // Both create the folders above it.
  void write(const std::string& path, std::string text, int mode = 0644);
  FilePointer make_folder(const std::string& path);
  void remove(const std::string& path);  // if it is there

  const WallTime now;

 private:
  FileSystem& files_;
};

// The value, or a Refusal with `context` before the error.
template <class T>
T value_or_give_up(Result<T> result, const std::string& context = "") {
  if (!result) give_up(context + result.error().message());
  return std::move(*result);
}

}  // namespace kubeloop::kubelet_sim::kubeadm
