// Reads the status file of dpkg.
#include "features/toolbox/console/installed_packages.hpp"

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

InstalledPackages read_installed_packages(FileSystem& files) {
  constexpr std::size_t kMaxStatusBytes = 256 << 10;
  InstalledPackages packages;
  const auto file = files.find(kPackageStatusFile);
  if (!file) return packages;
  InstalledPackage* package = nullptr;
  for (const auto line : split(std::string_view(file->text()).substr(0, kMaxStatusBytes), '\n')) {
    const std::string value(line.substr(line.find(' ') + 1));
    if (line.starts_with("Package: ")) package = &packages[value];
    if (package && line.starts_with("Version: ")) package->version = value;
    if (package && line.starts_with("Status: ")) package->is_held = value.starts_with("hold");
  }
  return packages;
}

std::string installed_version(FileSystem& files, std::string_view package) {
  const auto packages = read_installed_packages(files);
  const auto found = packages.find(package);
  return found == packages.end() ? "" : found->second.version;
}

}  // namespace kubeloop::kubelet_sim::kubeadm
