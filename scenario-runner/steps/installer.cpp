// The installer of a build without the manifest check.
#include "scenario-runner/steps/installer.hpp"

#include "libs/base/missing_feature.hpp"
#include "scenario-runner/steps/apply.hpp"

namespace kubeloop::simulator {
namespace {

class PlainInstaller final : public Installer {
 public:
  PlainInstaller(const StepContext& context, client::ApiClient& client, const Scenario& scenario)
      : applier_(context.env, client, scenario.apply_mode.value_or(ApplyMode::kKubectl)) {}

  awaitable<Result<void>> apply(const ApplyStep& step) override {
    if (step.is_diagnosed) co_return missing_feature("the diagnosis of manifests", "manifests");
    for (const nlohmann::json& object : step.objects) {
      const auto applied = co_await applier_.apply(object);
      if (!applied) co_return applied;
    }
    co_return Result<void>();
  }
  void note_kubectl(std::vector<nlohmann::json> /*written*/) override {}
  void note_deletion() override {}
  awaitable<Result<Diagnosis>> diagnose_when_settled(const DiagnoseStep& /*step*/) override { return diagnose_now(); }
  awaitable<Result<Diagnosis>> diagnose_now() override {
    co_return missing_feature("the diagnosis of manifests", "manifests");
  }

 private:
  Applier applier_;
};

}  // namespace

MakeInstaller& installer_factory() {
  static MakeInstaller factory = [](const StepContext& context, client::ApiClient& client,
                                    const Scenario& scenario) -> std::unique_ptr<Installer> {
    return std::make_unique<PlainInstaller>(context, client, scenario);
  };
  return factory;
}

}  // namespace kubeloop::simulator
