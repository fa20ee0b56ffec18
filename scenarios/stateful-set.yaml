# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: stateful-set
  description: Three StatefulSet pods start in order, and are removed in reverse order.
  labels: {suite: workloads, topic: storage, featured: "true"}
spec:
  question: In which order does a StatefulSet start its pods, and in which does it remove them?
  answer: >-
    It starts them from db-0 upwards, each when the one before it is Ready. It removes them from the highest ordinal
    downwards, each when the one before it is gone.
  applyMode: kubectl
  times: [real, virtual]
  cluster: {nodes: 3}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 3
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: main, image: "nginx:1.26"}]}
  - wait: {object: statefulset/db, expr: self.status.availableReplicas == self.spec.replicas, within: 60s}
  - eventually: {order: [{object: pod/db-0, condition: Ready}, {object: pod/db-1, created: true}, {object: pod/db-1, condition: Ready}, {object: pod/db-2, created: true}]}
  - scale: {object: statefulset/db, replicas: 1}
  - wait: {objects: pods, count: 1, within: 60s}
  - underFaults: false
    eventually: {order: [{object: pod/db-2, deleted: true}, {object: pod/db-1, deleted: true}]}
  - wait: {object: pod/db-0, within: 5s}
