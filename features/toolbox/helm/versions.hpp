// Semantic versions and constraints on them, as leniently as Helm reads them: "v1.2" is 1.2.0. Pure.
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim::helm {

struct Version {
  std::array<std::int64_t, 3> numbers{};
  bool is_release = true;
  std::vector<std::pair<std::string, std::int64_t>> pre_release;  // a number has no word, and so comes first

  static std::optional<Version> parse(std::string_view text);
  auto operator<=>(const Version&) const = default;
};

// For ">=1.2 <2 || ^3.1", "~1.2.x" or "1.2 - 1.4". Gives up (flags.hpp) if either is malformed.
bool satisfies(std::string_view version, std::string_view constraint);

}  // namespace kubeloop::kubelet_sim::helm
