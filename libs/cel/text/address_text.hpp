// Reads and writes IP addresses and networks as Go's net/netip does. Unlike api::parse_ip() it says what is wrong with
// a text, which CEL shows to the user, and it knows zones. Pure.
#pragma once
#include <expected>
#include <string>
#include <string_view>

#include "libs/api/ip_address.hpp"

namespace kubeloop::cel {

// A zone ("%eth0") is accepted and dropped.
std::expected<api::IpAddress, std::string> parse_address(std::string_view text);
std::expected<api::IpNetwork, std::string> parse_prefix(std::string_view text);

// The canonical form of RFC 5952.
std::string address_text(const api::IpAddress& address);
// Such as ::ffff:192.0.2.1.
bool is_mapped_ipv4(const api::IpAddress& address);

}  // namespace kubeloop::cel
