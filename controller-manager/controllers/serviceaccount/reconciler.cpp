// Creates the ServiceAccount `default` in each active namespace that lacks it.
#include "controller-manager/controllers/serviceaccount/reconciler.hpp"

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/plan_controller.hpp"

namespace kubeloop::controller_manager {
namespace {

class DefaultServiceAccounts final : public PlanController {
 public:
  explicit DefaultServiceAccounts(const ControllerContext& context) : PlanController(context, {"serviceaccount"}) {
    control(informers_.namespaces);
    writes(informers_.service_accounts);
    informers_.service_accounts.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (!after && before->metadata.name == "default") queue_.add(before->metadata.namespace_, revision);
    });
  }

 private:
  Effects plan(const std::string& name) override {
    const auto account = informers_.service_accounts.find(name + "/default");
    if (!needs_default_account(informers_.namespaces.find(name).get(), account.get())) return {};
    return Effects().create(api::kServiceAccounts, name, "default", {}).because(Reason("every-namespace"));
  }
};

}  // namespace

std::unique_ptr<Controller> make_default_service_accounts(const ControllerContext& context) {
  return std::make_unique<DefaultServiceAccounts>(context);
}

}  // namespace kubeloop::controller_manager
