// Checks all applications of a repository, on one simulated cluster for each real one. The report does not depend on
// the number of workers.
#pragma once
#include <functional>

#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/report/repository_report.hpp"
#include "features/manifests/request.hpp"
#include "scenario-runner/sweep/worker_messages.hpp"

namespace kubeloop::simulator {

struct RepositoryRequest {
  CheckRequest check;
  ProjectFile project;
  bool fails_on_warnings = false;
  WorkerSettings workers{};
  std::function<RunReport(Scenario&)> run{};  // in a worker
};

// Whether the paths need the check of a repository, because they have several applications, a deployer, or files that
// must be left out. Otherwise they are one application, or scenarios.
bool needs_repository_check(const Repository& repository);

// Fails only for what concerns all applications, such as a wrong option, or if there is none.
Result<RepositoryReport> check_repository(Repository repository, const RepositoryRequest& request);

}  // namespace kubeloop::simulator
