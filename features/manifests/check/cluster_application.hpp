// The applications of one cluster, and what follows from their being together: the order in which their deployers
// install them, and whether these find what they name. Pure.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/render/application_rendering.hpp"

namespace kubeloop::simulator {

struct ClusterApplication {
  Application application;
  CheckRequest request;   // with its namespace and its tool
  std::size_t index = 0;  // among all that were found
  RenderedApplication rendered{};
  std::vector<nlohmann::json> objects{};       // each with the namespace in which it is stored
  std::set<std::string> created_namespaces{};  // that exist for it, although no manifest may have them
  std::vector<FileFinding> findings{};
  std::vector<LeftOut> left_out{};
  std::string error{};  // why it cannot be rendered or read

  [[nodiscard]] bool is_installed() const { return !application.obstacle && error.empty(); }
};

// Fills `objects` and `created_namespaces`, and reports what the deployers would refuse or wait for in vain.
void follow_references_of_deployers(const Repository& repository, const ProjectFile& project,
                                    std::vector<ClusterApplication>& all);

// Puts each after the application that has its deployer, and after those of `dependsOn`. Since Flux and Argo CD try
// again, each also comes after those whose objects it uses, where that is possible. Reports what would wait forever.
void sort_for_installation(std::vector<ClusterApplication>& all);

}  // namespace kubeloop::simulator
