# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: bad-rollout-and-undo
  description: A rollout to an image that cannot be pulled gets stuck, times out, and is undone.
  labels: {suite: workloads, topic: deployments}
spec:
  question: What happens to the running pods when I roll out an image that does not exist?
  answer: >-
    They keep running: the one new pod never becomes Ready, so no old pod may go. Undoing the rollout removes the new
    pod, and keeps the old ones.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  setup:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          progressDeadlineSeconds: 20
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  - wait: {object: deployment/default/web, rolledOut: true, matches: {status: {conditions: [{type: Progressing, reason: NewReplicaSetAvailable}]}}, within: 60s}
  steps:
  - patch: {object: deployment/default/web, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nosuch:1"}]}}}}}
  # 25% of 3 pods: maxSurge rounds up to 1 extra pod, maxUnavailable rounds down to 0.
  - wait: {object: deployment/default/web, expr: self.status.replicas == self.spec.replicas + 1, within: 30s}
  - wait: {objects: pods, selector: app=web, count: {$gte: 1}, matches: {status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}}, within: 60s}
  - wait: {object: deployment/default/web, expr: self.status.unavailableReplicas == self.status.updatedReplicas, within: 60s}
  - eventually: {object: deployment/default/web, matches: {status: {updatedReplicas: 1, unavailableReplicas: 1}}, expr: self.status.availableReplicas == self.spec.replicas}
  # If a fault swallows a status write at the start of the rollout, Progressing keeps its result of the previous
  # rollout. By Kubernetes' rules a completed rollout cannot time out, so this step does not hold under faults.
  - underFaults: false
    wait: {object: deployment/default/web, matches: {status: {conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded}]}}, within: 60s}
  - wait: {object: deployment/default/web, condition: Available, within: 5s}
  - assert: {objects: pods, selector: app=web, count: 3, condition: Ready}
  - undo: {object: deployment/default/web}
  - wait: {object: deployment/default/web, condition: Progressing, within: 60s}
  - wait: {objects: pods, selector: app=web, count: 0, matches: {spec: {containers: [{image: "nosuch:1"}]}}, within: 90s}
  - wait: {object: deployment/default/web, rolledOut: true, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "3"}}}, within: 30s}
  - wait: {objects: pods, selector: app=web, count: 0, matches: {spec: {containers: [{image: {$ne: "nginx:1.26"}}]}}, within: 5s}
  # The restored revision gets a new number, and its old number disappears from the history.
  - wait: {objects: replicasets, selector: app=web, count: 0, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "1"}}}, within: 5s}
