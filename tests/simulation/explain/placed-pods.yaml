apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: placed-pods
  description: Scores, equals, a second profile, a preemption, and a scheduler that has forgotten.
spec:
  cluster:
    nodes: 3
    components: {scheduler: {config: two-profiles.yaml}}
  templates:
    pod: {apiVersion: v1, kind: Pod, spec: {containers: [{name: main, image: "nginx:1.27"}]}}
  steps:
  - create: {template: pod, name: first, count: 1, set: {"spec.containers[0].resources.limits": {cpu: 2, memory: 4Gi}}}
  - sleep: 5s
  - explain:
      pod: first
      contains:
      - "3 nodes tie at 450 points"
  - create: {template: pod, name: packed, count: 1, set: {spec.schedulerName: packing, "spec.containers[0].resources.limits": {cpu: 1, memory: 2Gi}}}
  - sleep: 5s
  - assert: {placement: {selector: "!app", sameNode: true}}
  - explain:
      pod: packed
      contains:
      - "Attempt 1 of packing"
      - "75 >  75 > 375"
      - "by 250 points: NodeResourcesFit +250."
  - explain:
      pod: packed
      output: yaml
      contains:
      - "margin: 250"
  - apply: {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}
  - create: {template: pod, name: "large-{i}", count: 2, set: {spec.priorityClassName: high, "spec.containers[0].resources.limits": {cpu: 4}}}
  - sleep: 5s
  - create: {template: pod, name: urgent, count: 1, set: {spec.priorityClassName: high, metadata.labels.app: urgent, "spec.containers[0].resources.limits": {cpu: 2}}}
  - wait: {object: pod/urgent, condition: Ready, within: 1m}
  - explain:
      selector: app=urgent
      contains:
      - "was nominated for the pod and fits"
      - "and evicted default/packed (priority 0)"
  - explain: {pod: large-1, contains: "requested 4, free 1\n"}   # as it was then
  - component: {kill: scheduler}
  - component: {start: scheduler}
  - sleep: 5s
  - explain:
      pod: first
      contains:
      - "No decision is recorded"
      - "2 nodes: Insufficient cpu: requested 2, free 0"
