// Names the processes of a control plane.
#include "clusters/spec/control_plane.hpp"

#include <algorithm>

namespace kubeloop::simulator {
namespace {

std::vector<std::string> numbered_names(const std::string& stem, int count) {
  std::vector<std::string> names;
  for (int number = 1; number <= count; ++number) names.push_back(stem + "-" + std::to_string(number));
  return names;
}

}  // namespace

std::vector<std::string> apiserver_names(const ControlPlane& plane) {
  if (plane.apiservers == 1) return {"apiserver"};
  return numbered_names("apiserver", plane.apiservers);
}

std::vector<std::string> etcd_member_names(const ControlPlane& plane) {
  return numbered_names("etcd", plane.etcd_members);
}

bool is_apiserver_name(std::string_view name) {
  return name == "apiserver" || name.starts_with("apiserver-");
}

bool is_etcd_name(std::string_view name) {
  return name == "etcd" || name.starts_with("etcd-");
}

std::vector<std::string> processes_of(const ControlPlane& plane, std::string_view component) {
  if (component == "apiserver" || (component == "apiserver-1" && plane.apiservers == 1)) return apiserver_names(plane);
  if (component == "etcd") return etcd_member_names(plane);
  if (std::ranges::count(component_names(plane), component) == 0) return {};
  return {std::string(component)};
}

std::vector<std::string> component_names(const ControlPlane& plane) {
  std::vector<std::string> names = {"apiserver", "scheduler", "controller-manager", "kubelet-sim"};
  if (plane.apiservers > 1) std::ranges::move(apiserver_names(plane), std::back_inserter(names));
  if (plane.etcd_members > 0) names.emplace_back("etcd");
  std::ranges::move(etcd_member_names(plane), std::back_inserter(names));
  return names;
}

}  // namespace kubeloop::simulator
