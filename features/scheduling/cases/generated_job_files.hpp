// The files that come with a generated day of jobs. The words in braces are filled in by fmt.
#pragma once
#include <string_view>

namespace kubeloop::simulator {

inline constexpr std::string_view kJobScenario = R"(apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: {name}
  description: A day of batch jobs on GPU nodes; see `kubeloop help batch-schedulers`.
spec:
  times: [virtual]
  cluster:
{version}    nodes: 0
    nodePools:
    - {{name: gpu, count: {nodes}, capacity: {{cpu: "32", memory: 256Gi, nvidia.com/gpu: "8"}}}}
{rest})";

inline constexpr std::string_view kPlainJobSteps = R"(  steps:
  - jobs: {file: jobs.csv}
)";

inline constexpr std::string_view kCoschedulingJobSteps = R"(    components:
      scheduler:
        command: kube-scheduler --config scheduler.yaml  # as scheduler-plugins builds it
  steps:
  - apply: {file: podgroup-crd.yaml}
  - jobs: {file: jobs.csv, for: coscheduling}
)";

inline constexpr std::string_view kCoschedulingConfig = R"(apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    multiPoint: {enabled: [{name: Coscheduling}]}
    queueSort: {enabled: [{name: Coscheduling}], disabled: [{name: "*"}]}
)";

inline constexpr std::string_view kVolcanoJobSteps = R"(    components:
      scheduler:
        command: >-
          vc-scheduler --kubeconfig {kubeconfig} --scheduler-conf scheduler.yaml
          --schedule-period 5ms --leader-elect=false
  steps:
  - apply: {file: volcano-crds}
  - apply: {file: queues.yaml}
  - jobs: {file: jobs.csv, for: volcano}
)";

inline constexpr std::string_view kVolcanoConfig = R"(actions: enqueue, allocate, backfill
tiers:
- plugins:
  - name: priority
  - name: gang
- plugins:
  - name: drf
  - name: predicates
  - name: proportion
  - name: nodeorder
  - {name: binpack, arguments: {binpack.weight: 10, binpack.resources: nvidia.com/gpu}}
)";

inline constexpr std::string_view kVolcanoQueue = R"(apiVersion: scheduling.volcano.sh/v1beta1
kind: Queue
metadata: {{name: {queue}}}
spec: {{weight: 1}}
)";

inline constexpr std::string_view kKueueJobSteps = R"(    components:
      scheduler: {config: scheduler.yaml}
  programs:
  - name: kueue
    command: [kueue, --config, kueue.yaml]
    serviceAccount: kueue-system/kueue-controller-manager
  steps:
  - apply: {file: manifests.yaml}  # of Kueue's release
  - apply: {file: queues.yaml}
  - program: {start: kueue}
  - jobs: {file: jobs.csv, for: kueue}
)";

inline constexpr std::string_view kKueueConfig = R"(apiVersion: config.kueue.x-k8s.io/v1beta2
kind: Configuration
namespace: kueue-system
integrations: {frameworks: [batch/job]}
# These let Kueue run outside a pod, and as fast as it can.
leaderElection: {leaderElect: false}
clientConnection: {qps: -1}
webhook: {host: 127.0.0.1, port: 9443, certDir: certs}
health: {healthProbeBindAddress: "0"}
metrics: {bindAddress: "0"}
featureGates: {VisibilityOnDemand: false}
)";

inline constexpr std::string_view kPackingConfig = R"(# Kueue counts quota, not nodes. Packing keeps whole nodes free.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins: {multiPoint: {disabled: [{name: NodeResourcesBalancedAllocation}]}}
  pluginConfig:
  - name: NodeResourcesFit
    args: {scoringStrategy: {type: MostAllocated, resources: [{name: nvidia.com/gpu, weight: 1}]}}
)";

inline constexpr std::string_view kKueueFlavor = R"(apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata: {name: gpu}
)";

inline constexpr std::string_view kKueueQueue = R"(apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata: {{name: {queue}}}
spec:
  cohortName: everyone
  namespaceSelector: {{}}
  preemption: {{reclaimWithinCohort: Any}}
  resourceGroups:
  - coveredResources: [cpu, memory, nvidia.com/gpu]
    flavors:
    - name: gpu
      resources:
      - {{name: cpu, nominalQuota: {gpus}}}
      - {{name: memory, nominalQuota: {gpus}Gi}}
      - {{name: nvidia.com/gpu, nominalQuota: {gpus}}}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata: {{name: {queue}, namespace: default}}
spec: {{clusterQueue: {queue}}}
)";

}  // namespace kubeloop::simulator
