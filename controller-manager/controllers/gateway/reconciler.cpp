// The built-in controller of the Gateway API. It learns of its definitions from the garbage collector's watch, and
// sends no request before. Its objects are few and depend on each other, so each change queues them all.
#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/controllers/gateway/plan.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "libs/client/on_demand_informer.hpp"

namespace kubeloop::controller_manager {
namespace {

// A kind is served a moment after its definition has been made.
constexpr Duration kGatewayDefinitionDelay = 200ms;
constexpr const char* kGatewayDefinitionsKey = "definitions";

class GatewayController final : public PlanController {
 public:
  explicit GatewayController(const ControllerContext& context)
      : PlanController(context, {.queue = "gateway", .event_source = "gateway-controller", .is_add_on = true}) {
    auto queue_all = [this](std::uint64_t revision) { queue_everything(revision); };
    classes_.on_change = gateways_.on_change = routes_.on_change = grants_.on_change = queue_all;
    services_.on_change = secrets_.on_change = queue_all;
    read(informers_.namespaces).add_handler([queue_all](const auto&, const auto&, std::uint64_t revision) {
      queue_all(revision);
    });
    informers_.on_definition = [this](const std::string& name, bool exists) {
      if (!name.ends_with(api::kGatewayGroup)) return;
      if (exists) {
        defined_.insert(name);
      } else {
        defined_.erase(name);
      }
      queue_.add_after(kGatewayDefinitionsKey, kGatewayDefinitionDelay, client::Cause());
    };
  }

 private:
  // As the controller manager itself, which may watch everything.
  client::ApiClient watcher() const {
    client::ClientIdentity manager;
    manager.actor = context_.client.identity().actor;
    return context_.client.as(std::move(manager));
  }

  bool is_defined(const api::Resource& kind) const {
    return defined_.contains(std::string(kind.plural) + "." + api::kGatewayGroup);
  }

  void follow_definitions() {
    auto& tasks = context_.tasks;
    classes_.keep_running(tasks, is_defined(api::kGatewayClasses));
    gateways_.keep_running(tasks, is_defined(api::kGateways));
    routes_.keep_running(tasks, is_defined(api::kHttpRoutes));
    grants_.keep_running(tasks, is_defined(api::kReferenceGrants));
    services_.keep_running(tasks, is_defined(api::kGateways));
    secrets_.keep_running(tasks, is_defined(api::kGateways));
  }

  bool is_settled() const {
    return classes_.is_settled() && gateways_.is_settled() && routes_.is_settled() && grants_.is_settled() &&
           services_.is_settled() && secrets_.is_settled();
  }

  // Keys are "KIND KEY".
  void queue_everything(std::uint64_t revision) {
    if (!is_settled()) return;
    for (const auto& [key, object] : classes_.objects()) queue_.add("GatewayClass " + key, revision);
    for (const auto& [key, object] : gateways_.objects()) queue_.add("Gateway " + key, revision);
    for (const auto& [key, object] : routes_.objects()) queue_.add("HTTPRoute " + key, revision);
  }

  Effects plan(const std::string& key) override {
    if (key == kGatewayDefinitionsKey) follow_definitions();
    if (key == kGatewayDefinitionsKey || !is_settled()) return {};
    const GatewayWorld world{{gateways_.objects(), routes_.objects(), grants_.objects(),
                              informers_.namespaces.objects(), services_.objects(), secrets_.objects()},
                             classes_.objects(),
                             wall()};
    const auto kind = key.substr(0, key.find(' ')), name = key.substr(kind.size() + 1);
    if (kind == api::kGatewayClasses.kind) {
      const auto* found = api::GatewayObjects::find(world.classes, name);
      return found ? plan_gateway_class(world, *found) : Effects();
    }
    if (kind == api::kGateways.kind) {
      const auto* found = api::GatewayObjects::find(world.objects.gateways, name);
      return found ? plan_gateway(world, *found) : Effects();
    }
    const auto* found = api::GatewayObjects::find(world.objects.routes, name);
    return found ? plan_http_route(world, *found) : Effects();
  }

  std::set<std::string> defined_;  // the names of the definitions
  client::OnDemandInformer<api::GatewayClass> classes_{context_.env, watcher(), api::kGatewayClasses};
  client::OnDemandInformer<api::Gateway> gateways_{context_.env, watcher(), api::kGateways};
  client::OnDemandInformer<api::HttpRoute> routes_{context_.env, watcher(), api::kHttpRoutes};
  client::OnDemandInformer<api::ReferenceGrant> grants_{context_.env, watcher(), api::kReferenceGrants};
  client::OnDemandInformer<api::ProxiedService> services_{context_.env, watcher(), api::kServices};
  client::OnDemandInformer<api::DataObject> secrets_{context_.env, watcher(), api::kSecrets};
};

}  // namespace

std::unique_ptr<Controller> make_gateway_controller(const ControllerContext& context) {
  return std::make_unique<GatewayController>(context);
}

}  // namespace kubeloop::controller_manager
