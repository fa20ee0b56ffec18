// Turns what libs/api/gateway_rules.hpp finds into conditions, and writes a status only if it differs.
#include "controller-manager/controllers/gateway/plan.hpp"

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::controller_manager {
namespace {

using nlohmann::json;

// Served even without a GatewayClass, like the class of Ingresses with this name.
constexpr const char* kUsualGatewayClass = "nginx";
constexpr const char* kUsualGatewayController = "gateway.nginx.org/nginx-gateway-controller";

bool is_served_class(const api::GatewayClass& one) {
  return entry_of(one.metadata.annotations, kGatewayControllerAnnotation) != "none";
}

json parsed_status(const api::RawJson& status) {
  return json::parse(status.text.str(), nullptr, false);
}

// The entry of a list that has this value in that field; else null.
json entry_with(const json& list, const char* field, const json& value) {
  for (const auto& entry : list) {
    if (api::member_of(entry, field) == value) return entry;
  }
  return nullptr;
}

// Sets conditions among those that `before` has. One keeps its time for as long as its status stays.
class GatewayConditions {
 public:
  GatewayConditions(const json& before, const api::ObjectMeta& object, WallTime now)
      : list_(api::member_of(before, "conditions")), generation_(object.generation), now_(api::format_time(now)) {
    if (!list_.is_array()) list_ = json::array();
  }

  GatewayConditions& set(const std::string& type, bool holds, const std::string& reason, const std::string& message) {
    const auto found =
        std::ranges::find_if(list_, [&](const json& one) { return api::member_of(one, "type") == type; });
    json& condition = found == list_.end() ? list_.emplace_back() : *found;
    const json status = holds ? "True" : "False";
    const json since = api::member_of(condition, "status") == status ? condition["lastTransitionTime"] : json(now_);
    condition = {{"type", type},
                 {"status", status},
                 {"reason", reason},
                 {"message", message},
                 {"lastTransitionTime", since},
                 {"observedGeneration", generation_}};
    return *this;
  }
  // It holds unless there is a problem.
  GatewayConditions& set(const std::string& type, const api::GatewayProblem& problem) {
    return set(type, !problem, problem ? problem.reason : type, problem.message);
  }
  const json& list() const { return list_; }

 private:
  json list_;
  std::int64_t generation_;
  std::string now_;
};

Effects write_status(const api::Resource& kind, const api::ObjectMeta& object, const json& before, const json& status) {
  for (const auto& [name, value] : status.items()) {
    const json& old = api::member_of(before, name);
    if (old != value && !(old.empty() && value.empty()))
      return Effects().patch(kind, object, {{"status", status}}, "status");
  }
  return {};
}

json listener_status(const GatewayWorld& world, const api::Gateway& gateway, const api::GatewayListener& listener,
                     const api::ListenerProblems& problems, const json& before) {
  const auto& [refusal, conflict, certificate, kinds] = problems;
  GatewayConditions conditions(entry_with(api::member_of(before, "listeners"), "name", listener.name), gateway.metadata,
                               world.now);
  conditions.set("Accepted", refusal ? refusal : conflict)
      .set("Programmed", {problems.obstacle() ? "Invalid" : "", problems.obstacle().message})
      .set("ResolvedRefs", certificate ? certificate : kinds)
      .set("Conflicted", static_cast<bool>(conflict), conflict ? conflict.reason : "NoConflicts", conflict.message);
  auto supported = json::array();
  if (api::takes_http_routes(listener)) supported.push_back({{"group", api::kGatewayGroup}, {"kind", "HTTPRoute"}});
  return {{"name", listener.name},
          {"attachedRoutes", api::routes_of_listener(world.objects, gateway, listener).size()},
          {"supportedKinds", supported},
          {"conditions", conditions.list()}};
}

api::GatewayProblem route_references(const GatewayWorld& world, const api::HttpRoute& route) {
  api::GatewayProblem first;
  auto check_filters = [&](const std::vector<api::HttpFilter>& filters) {
    for (const auto& filter : filters) {
      if (!first && !api::is_simulated_filter(filter))
        first = {"InvalidKind", "the filter " + filter.type + " is not simulated"};
      if (!first && filter.type == "RequestMirror")
        first = api::check_backend(world.objects, route, filter.requestMirror.backendRef);
    }
  };
  for (const auto& rule : route.spec.rules) {
    for (const auto& backend : rule.backendRefs) {
      if (!first) first = api::check_backend(world.objects, route, backend.reference());
      check_filters(backend.filters);
    }
    check_filters(rule.filters);
  }
  return first;
}

json parent_reference(const api::ParentReference& parent) {
  json reference{{"group", parent.group}, {"kind", parent.kind}, {"name", parent.name}};
  if (!parent.namespace_.empty()) reference["namespace"] = parent.namespace_;
  if (!parent.sectionName.empty()) reference["sectionName"] = parent.sectionName;
  if (parent.port != 0) reference["port"] = parent.port;
  return reference;
}

bool is_own_controller(const GatewayWorld& world, const json& name) {
  for (const auto& [key, one] : world.classes) {
    if (name == one->spec.controllerName) return is_served_class(*one);
  }
  return name == kUsualGatewayController;
}

}  // namespace

std::string GatewayWorld::controller_of(const api::Gateway& gateway) const {
  const auto* found = api::GatewayObjects::find(classes, gateway.spec.gatewayClassName);
  if (found) return is_served_class(*found) ? found->spec.controllerName : "";
  return gateway.spec.gatewayClassName == kUsualGatewayClass ? kUsualGatewayController : "";
}

Effects plan_gateway_class(const GatewayWorld& world, const api::GatewayClass& gateway_class) {
  if (!is_served_class(gateway_class)) return {};
  const auto before = parsed_status(gateway_class.status);
  GatewayConditions conditions(before, gateway_class.metadata, world.now);
  conditions.set("Accepted", true, "Accepted", "kubeloop's built-in controller serves this class");
  return write_status(api::kGatewayClasses, gateway_class.metadata, before, {{"conditions", conditions.list()}});
}

Effects plan_gateway(const GatewayWorld& world, const api::Gateway& gateway) {
  const auto before = parsed_status(gateway.status);
  GatewayConditions conditions(before, gateway.metadata, world.now);
  const auto* service = api::service_of_gateway(world.objects, gateway);
  auto addresses = json::array(), listeners = json::array();
  if (world.controller_of(gateway).empty()) {
    if (!service) return {};
    const api::GatewayProblem orphaned{"Pending", "no controller serves the class " + gateway.spec.gatewayClassName};
    conditions.set("Accepted", orphaned).set("Programmed", orphaned);
  } else {
    std::size_t working = 0;
    for (const auto& listener : gateway.spec.listeners) {
      const auto problems = api::check_listener(world.objects, gateway, listener);
      if (!problems.obstacle()) ++working;
      listeners.push_back(listener_status(world, gateway, listener, problems, before));
    }
    if (service && !service->status.loadBalancer.ingress.empty())
      addresses.push_back({{"type", "IPAddress"}, {"value", service->status.loadBalancer.ingress[0].ip}});
    const bool is_whole = working == listeners.size() && working > 0;
    conditions.set("Accepted", working > 0, is_whole ? "Accepted" : "ListenersNotValid",
                   is_whole ? "" : "status.listeners says what is wrong");
    api::GatewayProblem idle;
    if (addresses.empty()) idle = {"AddressNotAssigned", "Service " + gateway_service_name(gateway) + " gives it none"};
    if (working == 0) idle = {"Invalid", "none of its listeners works"};
    conditions.set("Programmed", idle);
  }
  const json status{{"addresses", addresses}, {"listeners", listeners}, {"conditions", conditions.list()}};
  auto written = write_status(api::kGateways, gateway.metadata, before, status);
  // Its Service is the only sign that a Gateway was served, and so goes last.
  if (world.controller_of(gateway).empty() && !written.writes.empty()) return written;
  auto effects = plan_gateway_service(world, gateway);
  if (!written.writes.empty()) effects.append(written.writes[0][0]);
  return effects;
}

Effects plan_http_route(const GatewayWorld& world, const api::HttpRoute& route) {
  const auto before = parsed_status(route.status);
  auto parents = json::array(), own_before = json::array();
  for (const auto& entry : api::member_of(before, "parents")) {
    (is_own_controller(world, api::member_of(entry, "controllerName")) ? own_before : parents).push_back(entry);
  }
  for (const auto& parent : route.spec.parentRefs) {
    const auto* gateway = api::parent_gateway(world.objects, route, parent);
    const auto controller = gateway ? world.controller_of(*gateway) : "";
    if (controller.empty()) continue;
    const auto reference = parent_reference(parent);
    GatewayConditions conditions(entry_with(own_before, "parentRef", reference), route.metadata, world.now);
    conditions.set("Accepted", api::attach_route(world.objects, route, parent, *gateway).problem)
        .set("ResolvedRefs", route_references(world, route));
    parents.push_back({{"parentRef", reference}, {"controllerName", controller}, {"conditions", conditions.list()}});
  }
  return write_status(api::kHttpRoutes, route.metadata, before, {{"parents", parents}});
}

}  // namespace kubeloop::controller_manager
