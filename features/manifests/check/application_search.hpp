// Finds all applications of a repository. That needs rendering, because a kustomization can patch the deployers in it,
// and a chart can make them.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/manifests/check/worker_messages.hpp"
#include "features/manifests/find/application.hpp"
#include "features/manifests/render/application_rendering.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxApplications = 5000;

// An object that other applications may need. It is kept as text, which takes a tenth of the memory.
struct SharedObject {
  std::string kind;
  std::string namespace_;
  std::string name;  // of a CRD: "KIND.GROUP"
  std::string text;  // JSON
};

struct ProgramOutput {
  int exit_code = 0;
  std::string out;
  std::string err;
};

// What a first rendering has shown.
struct ApplicationContents {
  std::vector<ProgramOutput> outputs;  // of Helm and Kustomize, in order, so that they run only once
  std::vector<nlohmann::json> deployers;
  std::vector<SharedObject> shared;
  std::vector<std::string> workloads;  // "Deployment web"
};

struct FoundApplication {
  Application application;
  ApplicationContents contents{};
};

struct FoundApplications {
  std::vector<FoundApplication> all;  // in the order of their names, which differ
  std::vector<SkippedFile> skipped;
  std::optional<std::set<std::string>> namespaces{};  // see namespaces_created_by(); nothing for a part of a repository
};

// The user's request with the namespace and the deployer of this application.
CheckRequest request_for(const Application& application, CheckRequest request);

// Fails if there are too many, or if no worker can be started.
Result<FoundApplications> find_applications(const Repository& repository, const CheckRequest& request,
                                            const ChartTarget& target, const WorkerSettings& workers);

}  // namespace kubeloop::simulator
