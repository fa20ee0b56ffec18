// Parses the ranges of cluster IPs and node ports, and draws free numbers from such a range.
#include "apiserver/kinds/strategies/services/service_ranges.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/ip_address.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr int kSmallestPrefix = 8, kLargestPrefix = 29;

// Parses a decimal number without sign or leading zeros, not above `most`.
std::optional<std::uint32_t> parse_range_number(std::string_view text, std::uint32_t most) {
  const auto value = parse_number<std::uint32_t>(text);
  if (!value || *value > most || (text.size() > 1 && text[0] == '0')) return std::nullopt;
  return value;
}

}  // namespace

std::optional<std::uint32_t> parse_ipv4(std::string_view text) {
  const auto ip = api::parse_ip(text);
  return ip && ip->is_v4 ? std::optional(ip->v4_number()) : std::nullopt;
}

std::string format_ipv4(std::uint32_t address) {
  return fmt::format("{}.{}.{}.{}", address >> 24, address >> 16 & 0xff, address >> 8 & 0xff, address & 0xff);
}

std::string ServiceRanges::network_text() const {
  return fmt::format("{}/{}", format_ipv4(network), prefix_bits);
}

std::string ServiceRanges::ports_text() const {
  return fmt::format("{}-{}", first_port, last_port);
}

std::string parse_network(std::string_view text, ServiceRanges& ranges) {
  if (text.contains(':')) return "IPv6 and dual-stack Services are not simulated";
  const auto network = api::parse_network(text);
  if (!network) return "an IPv4 network such as 10.96.0.0/12 is needed";
  const std::uint32_t address = network->ip.v4_number();
  const int prefix = network->bits;
  if (prefix < kSmallestPrefix || prefix > kLargestPrefix) return "the prefix must be between /8 and /29";
  if ((address & (0xffffffffu >> prefix)) != 0) return "the address has bits beyond the prefix";
  ranges.network = address;
  ranges.prefix_bits = prefix;
  return "";
}

std::string parse_ports(std::string_view text, ServiceRanges& ranges) {
  constexpr std::uint32_t kLargestPort = 65535;
  auto dash = text.find('-');
  if (dash == std::string_view::npos) return "a range such as 30000-32767 is needed";
  auto first = parse_range_number(text.substr(0, dash), kLargestPort);
  auto last = parse_range_number(text.substr(dash + 1), kLargestPort);
  if (!first || !last || *first == 0) return "a range such as 30000-32767 is needed";
  if (*last < *first) return "the range ends before it begins";
  ranges.first_port = static_cast<int>(*first);
  ranges.last_port = static_cast<int>(*last);
  return "";
}

NumberPool::NumberPool(std::uint32_t first, std::uint32_t last, std::uint32_t reserved)
    : first_(first), last_(last), reserved_(reserved) {}

void NumberPool::take(std::uint32_t number) {
  if (contains(number)) ++taken_[number];
}

void NumberPool::release(std::uint32_t number) {
  auto it = taken_.find(number);
  if (it != taken_.end() && --it->second == 0) taken_.erase(it);
}

std::optional<std::uint32_t> NumberPool::first_gap(std::uint32_t from, std::uint32_t to) const {
  std::uint32_t candidate = from;
  for (auto it = taken_.lower_bound(from); it != taken_.end() && it->first == candidate; ++it) {
    if (candidate == to) return std::nullopt;
    ++candidate;
  }
  return candidate > to ? std::nullopt : std::optional(candidate);
}

std::optional<std::uint32_t> NumberPool::find_free(std::uint32_t low, std::uint32_t high, std::uint32_t start) const {
  auto found = first_gap(start, high);
  if (!found && start > low) found = first_gap(low, start - 1);
  return found;
}

std::optional<std::uint32_t> NumberPool::draw_between(std::uint32_t low, std::uint32_t high, Rng& rng) const {
  if (low > high) return std::nullopt;
  auto start = low + static_cast<std::uint32_t>(rng.below(static_cast<std::uint64_t>(high) - low + 1));
  return find_free(low, high, start);
}

std::optional<std::uint32_t> NumberPool::draw(std::uint32_t first, std::uint32_t last, std::uint32_t reserved,
                                              Rng& rng) const {
  auto found = draw_between(first + reserved, last, rng);
  if (!found && reserved > 0) found = draw_between(first, first + reserved - 1, rng);
  return found;
}

std::uint32_t reserved_share(std::uint64_t size, std::uint32_t step, std::uint32_t most) {
  constexpr std::uint64_t kLeast = 16;
  if (size <= kLeast) return 0;
  return static_cast<std::uint32_t>(std::clamp<std::uint64_t>(size / step, kLeast, most));
}

}  // namespace kubeloop::apiserver
