// Parses the cluster's pod network and allocates subnets of it.
#include "controller-manager/controllers/node-ipam/plan.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/ip_address.hpp"
#include "libs/api/rules/ip_forms.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr int kMostBits = 16;  // 65,536 ranges

std::uint64_t subnet_size(int bits) {
  return std::uint64_t{1} << (32 - bits);
}

}  // namespace

std::optional<Network> parse_network(std::string_view text) {
  // Kubernetes reads these with ParseCIDRSloppy.
  const auto network = api::parse_network(api::without_leading_zeros(text));
  if (!network || !network->ip.is_v4) return std::nullopt;
  const auto mask = static_cast<std::uint32_t>(~(subnet_size(network->bits) - 1));
  return Network{network->ip.v4_number() & mask, network->bits};
}

std::string to_string(const Network& network) {
  auto a = network.address;
  return fmt::format("{}.{}.{}.{}/{}", a >> 24, a >> 16 & 255, a >> 8 & 255, a & 255, network.bits);
}

Result<CidrPool> CidrPool::make(std::string_view cluster, int mask_size) {
  auto network = parse_network(cluster);
  if (!network) return failure(400, "BadRequest", fmt::format("cluster CIDR {} is not an IPv4 network", cluster));
  if (mask_size < network->bits || mask_size > 32 || mask_size - network->bits > kMostBits) {
    return failure(400, "BadRequest",
                   fmt::format("node CIDR mask size {} is not valid for the cluster CIDR {}", mask_size, cluster));
  }
  return CidrPool(*network, mask_size);
}

CidrPool::CidrPool(Network cluster, int mask_size)
    : cluster_(cluster), mask_size_(mask_size), taken_(std::size_t{1} << (mask_size - cluster.bits)) {}

std::pair<std::size_t, std::size_t> CidrPool::span(const Network& network) const {
  std::uint64_t begin = std::max<std::uint64_t>(network.address, cluster_.address);
  std::uint64_t end =
      std::min(network.address + subnet_size(network.bits), cluster_.address + subnet_size(cluster_.bits));
  if (begin >= end) return {0, 0};
  std::uint64_t one = subnet_size(mask_size_);
  return {(begin - cluster_.address) / one, (end - cluster_.address + one - 1) / one};
}

bool CidrPool::occupy(const Network& network) {
  auto [first, last] = span(network);
  for (std::size_t i = first; i < last; ++i) {
    if (!taken_[i]) ++used_;
    taken_[i] = true;
  }
  return first < last;
}

void CidrPool::release(const Network& network) {
  auto [first, last] = span(network);
  for (std::size_t i = first; i < last; ++i) {
    if (taken_[i]) --used_;
    taken_[i] = false;
  }
}

std::optional<Network> CidrPool::allocate() {
  for (std::size_t i = 0; i < taken_.size(); ++i) {
    std::size_t index = (next_ + i) % taken_.size();
    if (taken_[index]) continue;
    taken_[index] = true;
    ++used_;
    next_ = (index + 1) % taken_.size();
    Network network;
    network.address = cluster_.address + static_cast<std::uint32_t>(index * subnet_size(mask_size_));
    network.bits = mask_size_;
    return network;
  }
  return std::nullopt;
}

}  // namespace kubeloop::controller_manager
