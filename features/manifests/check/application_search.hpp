// Finds all applications of a repository. That needs rendering, because a kustomization can patch the deployers in it,
// and a chart can make them.
#pragma once
#include <string>
#include <vector>

#include "features/manifests/find/application.hpp"
#include "features/manifests/find/file_classes.hpp"
#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/render/application_rendering.hpp"
#include "scenario-runner/sweep/worker_messages.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxApplications = 5000;

// An object that other applications may name, or a label of pods, as the kind "Pod" with the name "KEY=VALUE". The name
// of a CRD is that of what it defines: "GROUP/KIND".
struct SharedObject {
  std::string kind;
  std::string namespace_;
  std::string name;
  std::string text{};  // of a ConfigMap, Secret or CRD: JSON, which takes a tenth of the memory as text
};

// What a first rendering has shown.
struct ApplicationContents {
  std::vector<std::string> outputs;  // of Helm and Kustomize, in order, so that they run only once
  std::vector<nlohmann::json> deployers;
  std::vector<SharedObject> shared;
};

struct FoundApplication {
  Application application;
  bool is_owned = false;   // it, its deployer or one above that lies in a named path
  bool is_wanted = false;  // it is owned, or reads a named path; others are only installed with it
  ApplicationContents contents{};
};

struct FoundApplications {
  std::vector<FoundApplication> all;  // in the order of their names, which differ
  std::vector<ClassedFile> files;
};

// The user's request with the namespace and the deployer of this application.
CheckRequest request_for(const Application& application, CheckRequest request);

// Fails if there are too many, or if no worker can be started.
Result<FoundApplications> find_applications(const Repository& repository, const CheckRequest& request,
                                            const ChartTarget& target, const std::vector<DirectoryGroup>& groups,
                                            const WorkerSettings& workers);

}  // namespace kubeloop::simulator
