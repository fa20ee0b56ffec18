# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: preemption
  description: The cluster is full, and a pod of higher priority preempts another one.
  labels: {suite: scheduling, topic: scheduling, featured: "true"}
spec:
  question: What happens when a pod of high priority finds the cluster full?
  answer: >-
    The scheduler evicts one pod of lower priority, and binds the new pod to that node when the victim has stopped. The
    victim's replacement stays Pending until there is room again.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  setup:
  - apply:
      inline:
      - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: first-class}, value: 1000}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: crowd}
        spec:
          replicas: 3
          selector: {matchLabels: {app: crowd}}
          template:
            metadata: {labels: {app: crowd}}
            spec: {containers: [{name: nginx, image: "nginx:1.27", resources: {requests: {cpu: "3"}}}]}
  # All pods are Ready, or one on each node.
  - wait: {object: deployment/default/crowd, expr: &full "self.status.readyReplicas == self.spec.replicas || self.status.readyReplicas == 3", within: 60s}
  steps:
  - name: the guest arrives
    apply:
      inline:
        apiVersion: v1
        kind: Pod
        metadata: {name: guest}
        spec:
          priorityClassName: first-class
          containers: [{name: nginx, image: "nginx:1.27", resources: {requests: {cpu: "3"}}}]
  - wait: {object: pod/default/guest, condition: Ready, within: 60s}
  - wait: {object: deployment/default/crowd, matches: {status: {readyReplicas: 2}}, expr: self.status.replicas == self.spec.replicas, within: 30s}
  - delete: {object: pod/default/guest}
  - wait: {object: deployment/default/crowd, expr: *full, within: 60s}
