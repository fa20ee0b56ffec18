// Says which release a kind or a field needs, for messages about a cluster that lacks it. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::simulator {

// The oldest release that serves the kind; nothing if none does.
std::optional<KubernetesRelease> first_release_with_kind(std::string_view api_version, std::string_view kind);
// The oldest release that stores this field of a built-in type, such as "core/v1.PodSpec"; nothing if none does.
std::optional<KubernetesRelease> first_release_with_field(std::string_view type, std::string_view field);

// How a scenario gets that release.
std::string how_to_choose(KubernetesRelease release);

}  // namespace kubeloop::simulator
