// Decides the constraint `keepHealthy`: what worked when the lab began must still work. It compares two states of the
// cluster, and remembers nothing, so a repair restores the points. Pure functions; health_reader.hpp gets their input.
#pragma once
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/lab.hpp"
#include "libs/api/resource.hpp"

namespace kubeloop::lab {

// The kinds whose objects the constraint protects.
const std::vector<api::Resource>& protected_kinds();
bool is_exempt(const HealthCheck& check, const api::Resource& kind, const nlohmann::json& object);

// A permission without which a component cannot work. Its objects still look healthy for a while when it is lost.
struct VitalPermission {
  std::string component;  // for messages: "the kubelet of node-1"
  nlohmann::json review;  // the spec of a SubjectAccessReview
};
// Empty unless the control plane runs as static pods, since only then can the learner change its authorizers.
std::vector<VitalPermission> vital_permissions(const HealthCheck& check, const simulator::ClusterView& start);

// Whether the node is protected and still Ready. It stays so for up to a minute after its kubelet has stopped, so the
// node itself must be asked.
bool must_node_work(const HealthCheck& check, const std::string& name, const simulator::ClusterView& start,
                    const simulator::ClusterView& now);
// Those nodes, or with `strict` all. At most kMaxAskedNodes.
inline constexpr std::size_t kMaxAskedNodes = 20;
std::vector<std::string> nodes_to_ask(const HealthCheck& check, const simulator::ClusterView& start,
                                      const simulator::ClusterView& now);

// The protected workloads that have a ready pod, including those that the learner has created.
struct RunningWorkload {
  api::Resource kind;
  const nlohmann::json& object;
};
inline constexpr std::size_t kMaxTriedWorkloads = 50;
// Those with a ready pod, and new CronJobs.
std::vector<RunningWorkload> running_workloads(const HealthCheck& check, const simulator::ClusterView& start,
                                               const simulator::ClusterView& view);
// Why a pod of it could not be replaced; "" if it could, or if the same obstacle was there at the start. `refusal` is
// the API server's error for a dry run of next_pod_of(), or "".
std::string next_pod_problem(const RunningWorkload& one, const simulator::ClusterView& start,
                             const simulator::ClusterView& now, const std::string& refusal);

// Scripts for a node's shell. The first notes on the node what is well there after the setup. The second asks again.
std::string script_to_record_health(const HealthCheck& check);
std::string script_to_compare_health(const HealthCheck& check);
// What is wrong according to the answer of the second; "" if nothing is. Without `must_work`, only security counts.
std::string node_health_problem(const Lab& lab, const std::string& node, std::string_view answer,
                                bool must_work = true);

// Names what is broken; "" if nothing is. `now` has the protected kinds, the EndpointSlices and the present time.
// `locked_out` lists the components that lack their vital permission, `others` the problems found by the above.
std::string health_problem(const HealthCheck& check, const simulator::ClusterView& start,
                           const simulator::ClusterView& now, const std::vector<std::string>& locked_out,
                           const std::vector<std::string>& others = {});

}  // namespace kubeloop::lab
