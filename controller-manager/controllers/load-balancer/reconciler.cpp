// Plays the cloud: gives each Service of type LoadBalancer an address of its own, and each Ingress that of the built-in
// Ingress controller. kubelet-sim/traffic routes them. An address that somebody else has written stays.
#include <fmt/format.h>

#include <set>

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/plan_controller.hpp"
#include "controller-manager/references.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/views/network.hpp"

namespace kubeloop::controller_manager {

struct BalancedSpec {
  std::string loadBalancerClass, loadBalancerIP;
};
BOOST_DESCRIBE_STRUCT(BalancedSpec, (), (loadBalancerClass, loadBalancerIP))
// A Service or an Ingress.
struct Balanced {
  api::ObjectMeta metadata;
  BalancedSpec spec;
  api::ProxiedServiceStatus status;
};
BOOST_DESCRIBE_STRUCT(Balanced, (), (metadata, spec, status))

namespace {

// 172.18.240.1 to 172.18.254.254: in the network of the nodes, far above their addresses.
constexpr int kFirstBalancerBlock = 240, kLastBalancerBlock = 254;

bool needs_address(const Balanced& object) {
  return object.status.loadBalancer.ingress.empty() && object.spec.loadBalancerClass.empty();
}

Effects publish_address(const api::Resource& kind, const Balanced& object, std::string_view ip) {
  const nlohmann::json entry = {{"ip", ip}};
  return Effects().patch(kind, object.metadata, {{"status.loadBalancer.ingress", nlohmann::json::array({entry})}},
                         "status");
}

// The address that the Service asks for, or else the lowest free one; "" if it cannot have one.
std::string choose_balancer_address(const Balanced& service, const std::multiset<std::string>& taken) {
  if (const auto& wish = service.spec.loadBalancerIP; !wish.empty())
    return api::check_endpoint_ip(wish).empty() && !taken.contains(wish) ? wish : "";
  for (int block = kFirstBalancerBlock; block <= kLastBalancerBlock; ++block) {
    for (int host = 1; host < 255; ++host) {
      if (auto ip = fmt::format("172.18.{}.{}", block, host); !taken.contains(ip)) return ip;
    }
  }
  return "";
}

class LoadBalancers final : public PlanController {
 public:
  explicit LoadBalancers(const ControllerContext& context)
      : PlanController(context, {.queue = "service",
                                 .event_source = "service-controller",
                                 .workers = context.options.concurrent_service_syncs,
                                 .is_add_on = true}) {
    services_.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      if (after && after->status.loadBalancer.ingress.empty()) return;
      assign(client::key_of(after ? *after : *before), after ? after->status.loadBalancer.ingress[0].ip : "");
      for (const auto& key : std::exchange(refused_, {})) queue_.add(key, revision);
    });
  }

 private:
  void assign(const std::string& key, const std::string& ip) {
    if (const auto before = addresses_.extract(key)) taken_.erase(taken_.find(before.mapped()));
    if (!ip.empty()) taken_.insert(addresses_[key] = ip);
  }

  Effects plan(const std::string& key) override {
    const auto service = services_.find(key);
    if (!service || !needs_address(*service)) return {};
    // The address is taken from now on, whether the informer has seen the write or not.
    if (!addresses_.contains(key)) assign(key, choose_balancer_address(*service, taken_));
    const auto about = reference_to(api::kServices, service->metadata);
    if (!addresses_.contains(key)) {
      refused_.insert(key);
      return Effects().warning(about, "SyncLoadBalancerFailed",
                               "Error syncing load balancer: the address is not available");
    }
    return publish_address(api::kServices, *service, addresses_[key])
        .normal(about, "EnsuringLoadBalancer", "Ensuring load balancer")
        .normal(about, "EnsuredLoadBalancer", "Ensured load balancer");
  }

  client::Informer<Balanced>& services_ = control(informers_.of<Balanced>(api::kServices, "spec.type=LoadBalancer"));
  api::StringMap addresses_;  // by Service
  std::multiset<std::string> taken_{std::string(api::kIngressAddress)};
  std::set<std::string> refused_;  // Services that wait for an address to become free
};

}  // namespace

std::unique_ptr<Controller> make_load_balancers(ControllerContext context) {
  return std::make_unique<LoadBalancers>(context);
}

std::unique_ptr<Controller> make_ingress_addresses(ControllerContext context) {
  const auto plan = [](const Balanced& ingress, WallTime) {
    return needs_address(ingress) ? publish_address(api::kIngresses, ingress, api::kIngressAddress) : Effects();
  };
  return plan_each(context, {.queue = "ingress", .is_add_on = true}, context.informers.of<Balanced>(api::kIngresses),
                   plan);
}

}  // namespace kubeloop::controller_manager
