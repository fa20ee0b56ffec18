// The words for each cause of a loss, with the field to look at and a remedy.
#include "features/scheduling/whatif/weakness.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "features/scheduling/whatif/limits.hpp"

namespace kubeloop::simulator {
namespace {

struct LossCauseWords {
  LossCause cause;
  const char *title, *text, *field, *remedy;
};

constexpr const char* kSpreadField = "spec.template.spec.topologySpreadConstraints";
constexpr const char* kRequestsField = "spec.template.spec.containers[*].resources.requests";
constexpr const char* kVolumesField = "spec.template.spec.volumes, or spec.volumeClaimTemplates";
constexpr const char* kBudgetField = "spec.minAvailable or spec.maxUnavailable of the PDB";

constexpr LossCauseWords kLossCauseWords[] = {
    {LossCause::kOneReplica, "one replica", "nothing serves until its only pod is replaced", "spec.replicas",
     "run 2 or more replicas (with an HPA: minReplicas), and spread them over zones"},
    {LossCause::kOneNode, "all replicas on one node", "they go down together", kSpreadField,
     "spread them with the topologyKey kubernetes.io/hostname"},
    {LossCause::kOneZone, "all replicas in one zone", "they go down together", kSpreadField,
     "spread them with the topologyKey topology.kubernetes.io/zone, and allow several zones"},
    {LossCause::kAllNodesGo, "all replicas on the nodes that go", "they go down together", "spec.replicas",
     "run more replicas, add a PDB, or remove fewer nodes at a time"},
    {LossCause::kRolloutStrategy, "rollout strategy", "the old pods stop before a new one is Ready", "spec.strategy",
     "use RollingUpdate, with a maxUnavailable below the number of replicas"},
    {LossCause::kPreempted, "preemption", "pods with a higher priority take its room",
     "spec.template.spec.priorityClassName", "raise its priority, or add nodes"},
    {LossCause::kNoDaemonNode, "no node left", "the DaemonSet selects none of the remaining nodes",
     "spec.template.spec.nodeSelector", "select more nodes, in several zones"},
    {LossCause::kZonalDisk, "a disk bound to its zone", "the pod cannot start in another zone", kVolumesField,
     "use regional storage, or run replicas in several zones, each with its own disk"},
    {LossCause::kLocalDisk, "a disk bound to its node", "the pod cannot start on another node", kVolumesField,
     "use network storage, or run replicas on several nodes, each with its own disk"},
    {LossCause::kAttachedDisk, "a disk that is attached elsewhere", "a ReadWriteOnce disk serves one node at a time",
     kVolumesField, "give each pod its own disk with a StatefulSet, or use ReadWriteMany"},
    {LossCause::kNoRoom, "no room", "no node has enough free resources for the pod", kRequestsField,
     "lower the requests, add nodes, or let a node pool grow"},
    {LossCause::kNoRoomWithinRules, "no room within its rules",
     "some nodes are too full, and its spread or anti-affinity rules exclude the others", kRequestsField,
     "lower the requests, add nodes, or make the rule a preference"},
    {LossCause::kSpreadRule, "a strict spread constraint", "it excludes all nodes that are left", kSpreadField,
     "use whenUnsatisfiable: ScheduleAnyway, or nodeTaintsPolicy: Honor"},
    {LossCause::kAntiAffinity, "a required affinity rule", "it excludes all nodes that are left",
     "spec.template.spec.affinity", "make the rule a preference, or add a node that satisfies it"},
    {LossCause::kNoMatchingNode, "no matching node", "the scheduler finds no node for the pod",
     "spec.template.spec", "correct its selectors and tolerations, or add a node that it can use"},
    {LossCause::kRejected, "rejected pods", "its controller cannot create or start a pod", "spec.template",
     "change the pod, or the quota, policy or webhook that rejects it"},
    {LossCause::kNoController, "no controller", "nothing replaces the pod", "kind", "run it with a Deployment"},
    {LossCause::kStaysTerminating, "not replaced on a failed node",
     "the pod stays Terminating until its node returns or is deleted", "kind",
     "delete failed nodes, as a managed pool does (see --removal delete), or use a Deployment"},
    {LossCause::kNotEvicted, "never evicted", "it tolerates an unreachable node, or too many nodes are down",
     "spec.template.spec.tolerations", "set tolerationSeconds for node.kubernetes.io/unreachable"},
    {LossCause::kCannotStart, "its next pod cannot start", "it is rejected, or finds no node", kRequestsField,
     "lower the requests, or keep a node that it can use"},
    {LossCause::kNoSelectedPod, "no Ready pod behind the Service", "none that it selects is Ready", "spec.selector",
     "make the selector match the labels of a workload that stays up"},
    {LossCause::kBelowBudget, "too many pods lost at once", "a PDB holds back only evictions", kBudgetField,
     "run more replicas, spread them further, or require fewer"},
    {LossCause::kBudgetAllowsNothing, "a PDB that allows no eviction", "no node with one of its pods can be drained",
     kBudgetField, "use maxUnavailable: 1, or run more replicas than minAvailable"},
    {LossCause::kBudgetWaits, "a PDB that holds the drain", "an evicted pod is not replaced, or two PDBs select a pod",
     kBudgetField, "make room for the replacement, and select each pod with one PDB"},
    {LossCause::kLostSpread, "a lost spread rule", "all its replicas may now land in one zone, or on one node",
     "spec.template.spec.topologySpreadConstraints, or affinity.podAntiAffinity",
     "keep the rule, at least as a preference"},
};

}  // namespace

NamedCause cause_in_words(LossCause cause) {
  const auto* words = std::ranges::find(kLossCauseWords, cause, &LossCauseWords::cause);
  if (words == std::end(kLossCauseWords)) return {};
  return {words->title, words->text, words->field, words->remedy};
}

std::string metric_value_text(const std::string& metric, double value) {
  if (std::isinf(value)) return "forever";
  return is_time_metric(metric) ? seconds_text(value) : fmt::format("{}", to_thousandths(value));
}

}  // namespace kubeloop::simulator
