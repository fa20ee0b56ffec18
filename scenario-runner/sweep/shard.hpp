// One job's part of the work, as in `--shard 2/5`: of all items, counted from 0, the second and every fifth after it.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "libs/base/text.hpp"

namespace kubeloop::simulator {

struct Shard {
  std::uint64_t index = 1, count = 1;

  [[nodiscard]] std::uint64_t size_of(std::uint64_t all) const { return (all + count - index) / count; }
  [[nodiscard]] std::uint64_t nth(std::uint64_t own) const { return (own * count) + index - 1; }
};

inline constexpr std::uint64_t kMaxShards = 10'000;

inline std::optional<Shard> parse_shard(std::string_view text) {
  const auto parts = split(text, '/');
  if (parts.size() != 2) return std::nullopt;
  const Shard shard{parse_number<std::uint64_t>(parts[0]).value_or(0),
                    parse_number<std::uint64_t>(parts[1]).value_or(0)};
  return shard.index >= 1 && shard.index <= shard.count && shard.count <= kMaxShards ? std::optional(shard)
                                                                                     : std::nullopt;
}

}  // namespace kubeloop::simulator
