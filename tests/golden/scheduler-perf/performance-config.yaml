# Every operation of scheduler_perf once. A node has room for two pods of pod.yaml.
- name: Freed
  defaultPodTemplatePath: templates/pod.yaml
  workloadTemplate:
  - opcode: createNodes
    countParam: $nodes
    labelNodePrepareStrategy: {labelKey: zone, labelValues: [z0, z1]}
    uniqueNodeLabelStrategy: {labelKey: kubernetes.io/hostname}
  - {opcode: createNamespaces, prefix: set, count: 2}
  - {opcode: createPodSets, namespacePrefix: set, count: 2, createPodsOp: {opcode: createPods, count: 2}}
  - {opcode: startCollectingMetrics, name: late, namespaces: [namespace-4]}
  - {opcode: createPods, count: 2, skipWaitToCompletion: true}
  - {opcode: barrier, stageRequirement: Attempted}
  - {opcode: deletePods, namespace: set-0, deletePodsPerSecond: 10, skipWaitToCompletion: true}
  - {opcode: barrier}
  - {opcode: stopCollectingMetrics}
  workloads:
  - {name: Enough, labels: [short], threshold: 1, featureGates: {SchedulerQueueingHints: true}, params: {nodes: 2}}
  - {name: TooFew, params: {nodes: 1}}
- name: Mixed
  workloadTemplate:
  - opcode: createNodes
    count: 1
    labelNodePrepareStrategy: {labelKey: zone, labelValues: [z0]}
    nodeAllocatableStrategy: {nodeAllocatable: {example.com/chip: "1"}, csiNodeAllocatable: {disks.example.com: {count: 3}}}
  - {opcode: createAny, templatePath: templates/claim.yaml, namespace: any}
  - {opcode: updateAny, templatePath: templates/claim.yaml, namespace: any, updatePerSecond: 5}
  - {opcode: churn, mode: recreate, number: 1, intervalMilliseconds: 100, templatePaths: [templates/pod.yaml]}
  - {opcode: sleep, duration: 350ms}
  - {opcode: createPods, count: 1, steadyState: true, durationParam: $steady}
  - {opcode: createPods, count: 3, collectMetrics: true, persistentVolumeTemplatePath: templates/volume.yaml, persistentVolumeClaimTemplatePath: templates/claim.yaml}
  workloads:
  - {name: Small, labels: [short], params: {steady: 20ms}}
