// What the steps ask of the installation of manifests.
#pragma once
#include <memory>

#include "libs/client/api_client.hpp"
#include "scenario-runner/steps/engine.hpp"

namespace kubeloop::simulator {

class Installer {
 public:
  virtual ~Installer() = default;

  // Stops at the first refusal, unless the step is diagnosed.
  virtual awaitable<Result<void>> apply(const ApplyStep& step) = 0;
  // Adds the objects that a kubectl step has written, as the API server has returned them. From now on, a diagnosis
  // also waits for the grace periods of terminating pods.
  virtual void note_kubectl(std::vector<nlohmann::json> written) = 0;
  // From now on, an object that is gone is no finding.
  virtual void note_deletion() = 0;
  virtual awaitable<Result<Diagnosis>> diagnose_when_settled(const DiagnoseStep& step) = 0;
  // Without waiting, and only the objects that have a finding.
  virtual awaitable<Result<Diagnosis>> diagnose_now() = 0;
};

// All arguments must outlive the result.
using MakeInstaller = std::unique_ptr<Installer> (*)(const StepContext& context, client::ApiClient& client,
                                                     const Scenario& scenario);
// Until a feature replaces it, it makes an installer that applies objects in their order, and refuses to diagnose them.
MakeInstaller& installer_factory();

}  // namespace kubeloop::simulator
