// Parses IP addresses and networks, and refuses unspecified, loopback and link-local addresses for endpoints.
#include "libs/api/ip_address.hpp"

#include <arpa/inet.h>

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

bool is_unspecified(const IpAddress& ip) {
  return std::ranges::all_of(ip.bytes, [](std::uint8_t byte) { return byte == 0; });
}

bool is_loopback(const IpAddress& ip) {
  if (ip.is_v4) return ip.bytes[0] == 127;
  return ip.bytes[15] == 1 && std::all_of(ip.bytes.begin(), ip.bytes.end() - 1, [](std::uint8_t b) { return b == 0; });
}

bool is_link_local(const IpAddress& ip) {
  if (ip.is_v4) return ip.bytes[0] == 169 && ip.bytes[1] == 254;
  return ip.bytes[0] == 0xfe && (ip.bytes[1] & 0xc0) == 0x80;
}

bool is_link_local_multicast(const IpAddress& ip) {
  if (ip.is_v4) return ip.bytes[0] == 224 && ip.bytes[1] == 0 && ip.bytes[2] == 0;
  return ip.bytes[0] == 0xff && (ip.bytes[1] & 0x0f) == 0x02;
}

}  // namespace

std::optional<IpAddress> parse_ip(std::string_view text) {
  if (text.contains('\0')) return std::nullopt;  // inet_pton() would stop there
  IpAddress out;
  const std::string terminated(text);
  if (inet_pton(AF_INET, terminated.c_str(), out.bytes.data()) == 1) {
    out.is_v4 = true;
    return out;
  }
  if (inet_pton(AF_INET6, terminated.c_str(), out.bytes.data()) == 1) return out;
  return std::nullopt;
}

Messages check_ip(std::string_view text) {
  if (parse_ip(text)) return {};
  return {"must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"};
}

std::optional<IpNetwork> parse_network(std::string_view text) {
  const auto slash = text.find('/');
  auto ip = parse_ip(text.substr(0, slash));
  if (slash == std::string_view::npos || !ip) return std::nullopt;
  const auto bits = parse_number<std::uint8_t>(text.substr(slash + 1));
  if (!bits || *bits > (ip->is_v4 ? 32 : 128)) return std::nullopt;
  return IpNetwork{*ip, *bits};
}

Messages check_cidr(std::string_view text) {
  if (parse_network(text)) return {};
  return {"must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"};
}

Messages check_endpoint_ip(std::string_view text) {
  auto ip = parse_ip(text);
  if (!ip) return {"must be a valid IP address"};
  Messages messages;
  if (is_unspecified(*ip)) messages.push_back("may not be unspecified (" + std::string(text) + ")");
  if (is_loopback(*ip)) messages.emplace_back("may not be in the loopback range (127.0.0.0/8, ::1/128)");
  if (is_link_local(*ip)) messages.emplace_back("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
  if (is_link_local_multicast(*ip)) {
    messages.emplace_back("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
  }
  return messages;
}

Messages check_reachable_ip(std::string_view text) {
  return parse_ip(text) ? check_endpoint_ip(text) : check_ip(text);
}

}  // namespace kubeloop::api
