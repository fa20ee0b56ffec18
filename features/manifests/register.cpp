// Fills the core's table.
#include "features/manifests/register.hpp"

#include "features/manifests/install/installation.hpp"

void kubeloop::register_manifests() {
  using namespace simulator;
  installer_factory() = [](const StepContext& context, client::ApiClient& client,
                           const Scenario& scenario) -> std::unique_ptr<Installer> {
    return std::make_unique<Installation>(context, client, scenario);
  };
}
