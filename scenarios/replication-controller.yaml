# yaml-language-server: $schema=../docs/scenario.schema.json
# The ReplicationController is the predecessor of the ReplicaSet.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: replication-controller
  description: A ReplicationController adopts a pod, and creates the missing ones.
  labels: {suite: workloads, topic: workloads}
spec:
  question: Does a ReplicationController count a pod that it has not created?
  answer: >-
    Yes. It adopts a pod without an owner that matches its selector, so for three replicas it creates only two more.
  applyMode: kubectl
  times: [virtual, real]
  cluster: {nodes: 2}
  setup:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: stray, labels: {app: web}}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}
  - wait: {object: pod/stray, condition: Ready, within: 60s}
  steps:
  - apply:
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: web}
      spec:
        replicas: 3
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: main, image: "nginx:1.27"}]}
  - wait: {object: replicationcontroller/web, expr: self.status.readyReplicas == self.spec.replicas, within: 60s}
  - underFaults: false  # with a late watch, the controller creates one pod too many and may then delete this one
    wait: {object: pod/stray, matches: {metadata: {ownerReferences: [{kind: ReplicationController}]}}, within: 5s}
  - wait: {object: replicationcontroller/web, expr: self.status.replicas == self.spec.replicas, within: 60s}
  - wait: {objects: pods, expr: "objects.all(p, has(p.metadata.ownerReferences) && !has(p.metadata.deletionTimestamp))", within: 60s}
