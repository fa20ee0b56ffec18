// How many API servers a cluster has, whether they store in etcd, and what each of these processes is called. Plain
// data and pure functions, for scenarios, for the launcher, and for both kinds of cluster.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::simulator {

inline constexpr int kMaxApiservers = 9;
inline constexpr int kMaxEtcdMembers = 7;

struct ControlPlane {
  bool has_etcd = false;
  int etcd_members = 0;  // 0 without etcd, and for an etcd that somebody else runs
  int apiservers = 1;    // several only with etcd

  bool operator==(const ControlPlane&) const = default;
};

// "apiserver" if there is only one, otherwise "apiserver-1" to "apiserver-N".
std::vector<std::string> apiserver_names(const ControlPlane& plane);
// "etcd-1" to "etcd-N".
std::vector<std::string> etcd_member_names(const ControlPlane& plane);
bool is_apiserver_name(std::string_view name);
bool is_etcd_name(std::string_view name);

// The processes that a step or a fault means by a component. "apiserver" and "etcd" mean all of their kind, and
// "apiserver-1" also means the only one. Empty if the cluster has no such component.
std::vector<std::string> processes_of(const ControlPlane& plane, std::string_view component);
// All components for which processes_of() is not empty, except "apiserver-1" for an only one.
std::vector<std::string> component_names(const ControlPlane& plane);

}  // namespace kubeloop::simulator
