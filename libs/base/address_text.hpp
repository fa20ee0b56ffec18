// IP addresses and networks, read and written as Go's net/netip does, with its errors. libs/api/ip_address.hpp has
// the rules of Kubernetes for them. Pure.
#pragma once
#include <array>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

namespace kubeloop {

struct IpAddress {
  bool is_v4 = false;
  std::array<std::uint8_t, 16> bytes{};  // of an IPv4 address the first four

  [[nodiscard]] std::string_view family() const { return is_v4 ? "IPv4" : "IPv6"; }
  // An IPv4 address as a number, with the first byte as the highest.
  [[nodiscard]] std::uint32_t v4_number() const;
};

// All addresses that have the first `bits` bits of `ip`.
struct IpNetwork {
  IpAddress ip;
  int bits = 0;

  [[nodiscard]] bool contains(const IpAddress& other) const;
};

// A zone ("%eth0") is accepted and dropped.
std::expected<IpAddress, std::string> parse_address(std::string_view text);
std::expected<IpNetwork, std::string> parse_prefix(std::string_view text);

// The canonical form of RFC 5952.
std::string address_text(const IpAddress& address);
// Such as ::ffff:192.0.2.1.
bool is_mapped_ipv4(const IpAddress& address);

}  // namespace kubeloop
