// Finds out what Helm and Kustomize would read for an application, before they run. It is the guard for those that
// the user has not named: they download nothing, start no program, and read nothing outside the repository.
#pragma once
#include "features/manifests/find/application.hpp"

namespace kubeloop::simulator {

struct RenderingPermissions {
  bool allows_host_access = false;
  bool enables_helm = false;           // the user has given Kustomize --enable-helm
  bool follows_outward_links = false;  // in a chart
  bool lifts_load_restrictions = false;  // the user has given Kustomize that option

  // The user has named the package, but not what its links lead to.
  [[nodiscard]] RenderingPermissions of_named_package() const { return {true, true, allows_host_access}; }
};

// Fills `inputs`, and sets `obstacle` if it must not or cannot be rendered.
void inspect_inputs(const Repository& repository, const RenderingPermissions& permissions, Application& application);

struct ChartDependency {
  std::string name;
  std::string path;  // of a repository "file://"; else ""
  bool is_present;   // in charts/
};
std::vector<ChartDependency> dependencies_of_chart(const std::string& chart);

// False for a library chart and for a Component, which only others can use.
bool is_installable(const Package& package);

}  // namespace kubeloop::simulator
