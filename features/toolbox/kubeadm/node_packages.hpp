// The packages of one node as apt and dpkg see and change them. The repository of Kubernetes is simulated for each
// minor version that apt's sources name; a node sees it after `apt-get update`.
#pragma once
#include <set>

#include "features/toolbox/console/machine.hpp"
#include "features/toolbox/kubeadm/package_database.hpp"

namespace kubeloop::kubelet_sim::kubeadm {

// "https://pkgs.k8s.io/core:/stable:/v1.35/deb"
std::string repository_url(int minor_number);

// What changes the node throws a kubectl::Refusal when it fails.
class NodePackages {
 public:
  NodePackages(Machine& machine, Shell& shell);

  // The minor versions of Kubernetes that the sources name.
  std::set<int> sources() const;
  // Notes that the lists of these, and of no others, were fetched.
  void keep_lists(const std::set<int>& minors);
  // The versions in the lists, the newest first.
  Words offered(const std::string& name) const;
  // The newest that is offered or installed; "" if there is none.
  std::string candidate(const std::string& name) const;
  std::string version_of(const std::string& name) const;  // "" if it is not installed

  // Both print what dpkg does. Installing ends a hold.
  void install(const std::string& name, const std::string& version);
  void remove(const std::string& name);
  void save() { write_installed_packages(disk, installed); }

  NodeDisk disk;
  InstalledPackages installed;

 private:
  Machine& machine_;
  Shell& shell_;
};

// Of two versions of a package.
bool is_older_version(const std::string& left, const std::string& right);

}  // namespace kubeloop::kubelet_sim::kubeadm
