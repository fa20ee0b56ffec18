// Kubernetes' libraries of IP addresses and networks (CIDR).
#include <fmt/format.h>

#include "libs/api/field_error.hpp"
#include "libs/base/address_text.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/values/comparison.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::string_view kIpType = "net.IP";
constexpr std::string_view kCidrType = "net.CIDR";

bool is_same_address(const IpAddress& a, const IpAddress& b) {
  return a.is_v4 == b.is_v4 && a.bytes == b.bytes;
}

struct IpValue final : Opaque {
  explicit IpValue(IpAddress value) : ip(value) {}
  std::string_view type_name() const override { return kIpType; }
  bool equals(const Opaque& other) const override { return is_same_address(ip, static_cast<const IpValue&>(other).ip); }
  std::uint64_t cost_size() const override { return ip.is_v4 ? 4 : 16; }

  IpAddress ip;
};

struct CidrValue final : Opaque {
  explicit CidrValue(IpNetwork value) : network(value) {}
  std::string_view type_name() const override { return kCidrType; }
  bool equals(const Opaque& other) const override {
    const IpNetwork& theirs = static_cast<const CidrValue&>(other).network;
    return network.bits == theirs.bits && is_same_address(network.ip, theirs.ip);
  }
  std::uint64_t cost_size() const override { return static_cast<std::uint64_t>(network.bits + 7) / 8; }

  IpNetwork network;
};

const IpAddress& ip_in(const Value& value) {
  return value.as<IpValue>()->ip;
}

const IpNetwork& network_in(const Value& value) {
  return value.as<CidrValue>()->network;
}

std::string mapped_address_error(std::string_view text) {
  return fmt::format("IPv4-mapped IPv6 address {} is not allowed", api::go_quoted(text));
}

// Takes a string, or an address as it is.
Value to_ip(const Value& value) {
  if (!value.is(Kind::kString)) return value;
  const std::string_view text = value.as_string();
  const auto ip = parse_address(text);
  if (!ip) {
    return Value::error(
        fmt::format("IP Address {} parse error during conversion from string: {}", api::go_quoted(text), ip.error()));
  }
  if (text.contains('%')) {
    return Value::error(fmt::format("IP address {} with zone value is not allowed", api::go_quoted(text)));
  }
  return is_mapped_ipv4(*ip) ? Value::error(mapped_address_error(text)) : Value::opaque<IpValue>(*ip);
}

Value to_cidr(const Value& value) {
  if (!value.is(Kind::kString)) return value;
  constexpr std::string_view kFault = "network address parse error during conversion from string: ";
  const auto network = parse_prefix(value.as_string());
  if (!network) return Value::error(fmt::format("{0}{0}{1}", kFault, network.error()));
  if (is_mapped_ipv4(network->ip)) return Value::error(std::string(kFault) + mapped_address_error(value.as_string()));
  return Value::opaque<CidrValue>(*network);
}

// Whether the address is in one of two networks.
bool is_within(const Value& ip, std::string_view v4, std::string_view v6) {
  return parse_prefix(ip_in(ip).is_v4 ? v4 : v6).value().contains(ip_in(ip));
}

Value is_unspecified_ip(const Call& call) {
  return Value::boolean(is_within(call[0], "0.0.0.0/32", "::/128"));
}

Value is_loopback_ip(const Call& call) {
  return Value::boolean(is_within(call[0], "127.0.0.0/8", "::1/128"));
}

Value is_link_local_unicast_ip(const Call& call) {
  return Value::boolean(is_within(call[0], "169.254.0.0/16", "fe80::/10"));
}

// In IPv6 the flags between prefix and scope do not count.
Value is_link_local_multicast_ip(const Call& call) {
  const IpAddress& ip = ip_in(call[0]);
  return Value::boolean(is_within(call[0], "224.0.0.0/24", "ff00::/8") && (ip.is_v4 || (ip.bytes[1] & 0x0f) == 2));
}

Value is_global_unicast_ip(const Call& call) {
  const bool is_for_many =
      is_within(call[0], "224.0.0.0/4", "ff00::/8") || is_within(call[0], "255.255.255.255/32", "ff00::/8");
  const bool is_local =
      is_unspecified_ip(call).is_true() || is_loopback_ip(call).is_true() || is_link_local_unicast_ip(call).is_true();
  return Value::boolean(!is_for_many && !is_local);
}

Value is_canonical_ip(const Call& call) {
  const Value ip = to_ip(call[0]);
  return ip.is_error() ? ip : Value::boolean(address_text(ip_in(ip)) == call[0].as_string());
}

Value contains_ip(const Call& call) {
  const Value ip = to_ip(call[1]);
  // Unlike containsCIDR(), it does not pass on why a text is wrong.
  return ip.is_error() ? no_such_overload() : Value::boolean(network_in(call[0]).contains(ip_in(ip)));
}

Value contains_cidr(const Call& call) {
  Value other = to_cidr(call[1]);
  if (other.is_error()) return other;
  const IpNetwork& network = network_in(call[0]);
  return Value::boolean(network.bits <= network_in(other).bits && network.contains(network_in(other).ip));
}

Value masked_cidr(const Call& call) {
  IpNetwork network = network_in(call[0]);
  for (auto bit = static_cast<std::size_t>(network.bits); bit < 8 * network.ip.bytes.size(); ++bit) {
    network.ip.bytes[bit / 8] &= static_cast<std::uint8_t>(~(0x80 >> bit % 8));
  }
  return Value::opaque<CidrValue>(network);
}

Value cidr_text(const Call& call) {
  return Value::string(fmt::format("{}/{}", address_text(network_in(call[0]).ip), network_in(call[0]).bits));
}

// Comparing two addresses; for networks also masking one; for a string also parsing it.
template <bool kIsNetwork, bool kIsString>
constexpr Costs kContainmentCosts{[](Estimates arguments) {
                                    constexpr Range kBytes{4, 16};
                                    Range cost = (kBytes + kBytes).scaled(kCharacterCost);
                                    if (kIsNetwork) cost = cost + kBytes.scaled(kCharacterCost) + exactly(1);
                                    if (kIsString) cost = cost + arguments[1].size.scaled(kCharacterCost);
                                    return CallEstimate{cost};
                                  },
                                  [](const Call& call, const Value&) {
                                    std::uint64_t cost = reading_cost(2 * cost_size(call[0]));
                                    if (kIsNetwork) cost += reading_cost(cost_size(call[0])) + 1;
                                    if (kIsString) cost += reading_cost(cost_size(call[1]));
                                    return cost;
                                  }};

constexpr Costs kCanonicalCosts{
    [](Estimates arguments) { return CallEstimate{arguments[0].size.scaled(2 * kCharacterCost)}; },
    count_reading_twice};

}  // namespace

void declare_addresses(Library& library) {
  const TypePtr ip = opaque_type(std::string(kIpType));
  const TypePtr cidr = opaque_type(std::string(kCidrType));
  const TypePtr text = string_type();
  const TypePtr& boolean = bool_type();
  const auto is_ip = [](const Call& call) { return Value::boolean(!to_ip(call[0]).is_error()); };
  const auto is_cidr = [](const Call& call) { return Value::boolean(!to_cidr(call[0]).is_error()); };
  library.function("ip", {text}, ip, [](const Call& call) { return to_ip(call[0]); }, kReadingCosts);
  library.function("isIP", {text}, boolean, is_ip, kReadingCosts);
  library.function("ip.isCanonical", {text}, boolean, is_canonical_ip, kCanonicalCosts);
  library.function("string", {ip}, text, [](const Call& call) { return Value::string(address_text(ip_in(call[0]))); });
  library.member("family", {ip}, int_type(),
                 [](const Call& call) { return Value::integer(ip_in(call[0]).is_v4 ? 4 : 6); });
  library.member("isUnspecified", {ip}, boolean, is_unspecified_ip);
  library.member("isLoopback", {ip}, boolean, is_loopback_ip);
  library.member("isLinkLocalMulticast", {ip}, boolean, is_link_local_multicast_ip);
  library.member("isLinkLocalUnicast", {ip}, boolean, is_link_local_unicast_ip);
  library.member("isGlobalUnicast", {ip}, boolean, is_global_unicast_ip);

  library.function("cidr", {text}, cidr, [](const Call& call) { return to_cidr(call[0]); }, kReadingCosts);
  library.function("isCIDR", {text}, boolean, is_cidr, kReadingCosts);
  library.function("string", {cidr}, text, cidr_text);
  library.member("containsIP", {cidr, text}, boolean, contains_ip, kContainmentCosts<false, true>);
  library.member("containsIP", {cidr, ip}, boolean, contains_ip, kContainmentCosts<false, false>);
  library.member("containsCIDR", {cidr, text}, boolean, contains_cidr, kContainmentCosts<true, true>);
  library.member("containsCIDR", {cidr, cidr}, boolean, contains_cidr, kContainmentCosts<true, false>);
  library.member("ip", {cidr}, ip, [](const Call& call) { return Value::opaque<IpValue>(network_in(call[0]).ip); });
  library.member("prefixLength", {cidr}, int_type(),
                 [](const Call& call) { return Value::integer(network_in(call[0]).bits); });
  library.member("masked", {cidr}, cidr, masked_cidr);
}

}  // namespace kubeloop::cel
