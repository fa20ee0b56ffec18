// kubeadm's default configuration, what follows from a configuration, and access to a node's files.
#include "features/toolbox/kubeadm/configuration.hpp"

#include <fmt/format.h>

#include "features/toolbox/console/node_files.hpp"
#include "features/toolbox/console/service_setup.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

BundledImages bundled_images(std::string_view version) {
  // The newest first. Source: cmd/kubeadm/app/constants.
  const BundledImages releases[] = {{"v1.37", "3.7.0-0", "v1.14.6", "3.10.2"},
                                    {"v1.36", "3.6.8-0", "v1.14.2", "3.10.2"},
                                    {"v1.35", "3.6.6-0", "v1.13.1", "3.10.1"},
                                    {"", "3.6.5-0", "v1.12.1", "3.10.1"}};
  return *std::ranges::find_if(releases, [version](const BundledImages& images) { return version >= images.since; });
}

Configuration::Configuration(std::string name, std::string ip)
    : node(std::move(name)), address(std::move(ip)), kubelet(default_kubelet_configuration()) {
  cluster = Json::parse(R"({
    "apiServer": {}, "caCertificateValidityPeriod": "87600h0m0s", "certificateValidityPeriod": "8760h0m0s",
    "certificatesDir": "/etc/kubernetes/pki", "clusterName": "kubernetes", "controllerManager": {}, "dns": {},
    "encryptionAlgorithm": "ECDSA-P256", "etcd": {"local": {"dataDir": "/var/lib/etcd"}},
    "imageRepository": "registry.k8s.io", "kind": "ClusterConfiguration",
    "networking": {"dnsDomain": "cluster.local", "serviceSubnet": "10.96.0.0/12"}, "proxy": {}, "scheduler": {}})");
  cluster["apiVersion"] = kConfigApiVersion;
  cluster["kubernetesVersion"] = KubernetesRelease().version();
}

std::string Configuration::endpoint() const {
  const std::string shared = text_at(cluster, "controlPlaneEndpoint");
  if (shared.empty()) return local_endpoint();
  return shared.contains(':') ? shared : fmt::format("{}:{}", shared, port);
}

std::string Configuration::service_address(int number) const {
  const std::string range = text_at(cluster, "networking.serviceSubnet");
  const auto last = range.rfind('.', range.find('/')) + 1;
  const int first = leading_number<int>(range.substr(last));
  return range.substr(0, last) + std::to_string(first % 256 + number);
}

std::string Configuration::image(std::string_view component) const {
  const std::string repository = text_at(cluster, "imageRepository");
  const BundledImages bundled = bundled_images(version());
  if (component == "etcd") {
    const std::string tag = text_at(cluster, "etcd.local.imageTag");
    return repository + "/etcd:" + (tag.empty() ? bundled.etcd : tag);
  }
  if (component == "coredns") return repository + "/coredns/coredns:" + bundled.coredns;
  return fmt::format("{}/{}:{}", repository, component, component == "pause" ? bundled.pause : version());
}

std::optional<std::string> NodeDisk::find(const std::string& path) const {
  const auto file = files_.find(path);
  if (!file || file->kind != File::Kind::kRegular) return std::nullopt;
  return file->text();
}

std::string NodeDisk::read(const std::string& path) const {
  auto text = find(path);
  if (!text) give_up(fmt::format("open {}: no such file or directory", path));
  return std::move(*text);
}

Words NodeDisk::names_in(const std::string& folder) const {
  Words names;
  if (const auto found = files_.find(folder)) {
    for (const auto& [name, file] : found->entries()) names.push_back(name);
  }
  return names;
}

FilePointer NodeDisk::make_folder(const std::string& path) {
  if (auto found = files_.find(path)) return found;
  if (path.size() < kMaxPathBytes) make_folder(absolute_path(path, ".."));
  const auto made = files_.create(path, File::Kind::kFolder, Credentials(), now);
  if (!made) give_up(fmt::format("mkdir {}: {}", path, to_lower(made.error())));
  return *made;
}

void NodeDisk::write(const std::string& path, std::string text, int mode) {
  make_folder(absolute_path(path, ".."));
  const auto file = files_.create(path, File::Kind::kRegular, Credentials(), now);
  if (!file) give_up(fmt::format("open {}: {}", path, to_lower(file.error())));
  if (!(*file)->set_text(std::move(text), now)) give_up(fmt::format("write {}: no space left on device", path));
  (*file)->mode = mode;
}

void NodeDisk::remove(const std::string& path) {
  if (!files_.find(path, false)) return;
  const auto removed = files_.remove(path, Credentials());
  if (!removed) give_up(fmt::format("remove {}: {}", path, to_lower(removed.error())));
}

}  // namespace kubeloop::kubelet_sim::kubeadm
