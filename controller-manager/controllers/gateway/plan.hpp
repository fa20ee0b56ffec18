// Decides what the built-in controller of the Gateway API writes: the Service behind which a Gateway listens, and the
// status of GatewayClasses, Gateways and HTTPRoutes. Pure.
#pragma once
#include "controller-manager/framework/effects.hpp"
#include "libs/api/gateway_rules.hpp"

namespace kubeloop::controller_manager {

// With the value "none" on a GatewayClass, that class is left to another controller.
inline constexpr const char* kGatewayControllerAnnotation = "kubeloop.dev/controller";

struct GatewayWorld {
  api::GatewayObjects objects;
  const api::GatewayObjects::ByKey<api::GatewayClass>& classes;
  WallTime now;

  // The controllerName under which the Gateway is served; "" if it is not.
  std::string controller_of(const api::Gateway& gateway) const;
};

Effects plan_gateway_class(const GatewayWorld& world, const api::GatewayClass& gateway_class);
Effects plan_gateway(const GatewayWorld& world, const api::Gateway& gateway);
Effects plan_http_route(const GatewayWorld& world, const api::HttpRoute& route);

// The write that brings the Gateway's Service in line with its listeners, if one is needed (service_plan.cpp).
Effects plan_gateway_service(const GatewayWorld& world, const api::Gateway& gateway);
// "shop-nginx" for the Gateway shop of the class nginx.
std::string gateway_service_name(const api::Gateway& gateway);

}  // namespace kubeloop::controller_manager
