// Compares addresses and networks with their canonical form.
#include "libs/api/rules/ip_forms.hpp"

#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>

#include "libs/api/ip_address.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

std::string canonical_ip(const IpAddress& ip) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  const bool is_short = ip.is_v4 || is_mapped_ipv4(ip);
  inet_ntop(is_short ? AF_INET : AF_INET6, &ip.bytes[is_mapped_ipv4(ip) ? 12 : 0], text.data(), text.size());
  return text.data();
}

IpAddress first_address(const IpNetwork& network) {
  IpAddress first = network.ip;
  for (auto bit = static_cast<std::size_t>(network.bits); bit < first.bytes.size() * 8; ++bit) {
    first.bytes[bit / 8] &= static_cast<std::uint8_t>(~(0x80U >> (bit % 8)));
  }
  return first;
}

std::string canonical_cidr(const IpNetwork& network) {
  const IpAddress first = first_address(network);
  return fmt::format("{}/{}", canonical_ip(first), network.bits - (is_mapped_ipv4(first) ? 96 : 0));
}

}  // namespace

std::string without_leading_zeros(std::string_view text) {
  if (text.contains(':')) return std::string(text);
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool begins_number = out.empty() || !is_digit(out.back());
    const bool is_leading_zero = text[i] == '0' && begins_number && i + 1 < text.size() && is_digit(text[i + 1]);
    if (!is_leading_zero) out += text[i];
  }
  return out;
}

Messages check_unambiguous_ip(std::string_view text) {
  const auto plain = without_leading_zeros(text);
  const auto ip = parse_ip(plain);
  if (!ip) return {};
  if (plain != text) return {"must not have leading 0s"};
  if (is_mapped_ipv4(*ip)) return {"must not be an IPv4-mapped IPv6 address"};
  return {};
}

Messages check_unambiguous_cidr(std::string_view text) {
  const auto plain = without_leading_zeros(text);
  const auto network = parse_network(plain);
  if (!network) return {};
  const bool has_padded_length = text.contains("/0") && !text.ends_with("/0");
  if (plain != text || has_padded_length) return {"must not have leading 0s in IP or prefix length"};
  if (is_mapped_ipv4(network->ip)) return {"must not have an IPv4-mapped IPv6 address"};
  if (first_address(*network).bytes != network->ip.bytes) return {"must not have bits set beyond the prefix length"};
  return {};
}

Messages check_canonical_ip(std::string_view text) {
  if (auto messages = check_unambiguous_ip(text); !messages.empty()) return messages;
  const auto ip = parse_ip(text);
  if (!ip) return check_ip(text);
  if (canonical_ip(*ip) != text) return {fmt::format("must be in canonical form (\"{}\")", canonical_ip(*ip))};
  return {};
}

Messages check_canonical_cidr(std::string_view text) {
  if (auto messages = check_unambiguous_cidr(text); !messages.empty()) return messages;
  const auto network = parse_network(text);
  if (!network) return check_cidr(text);
  const auto canonical = canonical_cidr(*network);
  if (canonical != text) return {fmt::format("must be in canonical form (\"{}\")", canonical)};
  return {};
}

namespace {

constexpr std::string_view kInvalidLater = "will be considered invalid in a future Kubernetes release";
constexpr std::string_view kInvalidNow = "is invalid";

Messages ip_warnings(std::string_view text, std::string_view verdict) {
  const auto ip = parse_ip(without_leading_zeros(text));
  if (!ip || canonical_ip(*ip) == text) return {};
  if (ip->is_v4 || is_mapped_ipv4(*ip)) {
    return {fmt::format(R"(non-standard IP address "{}" {}: use "{}")", text, verdict, canonical_ip(*ip))};
  }
  return {fmt::format(R"(IPv6 address "{}" should be in RFC 5952 canonical format ("{}"))", text, canonical_ip(*ip))};
}

Messages cidr_warnings(std::string_view text, std::string_view verdict) {
  const auto plain = without_leading_zeros(text);
  const auto network = parse_network(plain);
  if (!network) return {};
  const auto canonical = canonical_cidr(*network);
  Messages out;
  if (first_address(*network).bytes != network->ip.bytes) {
    out.push_back(fmt::format(R"(CIDR value "{}" is ambiguous in this context (should be "{}" or "{}/{}"?))", text,
                              canonical, canonical_ip(network->ip), network->ip.is_v4 ? 32 : 128));
  }
  if (plain != text || is_mapped_ipv4(network->ip)) {
    out.push_back(fmt::format(R"(non-standard CIDR value "{}" {}: use "{}")", text, verdict, canonical));
  }
  if (out.empty() && canonical != text) {
    out.push_back(
        fmt::format(R"(IPv6 CIDR value "{}" should be in RFC 5952 canonical format ("{}"))", text, canonical));
  }
  return out;
}

}  // namespace

Messages warn_of_ip(std::string_view text) {
  return ip_warnings(text, kInvalidLater);
}

Messages warn_of_cidr(std::string_view text) {
  return cidr_warnings(text, kInvalidLater);
}

Messages warn_strictly_of_ip(std::string_view text) {
  return ip_warnings(text, kInvalidNow);
}

Messages warn_strictly_of_cidr(std::string_view text) {
  return cidr_warnings(text, kInvalidNow);
}

}  // namespace kubeloop::api
