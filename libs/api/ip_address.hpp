// Parses IP addresses, and checks those in objects: whether a text is a valid address or network (CIDR), and whether an
// address may be that of an endpoint. Pure. Source: IsValidIPForLegacyField, IsValidCIDRForLegacyField and
// ValidateEndpointIP of Kubernetes.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "libs/api/names.hpp"
#include "libs/base/address_text.hpp"

namespace kubeloop::api {

using kubeloop::IpAddress;
using kubeloop::IpNetwork;

// Returns nothing when `text` is not an IPv4 or IPv6 address.
std::optional<IpAddress> parse_ip(std::string_view text);

// Parses a network such as 10.9.8.0/24. Returns nothing when `text` is none.
std::optional<IpNetwork> parse_network(std::string_view text);
// These return the error messages for an invalid text, or none for a valid one. check_cidr() expects a network such as
// 10.9.8.0/24. check_endpoint_ip() also refuses unspecified, loopback and link-local addresses.
Messages check_ip(std::string_view text);
Messages check_cidr(std::string_view text);
Messages check_endpoint_ip(std::string_view text);
// Like check_endpoint_ip(), but a text that is not an IP address gets the message of check_ip().
Messages check_reachable_ip(std::string_view text);

}  // namespace kubeloop::api
