// The rules of the diagnosis. Users name their IDs in files and annotations, so an ID never changes.
// docs/reference/manifest-check.md has an example of each.
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// One row for each rule: its name in the code, its ID, and the first sentence of its section in the manual.
#define KUBELOOP_FINDING_RULES(RULE)                                                                                   \
  RULE(kRejectedObject, "rejected-object", "The API server rejects an object, or the pods of a workload.")             \
  RULE(kImmutableField, "immutable-field", "A later version changes a field that cannot be updated.")                  \
  RULE(kQuotaExceeded, "quota-exceeded", "A ResourceQuota has no room for an object.")                                 \
  RULE(kLimitRange, "limit-range", "A request or limit is outside the LimitRange of the namespace.")                   \
  RULE(kPodSecurity, "pod-security", "A pod violates the Pod Security level of its namespace.")                        \
  RULE(kMissingObject, "missing-object", "A field names an object that does not exist.")                               \
  RULE(kMissingKey, "missing-key", "A ConfigMap or Secret lacks a key that a pod uses.")                               \
  RULE(kMissingSubPath, "missing-sub-path", "A subPath names a file that its volume does not have.")                   \
  RULE(kUndefinedVariable, "undefined-variable", "A $(VAR) names a variable that is not defined at that point.")       \
  RULE(kUnboundPvc, "unbound-pvc", "A PersistentVolumeClaim gets no volume.")                                          \
  RULE(kInsufficientResources, "insufficient-resources", "No suitable node has room for a pod.")                       \
  RULE(kPodConflict, "pod-conflict", "Other pods keep a pod from its nodes, host ports or volumes.")                   \
  RULE(kUnschedulable, "unschedulable", "No node meets the constraints of a pod, or no scheduler tries it.")           \
  RULE(kNoRoomToSurge, "no-room-to-surge", "A rollout needs the room that its own old pods occupy.")                   \
  RULE(kNodeUnavailable, "node-unavailable", "A node is not Ready, under pressure or cordoned.")                       \
  RULE(kImagePull, "image-pull", "An image cannot be pulled.")                                                         \
  RULE(kPodSetup, "pod-setup", "The kubelet cannot prepare the volumes, sandbox or containers of a pod.")              \
  RULE(kContainerExits, "container-exits",                                                                             \
       "A container cannot start, fails, or exits although it should keep running.")                                   \
  RULE(kOutOfMemory, "out-of-memory", "A container needs more memory than its limit.")                                 \
  RULE(kPodTerminated, "pod-terminated", "A pod is evicted, is rejected by its kubelet, or exceeds its deadline.")     \
  RULE(kProbeFails, "probe-fails", "A startup, readiness or liveness probe keeps failing.")                            \
  RULE(kProbePort, "probe-port", "A probe uses a port that its pod does not declare.")                                 \
  RULE(kJobFailed, "job-failed", "A Job has reached its deadline or its limit of retries.")                            \
  RULE(kJobSidecar, "job-sidecar", "A Job runs a server as an ordinary container, which keeps it from completing.")    \
  RULE(kUnfinished, "unfinished", "An object is still waiting for something when the check ends.")                     \
  RULE(kEmptySelector, "empty-selector", "A selector matches no running pod.")                                         \
  RULE(kTargetPort, "target-port", "The pods of a Service do not listen on its target port.")                          \
  RULE(kMissingBackend, "missing-backend", "An Ingress or a route names a Service or port that does not exist.")       \
  RULE(kHostWithoutPaths, "host-without-paths", "A rule of an Ingress has a host, but no paths.")                      \
  RULE(kMonitorPort, "monitor-port", "A ServiceMonitor or PodMonitor names a port that its targets lack.")             \
  RULE(kUnknownAddress, "unknown-address",                                                                             \
       "A pod uses a name that does not resolve, or a port that the Service lacks.")                                   \
  RULE(kBlockedConnection, "blocked-connection", "A NetworkPolicy blocks an address that a pod uses.")                 \
  RULE(kForbiddenRequest, "forbidden-request", "The API server denies a request of a pod.")                            \
  RULE(kHpaCannotScale, "hpa-cannot-scale", "A HorizontalPodAutoscaler lacks its metrics or a scalable target.")       \
  RULE(kReplicasWithHpa, "replicas-with-hpa",                                                                          \
       "A workload sets replicas although a HorizontalPodAutoscaler scales it.")                                       \
  RULE(kPdbBlocksEviction, "pdb-blocks-eviction",                                                                      \
       "A PodDisruptionBudget allows no eviction although all its pods are ready.")                                    \
  RULE(kInvalidAnnotation, "invalid-annotation", "A kubeloop.dev annotation has no effect.")                           \
  RULE(kNoWorkload, "no-workload", "Nothing ran, because the workloads are out of kubeloop's reach.")                  \
  RULE(kYamlSyntax, "yaml-syntax", "A file cannot be read, or is probably not read as it was meant.")                  \
  RULE(kKubectlApply, "kubectl-apply", "A client-side kubectl apply rejects an object that other commands accept.")    \
  RULE(kDeployTool, "deploy-tool", "Helm, Flux or Argo CD cannot install or upgrade an object.")                       \
  RULE(kRepeatedEntry, "repeated-entry", "A list has two entries with the same key.")                                  \
  RULE(kUnknownField, "unknown-field", "An object is deployed without a field that its kind does not have.")           \
  RULE(kDeletedData, "deleted-data", "An upgrade deletes a PVC, a Namespace or a CRD that is still in use.")           \
  RULE(kNotChecked, "not-checked", "kubeloop cannot check an object. This is never a failure.")

namespace kubeloop::simulator {

#define KUBELOOP_RULE_NAME(name, id, summary) name,
enum class FindingRule { KUBELOOP_FINDING_RULES(KUBELOOP_RULE_NAME) };
#undef KUBELOOP_RULE_NAME

struct FindingRuleInfo {
  FindingRule rule;
  std::string_view id;
  std::string_view summary;
};

std::span<const FindingRuleInfo> finding_rules();
std::string finding_rule_id(FindingRule rule);
std::vector<std::string> finding_rule_ids();
std::optional<FindingRule> finding_rule_named(std::string_view id);

// What is found while a file of manifests is read.
struct FileFinding {
  FindingRule rule;
  std::string path;
  int line = 1;
  std::string text;
  std::string remedy;
  bool is_warning = true;
  std::string helm_template{};  // from which the text was rendered, if any
};

// An entry of a list `ignore`. An empty kind, name or namespace matches all.
struct IgnoredFinding {
  FindingRule rule;
  std::string kind;
  std::string name;
  std::string namespace_;
  std::string reason;
};

class Fields;
class Source;
inline constexpr std::size_t kMaxIgnoredFindings = 1000;
// Reads the optional key `ignore` of a mapping, and reports errors to `source`.
std::vector<IgnoredFinding> parse_ignored_findings(Source& source, Fields& mapping);

}  // namespace kubeloop::simulator
