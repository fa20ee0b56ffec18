// The Pod Security Standards: their levels and versions, which of them the labels of a namespace ask for, and what in a
// pod violates them. Pure. Source: k8s.io/pod-security-admission/{api,policy}.
#pragma once
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "libs/base/packed_pairs.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver::pod_security {

inline constexpr std::string_view kLabelPrefix = "pod-security.kubernetes.io/";
inline constexpr std::string_view kLevelRule = "must be one of privileged, baseline, restricted";
inline constexpr std::string_view kVersionRule = R"(must be "latest" or "v1.x")";

enum class Level : std::uint8_t { kPrivileged, kBaseline, kRestricted };

// The N of v1.N.
using Version = std::int64_t;
inline constexpr Version kLatest = std::numeric_limits<Version>::max();

// These return nothing for a text that is not allowed.
std::optional<Level> parse_level(std::string_view text);
std::optional<Version> parse_version(std::string_view text);

struct Standard {
  Level level = Level::kPrivileged;
  Version version = kLatest;

  bool allows_everything() const { return level == Level::kPrivileged; }
  std::string text() const;  // "baseline:v1.30"
  bool operator==(const Standard&) const = default;
};

// The standards of one namespace.
struct Modes {
  Standard enforce, audit, warn;
};
inline constexpr std::array<std::pair<std::string_view, Standard Modes::*>, 3> kModes{
    {{"enforce", &Modes::enforce}, {"audit", &Modes::audit}, {"warn", &Modes::warn}}};

// What the labels of a namespace change in `defaults`. Each invalid label adds an error, and counts as the latest
// version, as `restricted` for enforce, and as `privileged` for the other modes.
Modes read_modes(const PackedPairs& labels, const Modes& defaults, std::vector<StatusCause>& errors);

struct Violation {
  std::string reason;  // "host namespaces"
  std::string detail;  // "hostPID=true"
};

// In Kubernetes' order. `pod` is a pod or a pod template, with its defaults.
std::vector<Violation> find_violations(const nlohmann::json& pod, Standard standard);
// "REASON, REASON", and "REASON (DETAIL), REASON (DETAIL)".
std::string list_reasons(const std::vector<Violation>& violations);
std::string list_details(const std::vector<Violation>& violations);

}  // namespace kubeloop::apiserver::pod_security
