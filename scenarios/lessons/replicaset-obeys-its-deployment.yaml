# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: replicaset-obeys-its-deployment
  description: A Deployment undoes the scaling and the deletion of its ReplicaSet.
  labels: {suite: lessons, topic: deployments}
spec:
  question: Can I scale or delete the ReplicaSet of a Deployment by hand?
  answer: Not for long. The Deployment controller scales it back at once, and creates it again when it is deleted.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - scale: {object: replicaset/default/web-5974c5bb9c, replicas: 5}
  - wait: {object: deployment/default/web, event: {reason: ScalingReplicaSet, message: Scaled down replica set web-5974c5bb9c from 5 to}, within: 10s}
  - wait: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: {$exists: true}}}, count: 0, within: 60s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 10s}
  - delete: {object: replicaset/default/web-5974c5bb9c}
  - wait: {object: replicaset/default/web-5974c5bb9c, expr: self.status.readyReplicas == self.spec.replicas, within: 60s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 10s}
  - wait: {objects: pods, selector: app=web, matches: {metadata: {deletionTimestamp: {$exists: true}}}, count: 0, within: 60s}
