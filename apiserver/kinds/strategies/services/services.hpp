// The parts of the strategy of Services: questions about a spec, allocation of addresses, and validation. The functions
// that the schema's rules call are declared in rule_functions.hpp.
#pragma once
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "apiserver/kinds/strategies/services/service_addresses.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

// Annotations of a Service: the second has replaced the first.
inline constexpr const char* kTopologyHints = "service.kubernetes.io/topology-aware-hints";
inline constexpr const char* kTopologyMode = "service.kubernetes.io/topology-mode";

// Questions about the spec of a Service, asked by its defaults, allocation and validation. Pure. Source: Kubernetes'
// api/service and the strategy of services.

namespace service_form {

std::string type(const Json& spec);
// True for ClusterIP, NodePort and LoadBalancer, including headless services, whose cluster IP is "None".
bool needs_cluster_ip(const Json& spec);
// True for NodePort and LoadBalancer.
bool may_have_node_ports(const Json& spec);
// True for NodePort, and for LoadBalancer unless allocateLoadBalancerNodePorts is false.
bool needs_node_ports(const Json& spec);
// True for LoadBalancer with externalTrafficPolicy Local.
bool needs_health_check_port(const Json& spec);
// True for NodePort, LoadBalancer, and ClusterIP with externalIPs.
bool is_reached_from_outside(const Json& spec);
// Whether clusterIPs is ["None"].
bool is_headless(const Json& spec);

// The strings of a list; none when it is absent.
std::vector<std::string> texts(const Json& list);
// The ports; an empty list when there are none.
const Json& ports(const Json& spec);
bool is_same(const Json& a, const Json& b, const char* name);

}  // namespace service_form

// Allocates the addresses of a Service: IP families, cluster IPs, node ports and the port for health checks. Runs
// before the object is prepared and validated, also in a dry run. Takes addresses only through the reservation. Source:
// Kubernetes' core/service storage (beginCreate, beginUpdate, allocateCreate, allocateUpdate).

// Sets the addresses in `object`; `old` is null on creation. 422 when a requested address is not available, 500 when no
// free one is left.
Result<void> allocate_service_addresses(Json& object, const Json* old, AddressReservation& reservation);

// Copies the allocated addresses that an update leaves out from the old spec, so that a manifest without addresses can
// be applied again. Then makes clusterIP and clusterIPs agree. `old` is null on creation.
void keep_allocated_addresses(Json& spec, const Json* old);

// Sets missing ipFamilyPolicy and ipFamilies, except for services of type ExternalName.
FieldErrors fill_ip_families(Json& spec, const Json* old);

// Validates clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy.
void validate_service_cluster_ips(const Json& spec, FieldErrors& errors);

}  // namespace kubeloop::apiserver
