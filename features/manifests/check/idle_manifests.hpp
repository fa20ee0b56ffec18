// Notices manifests whose check would pass although it has run nothing. Pure.
#pragma once
#include <optional>

#include "scenario-runner/language/manifest_file.hpp"

namespace kubeloop::simulator {

// The warning `no-workload`, if there is no built-in workload, but a custom resource, which may stand for one. In a
// repository, deployers are followed, and whole applications only configure others. So with `is_in_repository`, it is
// only for a custom resource that looks as if it made pods.
std::optional<FileFinding> no_workload_finding(const Manifests& manifests, bool is_in_repository);

}  // namespace kubeloop::simulator
