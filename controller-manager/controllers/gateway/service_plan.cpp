// Gives a Gateway a Service of type LoadBalancer, and so an address and node ports. The Service has no selector: the
// simulated network knows it by its label and owner.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "controller-manager/controllers/gateway/plan.hpp"
#include "controller-manager/framework/references.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr std::size_t kMaxLabelBytes = 63;

std::string wanted_gateway_address(const api::Gateway& gateway) {
  const auto found = std::ranges::find(gateway.spec.addresses, "IPAddress", &api::GatewayAddress::type);
  return found == gateway.spec.addresses.end() ? "" : found->value;
}

nlohmann::json gateway_service_ports(const std::set<std::int64_t>& numbers) {
  auto ports = nlohmann::json::array();
  for (const auto number : numbers) ports.push_back({{"name", fmt::format("port-{}", number)}, {"port", number}});
  return ports;
}

Effects create_gateway_service(const api::Gateway& gateway, const std::set<std::int64_t>& ports) {
  api::StringMap labels{{api::kGatewayServiceLabel, "true"}};
  if (gateway.metadata.name.size() <= kMaxLabelBytes) labels[api::kGatewayNameLabel] = gateway.metadata.name;
  const auto owners = nlohmann::json::array({controller_reference(api::kGateways, gateway.metadata)});
  Fields fields{{"metadata.labels", labels},
                {"metadata.ownerReferences", owners},
                {"spec.type", "LoadBalancer"},
                {"spec.ports", gateway_service_ports(ports)}};
  if (const auto address = wanted_gateway_address(gateway); !address.empty())
    fields.push_back({"spec.loadBalancerIP", address});
  return Effects()
      .create(api::kServices, gateway.metadata.namespace_, gateway_service_name(gateway), fields)
      .because(Reason("gateway-listens"))
      .or_warn(reference_to(api::kGateways, gateway.metadata), "FailedCreate", "Error creating the Service: ");
}

}  // namespace

std::string gateway_service_name(const api::Gateway& gateway) {
  const auto plain = gateway.metadata.name + "-" + gateway.spec.gatewayClassName;
  auto name = is_digit(plain[0]) ? "gateway-" + plain : plain;
  std::ranges::replace(name, '.', '-');
  if (name == plain && name.size() <= kMaxLabelBytes) return name;
  return fmt::format("{}-{:05}", name.substr(0, kMaxLabelBytes - 6), Rng(0).fork(plain).below(100'000));
}

Effects plan_gateway_service(const GatewayWorld& world, const api::Gateway& gateway) {
  std::set<std::int64_t> wanted, present;
  for (const auto& listener : gateway.spec.listeners) {
    if (api::is_web_listener(listener) && !world.controller_of(gateway).empty()) wanted.insert(listener.port);
  }
  const auto* service = api::service_of_gateway(world.objects, gateway);
  if (!service) {
    const auto key = gateway.metadata.namespace_ + "/" + gateway_service_name(gateway);
    if (wanted.empty() || !gateway.metadata.deletionTimestamp.empty() || world.objects.services.contains(key))
      return {};
    return create_gateway_service(gateway, wanted);
  }
  // A load balancer never changes its address.
  const auto address = wanted_gateway_address(gateway);
  const auto& given = service->status.loadBalancer.ingress;
  const bool has_other_address =
      service->spec.loadBalancerIP != address && (given.empty() || (!address.empty() && given[0].ip != address));
  if (wanted.empty() || has_other_address)
    return Effects()
        .remove(api::kServices, service->metadata)
        .because(Reason(wanted.empty() ? "gateway-without-listener" : "gateway-moves"));
  for (const auto& port : service->spec.ports) present.insert(port.port);
  if (present == wanted) return {};
  return Effects().patch(api::kServices, service->metadata, {{"spec.ports", gateway_service_ports(wanted)}});
}

}  // namespace kubeloop::controller_manager
