# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: labels-decide-who-owns-a-pod
  description: A pod is released and adopted again because of a label, and its ReplicaSet keeps the count.
  labels: {suite: lessons, topic: deployments}
spec:
  question: What does a ReplicaSet do when one of its pods loses its label, and when it gets it back?
  answer: >-
    It releases the pod, which keeps running, and creates a replacement. When the label is back, it adopts the pod, has
    one too many, and deletes one.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply: {apiVersion: v1, kind: Pod, metadata: {name: web-mine, labels: {app: web}}, spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}
  - wait: {object: pod/default/web-mine, condition: Ready, within: 30s}
  - apply:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: replicaset/default/web, expr: &complete self.status.replicas == self.spec.replicas && self.status.readyReplicas == self.spec.replicas, within: 30s}
  - wait: {object: pod/default/web-mine, matches: {metadata: {ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}}, within: 1s}
  steps:
  - name: kubectl label pod web-mine app-
    patch: {object: pod/default/web-mine, with: {metadata: {labels: {app: null}}}}
  - wait: {object: replicaset/default/web, expr: *complete, within: 30s}
  - wait: {object: pod/default/web-mine, shows: {STATUS: Running}, matches: {metadata: {ownerReferences: null}}, within: 1s}
  - wait: {objects: pods, condition: Ready=False, count: 0, within: 1s}
  - name: kubectl label pod web-mine app=web
    patch: {object: pod/default/web-mine, with: {metadata: {labels: {app: web}}}}
  - wait: {object: replicaset/default/web, expr: *complete, within: 60s}
  - wait: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: {$exists: true}}}, count: 0, within: 60s}
  - wait: {object: replicaset/default/web, event: {reason: SuccessfulDelete, message: "Deleted pod: web-", count: 1}, within: 1s}
