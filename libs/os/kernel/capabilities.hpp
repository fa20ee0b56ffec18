// The capabilities of Linux: the parts into which the rights of root are divided.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace kubeloop::kubelet_sim {

// Those that have an effect in the simulation, with their numbers.
enum class Capability : std::uint8_t {
  kChown = 0,
  kDacOverride = 1,
  kFowner = 3,
  kKill = 5,
  kSetgid = 6,
  kSetuid = 7,
  kNetAdmin = 12,
  kNetRaw = 13,
  kSysChroot = 18,
  kSysAdmin = 21,
  kSysTime = 25
};

// Sets have one bit for each number.
inline constexpr std::uint64_t kAllCapabilities = 0x1ff'ffff'ffff;
inline constexpr std::uint64_t kUsualCapabilities = 0xa804'25fb;  // what container runtimes give

// "NET_ADMIN" or "cap_net_admin" as a set; "ALL" are all. Nothing for other names.
std::optional<std::uint64_t> capabilities_named(std::string_view name);

}  // namespace kubeloop::kubelet_sim
