// The table of packages and releases, and the format of dpkg's status file.
#include "features/toolbox/kubeadm/package_database.hpp"

#include <fmt/format.h>

#include <charconv>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr int kFirstMinor = 33;
constexpr int kNewestPatches[] = {7, 3, 2, 3, 2};  // of 1.33 to 1.37

constexpr KnownPackage kNodePackages[] = {
    {"apt-transport-https", "2.6.1", "", "transitional package for https support"},
    {"bash-completion", "1:2.11-6", "", "completion of commands for bash"},
    {"ca-certificates", "20230311", "", "common CA certificates"},
    {"conntrack", "1:1.4.7-1", "", "tool for the kernel's table of connections"},
    {"containerd", "2.1.4-1", "containerd", "container runtime"},
    {"cri-tools", "", "crictl", "command-line client for container runtimes"},
    {"curl", "7.88.1-10", "curl", "command-line tool for transferring data with URLs"},
    {"etcd-client", "3.6.6-1", "etcdctl etcdutl", "command-line clients of etcd"},
    {"gpg", "2.2.40-1.1", "", "GNU Privacy Guard"},
    {"iproute2", "6.1.0-3", "ip ss", "networking tools"},
    {"kubeadm", "", "kubeadm", "command-line tool that sets up a Kubernetes cluster"},
    {"kubectl", "", "kubectl", "command-line client of a Kubernetes cluster"},
    {"kubelet", "", "kubelet", "node agent of a Kubernetes cluster"},
    {"kubernetes-cni", "1.8.0-1.1", "", "basic network plugins for containers"},
    {"less", "590-2.1", "less", "pager"},
    {"nano", "7.2-1", "nano", "small text editor"},
    {"openssl", "3.0.17-1", "openssl", "cryptographic tool"},
    {"socat", "1.7.4.4-2", "", "relay for data between two channels"},
    {"vim", "2:9.0.1378-2", "vi vim", "text editor"},
    {"wget", "1.21.3-1", "wget", "retrieves files from the web"},
};

}  // namespace

std::span<const KnownPackage> known_packages() {
  return kNodePackages;
}

const KnownPackage* find_known_package(std::string_view name) {
  const auto* found = std::ranges::find(kNodePackages, name, &KnownPackage::name);
  return found == std::end(kNodePackages) ? nullptr : found;
}

std::optional<Release> Release::parse(std::string_view text) {
  constexpr int kLargestNumber = 9999;
  if (text.starts_with('v')) text.remove_prefix(1);
  const auto parts = split(text.substr(0, text.find_first_of("-+")), '.');
  if (parts.size() != 3) return std::nullopt;
  std::array<int, 3> numbers{};
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const std::string digits(parts[i]);
    const char* end = digits.data() + digits.size();
    const auto read = std::from_chars(digits.data(), end, numbers.at(i));
    if (read.ec != std::errc() || read.ptr != end || numbers.at(i) > kLargestNumber) return std::nullopt;
  }
  return Release{numbers[0], numbers[1], numbers[2]};
}

std::string Release::text() const {
  return fmt::format("v{}.{}.{}", major_number, minor_number, patch);
}

std::optional<Release> newest_release(int minor_number) {
  if (minor_number < kFirstMinor || minor_number - kFirstMinor >= std::ssize(kNewestPatches)) return std::nullopt;
  return Release{1, minor_number, kNewestPatches[minor_number - kFirstMinor]};
}

Words versions_in_repository(const KnownPackage& package, int minor_number) {
  Words versions;
  const auto newest = newest_release(minor_number);
  if (!newest || !package.version.empty()) return versions;
  for (int patch = package.name == "cri-tools" ? 0 : newest->patch; patch >= 0; --patch)
    versions.push_back(fmt::format("1.{}.{}-1.1", minor_number, patch));
  return versions;
}

std::string package_list_path(int minor_number) {
  return fmt::format("{}/pkgs.k8s.io_core:_stable:_v1.{}_deb_Packages", kPackageLists, minor_number);
}

std::string package_status_text(const std::string& name, const InstalledPackage& package) {
  const auto* known = find_known_package(name);
  return fmt::format("Package: {}\nStatus: {} ok installed\nArchitecture: amd64\nVersion: {}\nDescription: {}\n", name,
                     package.is_held ? "hold" : "install", package.version, known ? known->description : name);
}

void write_installed_packages(NodeDisk& disk, const InstalledPackages& packages) {
  std::string text;
  for (const auto& [name, package] : packages) text += package_status_text(name, package) + "\n";
  disk.write(kPackageStatusFile, text);
}

void write_first_packages(NodeDisk& disk, KubernetesRelease kubernetes) {
  const Release release{1, kubernetes.minor, 0};
  InstalledPackages packages;
  for (const auto& known : kNodePackages) {
    InstalledPackage& package = packages[std::string(known.name)];
    package.version = known.version.empty() ? release.text().substr(1) + "-1.1" : std::string(known.version);
    package.is_held = known.version.empty() && known.name.starts_with("kube");
  }
  write_installed_packages(disk, packages);
  const char* keyring = "/etc/apt/keyrings/kubernetes-apt-keyring.gpg";
  disk.write(keyring, "A placeholder for the key that signs the packages.\n");
  disk.write(kKubernetesSources, fmt::format("deb [signed-by={}] https://pkgs.k8s.io/core:/stable:/v1.{}/deb/ /\n",
                                             keyring, release.minor_number));
  disk.write(package_list_path(release.minor_number), "");
}

}  // namespace kubeloop::kubelet_sim::kubeadm
