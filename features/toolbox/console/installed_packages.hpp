// The Debian packages that are installed on a node.
#pragma once
#include <map>

#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

inline constexpr const char* kPackageStatusFile = "/var/lib/dpkg/status";

struct InstalledPackage {
  std::string version;
  bool is_held = false;
};
using InstalledPackages = std::map<std::string, InstalledPackage, std::less<>>;

InstalledPackages read_installed_packages(FileSystem& files);
// Of a package that apt has installed on the node: "1.35.0-1.1"; "" if there is none.
std::string installed_version(FileSystem& files, std::string_view package);

}  // namespace kubeloop::kubelet_sim::kubeadm
