// Reads the Corefile that the next pods behind a Service would load, for a lab's checks. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::lab {

// The kinds that `view` must have.
inline constexpr api::Resource kCorefileKinds[] = {api::kConfigMaps, api::kDeployments, api::kDaemonSets};

// The server blocks of all workloads that the Service selects, as docs/reference/lab-checks.md describes them. 422 with
// the line with which CoreDNS would exit.
Result<nlohmann::json> read_stored_corefile(const nlohmann::json& service, const simulator::ClusterView& view);

}  // namespace kubeloop::lab
