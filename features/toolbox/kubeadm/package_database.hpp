// The Debian packages of a node: which ones the repositories offer, and which are installed (/var/lib/dpkg/status).
#pragma once
#include <map>
#include <span>

#include "features/toolbox/console/installed_packages.hpp"
#include "features/toolbox/kubeadm/configuration.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

inline constexpr const char* kPackageLists = "/var/lib/apt/lists";
inline constexpr const char* kKubernetesSources = "/etc/apt/sources.list.d/kubernetes.list";

struct KnownPackage {
  std::string_view name;
  std::string_view version;   // "": it comes from the repository of Kubernetes, in the versions of that
  std::string_view programs;  // in /usr/bin, separated by blanks
  std::string_view description;
};

std::span<const KnownPackage> known_packages();  // sorted by name
const KnownPackage* find_known_package(std::string_view name);

// "v1.35.2" and "1.35.2-1.1" -> {1, 35, 2}.
struct Release {
  int major_number = 0, minor_number = 0, patch = 0;

  static std::optional<Release> parse(std::string_view text);
  std::string text() const;  // "v1.35.2"
  auto operator<=>(const Release&) const = default;
};

// The newest release of Kubernetes 1.MINOR. Nothing if there is no such repository.
std::optional<Release> newest_release(int minor_number);
// What the repository of Kubernetes 1.MINOR has of that package, the newest first: "1.35.2-1.1".
Words versions_in_repository(const KnownPackage& package, int minor_number);
// The file that `apt-get update` leaves for that repository.
std::string package_list_path(int minor_number);

void write_installed_packages(NodeDisk& disk, const InstalledPackages& packages);
// Its paragraph in the status file.
std::string package_status_text(const std::string& name, const InstalledPackage& package);
// The status file and apt's sources of a new node.
void write_first_packages(NodeDisk& disk, KubernetesRelease kubernetes);

}  // namespace kubeloop::kubelet_sim::kubeadm
