// The objects that a scenario has applied, and the step `diagnose`, which judges them (docs/guides/manifests.md).
#pragma once
#include <map>
#include <set>

#include "features/manifests/install/install_plan.hpp"
#include "features/manifests/install/tool_findings.hpp"
#include "scenario-runner/diagnosis/diagnose.hpp"
#include "scenario-runner/steps/apply.hpp"
#include "scenario-runner/steps/installer.hpp"

namespace kubeloop::simulator {

// Gives a failed Job the causes that it had earlier: its controller deletes a pod that has failed too often, and the
// cause goes with it. Both diagnoses are of the same patients.
void keep_causes_of_jobs(const Diagnosis& earlier, Diagnosis& now);
// Lets a Service whose pods are not ready refer to their workload, instead of repeating all that is said about it.
void shorten_repetitions(Diagnosis& found);
// Sets the file and the line of a field of the object that `origin` has.
void locate_in_manifest(FaultyField& field, const Manifest& origin);

class Installation final : public Installer {
 public:
  // All arguments must outlive it.
  Installation(const StepContext& context, client::ApiClient& client, const Scenario& scenario)
      : context_(context),
        client_(client),
        behaviours_(scenario.behaviours),
        applier_(context.env, client, scenario.apply_mode.value_or(ApplyMode::kKubectl)) {}

  awaitable<Result<void>> apply(const ApplyStep& step) override;
  void note_kubectl(std::vector<nlohmann::json> written) override;
  void note_deletion() override;
  awaitable<Result<Diagnosis>> diagnose_when_settled(const DiagnoseStep& step) override;
  awaitable<Result<Diagnosis>> diagnose_now() override;

 private:
  awaitable<Result<Diagnosis>> settle(const DiagnoseStep& step, const std::vector<Patient>& patients);
  [[nodiscard]] std::vector<Patient> current_patients(std::size_t first = 0) const;
  // Returns whether it has deleted a pod.
  awaitable<Result<bool>> replace_outdated_pods();
  [[nodiscard]] std::string applied_owner(const nlohmann::json& pod) const;
  void remember(const ApplyStep& step, std::size_t index, const Result<void>& outcome);
  void note_written(nlohmann::json object);
  // Returns whether there was one to wait for.
  awaitable<bool> await_grace_periods();
  void locate(FaultyField& field) const;
  // Ignores, shortens and locates the findings.
  void finish(Diagnosis& found, const DiagnoseStep& step) const;

  // --- install_actions.cpp
  awaitable<Result<void>> carry_out(const InstallAction& action);
  [[nodiscard]] std::optional<std::size_t> patient_of(const nlohmann::json& manifest) const;
  // The manifest that was applied last for the same object, and not rejected; null if there is none.
  [[nodiscard]] nlohmann::json installed_version(std::optional<StepObject> object) const;
  awaitable<Result<void>> install(const InstallAction& action);
  awaitable<Result<void>> send(StepObject source, nlohmann::json object, const ApplyMethod& method);
  awaitable<Result<void>> validate(StepObject hook);
  awaitable<Result<void>> check_as_helm(const InstallAction& action);
  awaitable<Result<nlohmann::json>> read_stored(const nlohmann::json& manifest);
  awaitable<Result<void>> remove(const nlohmann::json& manifest, bool waits);
  awaitable<Result<void>> await_hook(const Patient& hook, const InstallAction& action);
  awaitable<Result<void>> await_workloads(const InstallAction& action);
  void add_findings(ToolFindings findings);
  awaitable<Result<void>> start_trial_job(const nlohmann::json& manifest);

  struct Place {
    std::size_t patient = 0;
    const Manifest* origin = nullptr;
  };
  const StepContext& context_;
  client::ApiClient& client_;
  const kubelet_sim::ImageRules& behaviours_;
  Applier applier_;
  std::vector<Patient> patients_;
  std::set<std::size_t> forgotten_;  // patients that are not diagnosed any more
  InstalledCharts charts_;
  std::vector<ObjectDiagnosis> seen_by_tool_;  // when it waited; what the cluster shows later does not mend that
  ToolFindings tool_findings_;
  std::vector<StepObject> still_to_apply_;  // of the step that runs
  bool awaits_diagnosis_ = false;           // a further step before it is another application, not an upgrade
  std::size_t first_own_patient_ = 0;       // the earlier ones belong to other applications
  bool has_diagnosed_ = false;
  bool has_run_kubectl_ = false;
  bool is_in_storm_ = false;  // of rejected pods (pod_storm.hpp); no wait of this version lasts any longer
  bool had_storm_ = false;
  // The namespaces in which a later version has changed what running pods do not notice, each with that time.
  std::map<std::string, std::string> changed_settings_;
  std::map<std::tuple<std::string, std::string, std::string>, Place> places_;  // by kind, namespace and name
};

}  // namespace kubeloop::simulator
