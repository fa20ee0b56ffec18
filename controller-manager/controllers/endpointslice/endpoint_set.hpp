// Computes the endpoints that a service should have from its pods, grouped by the ports they offer. Pure. Source:
// podToEndpoint and EndpointSet in k8s.io/endpointslice.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "controller-manager/framework/service_endpoints.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/api/views/service.hpp"

namespace kubeloop::controller_manager {

// The ports that the pod offers for the service, in Kubernetes' order. A port whose name no container has is left out;
// a headless service may have none. Source: getEndpointPorts in k8s.io/endpointslice.
std::vector<api::EndpointPort> ports_for(const api::Service& service, const api::Pod& pod);

// Equal for equal sets of ports, regardless of their order.
std::string port_set_key(std::vector<api::EndpointPort> ports);

// Sorts by a hash of the printed ports, as Kubernetes does (NewPortMapKey in k8s.io/endpointslice): the order is
// arbitrary but visible to users.
void sort_ports(std::vector<api::EndpointPort>& ports);

// Identifies an endpoint: two endpoints with equal keys are versions of the same one.
using EndpointKey = std::string;
EndpointKey key_of_endpoint(const api::Endpoint& endpoint);
// Compares all fields that are written but are not part of the key.
bool is_same_beyond_key(const api::Endpoint& a, const api::Endpoint& b);

struct EndpointGroup {
  std::vector<api::EndpointPort> ports;
  std::map<EndpointKey, api::Endpoint> endpoints;
};

struct EndpointSet {
  std::map<std::string, EndpointGroup> groups;  // by port_set_key
  std::vector<std::string> problems;            // pods left out because their node is unknown: retry later
};

// `address_type` is "IPv4" or "IPv6".
EndpointSet wanted_endpoints(const api::Service& service, const std::vector<PodPtr>& pods,
                             const std::map<std::string, std::shared_ptr<const api::Node>>& nodes,
                             const std::string& address_type);

// The address types for which the service needs slices, IPv4 first.
std::vector<std::string> address_types(const api::Service& service);

}  // namespace kubeloop::controller_manager
