# yaml-language-server: $schema=../docs/scenario.schema.json
# Three pods fill three nodes. For a pod of higher priority the scheduler evicts one of them, and keeps the node free
# until that one has stopped. The replacement of the evicted pod finds no room until the guest has left.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: preemption
  description: The cluster is full, and a pod of higher priority preempts another one.
  labels: {suite: scheduling}
spec:
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  steps:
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
  - wait: {objects: pods, selector: app=crowd, count: 3, condition: Ready, within: 60s}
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
  - name: only one pod had to go
    wait: {object: deployment/default/crowd, matches: {status: {replicas: 3, readyReplicas: 2}}, within: 30s}
  - delete: {object: pod/default/guest}
  - wait: {objects: pods, selector: app=crowd, count: 3, condition: Ready, within: 60s}
