# yaml-language-server: $schema=../../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: stateful-limits
  description: A set of two billion members stops at the quota; revisions have the names of Kubernetes, unless these are taken.
  labels: {suite: workloads}
spec:
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "2"}}}
  - wait: {object: resourcequota/few, matches: {status: {used: {pods: "0"}}}, within: 30s}
  # The name that Kubernetes v1.35 gave to the first revision of this set.
  - apply: {apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: s-86f58495fb}, data: {other: 1}, revision: 1}
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: s}
      spec:
        replicas: 2000000000
        podManagementPolicy: Parallel
        selector: {matchLabels: {a: b}}
        template: {metadata: {labels: {a: b}}, spec: {containers: [{name: app, image: "nginx:1.27"}]}}
  - wait: {object: statefulset/s, matches: {status: {collisionCount: 1, readyReplicas: 2}}, within: 60s}
  - assert: {object: statefulset/s, event: {reason: FailedCreate, message: exceeded quota}}
