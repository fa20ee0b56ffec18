// Decides whether the pods of a workload could be replaced, for `keepHealthy: {afterRestart: true}`. Pure functions.
#pragma once
#include <string>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/views/apps.hpp"

namespace kubeloop::lab {

// Besides nodes and workloads, next_pod_obstacle() reads these.
inline constexpr api::Resource kNextPodKinds[] = {api::kConfigMaps, api::kSecrets, api::kResourceQuotas,
                                                  api::kCronJobs};

// The pod that the workload's controller would create, to be sent as a dry run.
nlohmann::json next_pod_of(const nlohmann::json& workload);

// Why that pod would not be created, scheduled or started, to follow "the next pod of X"; "" if nothing is known.
// Admission is not predicted, except for quotas, which refuse an additional pod even if a replacement would fit.
std::string next_pod_obstacle(const api::Resource& kind, const nlohmann::json& workload,
                              const simulator::ClusterView& view);

}  // namespace kubeloop::lab
