# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: spread-over-zones
  description: A spread constraint and an anti-affinity together keep a replica Pending beside an empty node.
  labels: {suite: scheduling, topic: scheduling, featured: "true"}
spec:
  question: Why does a replica stay Pending although a node is empty?
  answer: >-
    The empty node is in zone a, where one more pod would break the spread constraint, and the anti-affinity rules out
    the nodes that have a pod. The replica runs when zone b has a second node.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster:
    nodePools:
    - {name: east, count: 3, zones: [a]}
    - {name: west, count: 1, zones: [b]}
  steps:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 4
          selector: &web {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              containers: [{name: nginx, image: "nginx:1.27"}]
              topologySpreadConstraints:
              - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: *web}
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: *web}]
  - wait: {objects: pods, selector: app=web, count: 3, condition: Ready, within: 60s}
  - underFaults: false  # the scheduler repeats a lost message only after 5 minutes
    eventually: {objects: pods, selector: app=web, count: 1, condition: PodScheduled=False}
  - patch: {object: node/east-3, with: {metadata: {labels: {topology.kubernetes.io/zone: b}}}}
  # All pods are Ready, or one on each node.
  - underFaults: false  # a kubelet that starts again puts its own zone back
    wait: {object: deployment/default/web, expr: "self.status.readyReplicas == self.spec.replicas || self.status.readyReplicas == 4", within: 60s}
  - underFaults: false
    eventually: {placement: {selector: app=web, spread: {topologyKey: kubernetes.io/hostname, maxSkew: 0}}}
